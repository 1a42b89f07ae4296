/** A cluster in memory, with the real agent on each node and a client that writes. Minutes pass in milliseconds. */
import type { Synchrony } from "../rules.ts";
import { Manager } from "./manager.ts";
import { Node } from "./node.ts";
import { isComplete, type Postgres } from "./postgres.ts";
import { Servers, TICK_MS } from "./servers.ts";
import { Time } from "./time.ts";

interface Options {
  size?: number;
  synchronous?: Synchrony;
  hasTablespace?: boolean;
  hasArchive?: boolean;
}

export class World extends Servers<Node> {
  readonly time = new Time();
  readonly manager = new Manager(this);
  readonly nodes: Node[];
  readonly synchronous: Synchrony;
  readonly hasTablespace: boolean;
  /** The longest time without an acknowledged commit. A test can set it back. */
  outageMs = 0;
  #acknowledgedMs = 0;
  readonly #story: string[] = [];
  #violation: string | null = null;

  /** The first node is the primary, and the others are in sync. */
  static async running(options: Options = {}): Promise<World> {
    const world = new World(options);
    await world.untilWhole();
    world.outageMs = 0;
    for (const node of world.nodes) Object.assign(node, { starts: 0, copies: 0 });
    return world;
  }

  private constructor({ size = 3, hasTablespace = false, hasArchive, synchronous }: Options) {
    super();
    this.synchronous = synchronous ?? (size === 2 ? "when-possible" : "always");
    this.hasTablespace = hasTablespace;
    this.nodes = ["a", "b", "c"].slice(0, size).map((name) => new Node(this, name));
    for (const node of this.nodes) {
      if (hasArchive) node.settings["restore_command"] = "fetch %f %p";
      void this.manager.watch(node);
    }
    this.createOn(this.node("a"));
    void this.manager.run();
    void this.#serve();
  }

  get members(): Node[] {
    return this.nodes.filter(({ isOn, isCutOff }) => isOn && !isCutOff);
  }

  note(line: string): void {
    this.#story.push(`${(this.time.nowMs / 1000).toFixed(1)} ${line}`);
  }

  violate(what: string): void {
    this.#violation ??= what;
  }

  /** The node boots, or its network returns. Its side then has the newest of their configurations. */
  bringBack(node: Node): void {
    this.note(`${node.name} is back`);
    if (!node.isOn) node.disk.put("/boot", `${this.time.nowMs}`);
    if (this.members.length === 0) for (const each of this.nodes) each.isFenced = false;
    Object.assign(node, { isOn: true, isCutOff: false, isFenced: false });
    const all = this.members.map(({ configuration }) => configuration);
    const [newest] = all.sort((a, b) => b.version - a.version);
    for (const each of this.members) each.configuration = newest!;
    for (const values of this.members.flatMap(({ ofAbsent }) => [...ofAbsent.values()]))
      for (const { name } of this.members) values.delete(name);
  }

  /** As the status tells the administrator to. */
  order(node: Node, order: "rejoin" | "promote"): void {
    const timeline = node.configuration.values.get("db-last-promotion")!.split(" ")[1]!;
    node.configure(`${node.name} db-${order}`, timeline);
  }

  async #serve(): Promise<never> {
    for (; ; await this.time.sleep(TICK_MS)) {
      this.outageMs = Math.max(this.outageMs, this.time.nowMs - this.#acknowledgedMs);
      if (this.tick()) this.#acknowledgedMs = this.time.nowMs;
    }
  }

  async until(what: string, isSo: () => boolean, limitMs = 300_000): Promise<void> {
    const hasCome = await this.time.passUntil(() => this.#violation !== null || isSo(), limitMs);
    if (this.#violation === null && hasCome) return;
    const states = this.nodes.map(
      ({ name, attributes }) => `${name}: ${[...attributes].join(" ")}`,
    );
    const why = this.#violation ?? `not in time: ${what}`;
    throw new Error([why, ...this.#story.slice(-30), ...states].join("\n"));
  }

  pass(ms: number): Promise<void> {
    const endMs = this.time.nowMs + ms;
    return this.until("the time passes", () => this.time.nowMs >= endMs, ms + TICK_MS);
  }

  /** Waits for a commit that is made from now on. */
  async untilWrites(limitMs?: number): Promise<void> {
    const last = Math.max(...this.nodes.map(({ data }) => data?.log.at(-1) ?? 0));
    await this.until("a commit", () => (this.acknowledged.at(-1) ?? 0) > last, limitMs);
  }

  /** All standbys stream through their slots and have the primary's log. No data have been parted from their tablespace. */
  async untilWhole(limitMs?: number): Promise<void> {
    const follows = (node: Node, primary: Postgres): boolean =>
      node.server?.source === primary &&
      node.data!.replayed === primary.data.log.length &&
      node.server.setting("primary_slot_name") !== "" &&
      node.attributes.get("db-lag")?.startsWith("in-sync") === true &&
      !node.attributes.get("db-state");
    const isWhole = (primary = this.primary): boolean =>
      primary?.role === "promoted" &&
      (this.synchronous === "never" ||
        primary.configuration.values.get("db-last-promotion")!.includes(" sync ")) &&
      this.nodes.every((node) => node === primary || follows(node, primary.server!));
    if (!this.isIdle) await this.untilWrites(limitMs);
    await this.until("all replicate", isWhole, limitMs);
    for (const { name, data, disk } of this.nodes) {
      if (`${data!.log}` !== `${this.primary!.data!.log}`) this.violate(`${name} has another log`);
      for (const folder of disk.paths.flatMap((path) => /^(.*)\/global$/.exec(path)?.[1] ?? []))
        if (!folder.endsWith("/copy") && !isComplete(disk, folder))
          this.violate(`${folder} on ${name} has lost its tablespace`);
    }
    await this.pass(0);
  }
}
