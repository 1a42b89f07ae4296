import { localTime } from "../../../internal/base/mod.ts";
import { hasLease, resetCause } from "../../../internal/forecast/mod.ts";
import { unpackStatus } from "../../../internal/scheduler/mod.ts";
import type { Element } from "../../../internal/xml/mod.ts";
import type { SimulatedCluster } from "../cluster.ts";
import type { Machine } from "../machine.ts";
import { type Deed, KILLED } from "../world.ts";
import { timeZone } from "../zones.ts";

const LOOK_MS = 250;
/** An operation that takes longer can make a node late with its stops. */
const QUICK_MS = 1_000;
/** A node needs this long to hear that it has no quorum, to stop its quick services, and to look. */
const EMPTYING_MS = 4_000;
/** What a monitor answers when all is well, or nothing runs. */
const HONEST = [0, 7, 8];

/** A node that counts as fenced runs nothing, and is not starting anything. */
export function watchFencings(cluster: SimulatedCluster, fail: (text: string) => void): void {
  const { world } = cluster;
  const starts = new Map<string, Deed>();
  world.listeners.push((deed) => {
    const key = `${deed.node}/${deed.resource}`;
    if (deed.action === "start" && deed.rc === null) starts.set(key, deed);
    else if (deed.action !== "meta-data") starts.delete(key);
  });
  /** The nodes that have stopped in order while another could not store that. */
  const forgotten = new Set<Machine>();
  cluster.onLeft.push((left) => {
    const isUnstored = cluster.machines.some((other) => other !== left && other.disk.full);
    forgotten[isUnstored ? "add" : "delete"](left);
  });
  cluster.onEvent.push((event) => {
    if (event.kind !== "fencing-ended" || !event.succeeded) return;
    const machine = cluster.machines.find(({ name }) => name === event.node);
    if (machine === undefined || world.undead.has(machine.name)) return;
    const { name, agents, engine, offMs } = machine;
    const starting = [...starts.values()]
      .filter(({ node, atMs }) => node === name && atMs > offMs && agents.size > 0)
      .map(({ resource }) => resource);
    const running = [
      ...[...world.activeOn(name), ...starting].filter((id) => !world.deceived.has(id)),
      ...(engine === null ? [] : world.leftoversOn(name).map((unit) => `a process of ${unit}`)),
    ];
    const text = `${name} counts as fenced, and runs ${running.join(", ")}`;
    if (running.length > 0 && engine === null && forgotten.has(machine)) {
      cluster.knownLimits.push(`L18, a full disk has lost the record of a stop: ${text}`);
      world.undead.add(name);
    } else if (running.length > 0) fail(text);
    else for (const tell of cluster.onConfirmed) tell(name, "off");
  });
}

/** A node is reset only where `muster check` has said so, or after trouble on its side, such as a late or failed stop. */
export class ResetWatch {
  readonly #cluster: SimulatedCluster;
  readonly #fail: (text: string) => void;
  /** When each machine, or one that it reached, last had trouble. */
  readonly #troubledMs = new Map<Machine, number>();
  /** When each machine's engine last had quorum, or a ring that was not yet formed. */
  readonly #unawareMs = new Map<Machine, number>();
  /** The CIB that each machine had when it last knew of no loss of quorum. */
  readonly #cibs = new Map<Machine, Element>();
  /** The operations under way, by `NODE/LIFE/RESOURCE`. */
  readonly #underWay = new Map<string, Deed>();
  /** Where the last start or stop has failed, by the same key. */
  readonly #failed = new Set<string>();

  constructor(cluster: SimulatedCluster, fail: (text: string) => void) {
    this.#cluster = cluster;
    this.#fail = fail;
  }

  watch(): void {
    const cluster = this.#cluster;
    cluster.onReset.push((machine) => this.#reset(machine));
    cluster.world.listeners.push((deed) => this.#deed(deed));
    const look = (): void => {
      this.#look();
      cluster.queue.after(LOOK_MS, look);
    };
    look();
  }

  #deed(deed: Deed): void {
    const { node, resource, action, rc } = deed;
    const machine = this.#cluster.machine(node);
    const key = `${node}/${machine.lives}/${resource}`;
    if (action === "meta-data") return;
    if (rc === null) return void this.#underWay.set(key, deed);
    this.#underWay.delete(key);
    const isGood = action === "monitor" ? HONEST.includes(rc) || rc === KILLED : rc === 0;
    if (!isGood) this.#troubled(machine);
    if (action === "stop" && !isGood) this.#failed.add(key);
    else if (action === "stop") this.#failed.delete(key);
  }

  #own<T extends [string, unknown]>({ name, lives }: Machine, entries: Iterable<T>): T[] {
    return [...entries].filter(([key]) => key.startsWith(`${name}/${lives}/`));
  }

  #look(): void {
    const { machines, queue, ring } = this.#cluster;
    for (const machine of machines) {
      if (this.#hasTrouble(machine)) this.#troubled(machine);
      if (machine.engine?.quorum?.quorate && machine.node!.synced)
        this.#cibs.set(machine, machine.node!.cib);
      if (machine.engine?.quorum?.quorate !== false || ring.forming)
        this.#unawareMs.set(machine, queue.nowMs);
    }
  }

  #hasTrouble(machine: Machine): boolean {
    const { queue, ring, world } = this.#cluster;
    const { name, engine, diedMs, sbd } = machine;
    if (!machine.powered) return false;
    const isSlow = ([, { atMs }]: [string, Deed]): boolean => queue.nowMs - atMs > QUICK_MS;
    return (
      ring.rough ||
      (engine?.paused ?? diedMs !== null) ||
      sbd!.stoodStill ||
      sbd!.report?.state === "fenced" ||
      machine.schedulerLagMs > 0 ||
      world.leftoversOn(name).length > 0 ||
      this.#own(machine, this.#underWay).some(isSlow) ||
      this.#own(machine, this.#failed.entries()).length > 0
    );
  }

  #troubled(machine: Machine): void {
    const { machines, queue, ring } = this.#cluster;
    for (const other of machines)
      if (other === machine || ring.reaches(machine.nodeId, other.nodeId))
        this.#troubledMs.set(other, queue.nowMs);
  }

  #isAnnounced({ name, clockMs }: Machine, cib: Element): boolean {
    const now = localTime(clockMs, timeZone(this.#cluster.zone));
    const working = unpackStatus(cib, { ...now, rules: "muster" });
    const node = working.nodesByName.get(name);
    return node !== undefined && (!hasLease(node) || resetCause(working, node) !== null);
  }

  #reset(machine: Machine): void {
    this.#look();
    const { queue, watchdogMs } = this.#cluster;
    const lastFedMs = queue.nowMs - machine.watchdogFactor * watchdogMs!;
    if (lastFedMs - (this.#troubledMs.get(machine) ?? -Infinity) < watchdogMs!) return;
    // The administrator may have changed something since the loss.
    if (
      [this.#cibs.get(machine), machine.node?.cib].some(
        (cib) => cib && this.#isAnnounced(machine, cib),
      )
    )
      return;
    const running = this.#cluster.world.activeOn(machine.name);
    // L111: a ring that does not form reports no loss of quorum.
    const wasLate = this.#unawareMs.get(machine)! > lastFedMs + watchdogMs! - EMPTYING_MS;
    const lately = this.#cluster.world.trace.findLast(
      ({ node, action }) => node === machine.name && action === "stop",
    );
    if (wasLate && (running.length > 0 || (lately?.atMs ?? 0) > lastFedMs)) return;
    this.#fail(
      `${machine.name} was reset, although it was healthy and nothing had warned of that: ${machine.sbd!.report?.doubt}`,
    );
  }
}
