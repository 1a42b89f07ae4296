/**
 * The shipped agent `ocf:muster:postgresql` on the simulated machines. Its servers and its client are the made-up ones
 * of its unit tests, and its questions to the cluster go to the machine's engine.
 */
import { drainMicrotasks } from "bun:jsc";
import type { LocalAnswer } from "../../../internal/engine/node/mod.ts";
import { ExitCode, Ocf } from "../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import type { callEngine } from "../../../internal/host/clients/mod.ts";
import { clusterOf } from "../../../internal/host/postgresql/cluster.ts";
import { toldBy } from "../../../internal/host/postgresql/instance.ts";
import { type Cluster, hindranceOf } from "../../../internal/resource-agents/postgresql/mod.ts";
import { Host } from "../../unit/resource-agents/postgresql/world/host.ts";
import type { Postgres } from "../../unit/resource-agents/postgresql/world/postgres.ts";
import { Servers, TICK_MS } from "../../unit/resource-agents/postgresql/world/servers.ts";
import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";
import type { RealAgent } from "./world.ts";

/** The ids in the shipped example. */
export const POSTGRES = "postgres";
const ADDRESS = "primary-address";

const ANSWER_MS = 120_000;
/** How often a question looks whether its engine still lives. */
const LOOK_MS = 500;

class DatabaseHost extends Host {
  readonly world: Database;
  readonly time: Host["time"];
  readonly #cluster: SimulatedCluster;
  readonly #machine: Machine;

  constructor(world: Database, cluster: SimulatedCluster, machine: Machine) {
    super(machine.name);
    this.world = world;
    this.#cluster = cluster;
    this.#machine = machine;
    this.time = {
      get nowMs() {
        return cluster.elapsedMs;
      },
      sleep: (ms) => new Promise((wake) => this.#after(ms, wake)),
    };
  }

  override get standsStill(): boolean {
    return this.#machine.paused;
  }

  get hasClients(): boolean {
    const { world } = this.#cluster;
    return world.runs(this.name, ADDRESS) && world.clients.isConnected(this.name);
  }

  reach(name: string): Postgres | null {
    const other = this.world.node(name);
    const isThere = other?.server?.isPrimary && !other.standsStill;
    return isThere && this.world.areLinked(this.name, name) ? other.server : null;
  }

  clusterPort(): Cluster {
    const nodes = this.#cluster.machines.map(({ name }) => ({ name, addresses: [name] }));
    return {
      ...clusterOf(this.name, this.#ask),
      configuredNodes: () => nodes,
      key: () => new Uint8Array(8),
    };
  }

  readonly #ask: typeof callEngine = (command, request, { timeoutMs = ANSWER_MS } = {}) =>
    new Promise((resolve) => {
      const { engine } = this.#machine;
      const endMs = this.time.nowMs + timeoutMs;
      let isOpen = true;
      const end = (answer: LocalAnswer): void => {
        if (isOpen) this.#after(0, () => resolve(answer as never));
        isOpen = false;
      };
      const fail = (code: number): void =>
        end({ ok: false, error: { code, message: "no answer", legacy: 0 } });
      const look = (): void => {
        if (engine === null || this.#machine.engine !== engine) fail(ExitCode.DISCONNECT);
        else if (this.time.nowMs >= endMs) fail(ExitCode.TIMEOUT);
        else if (isOpen) this.#after(LOOK_MS, look);
      };
      // As an event of its own, so that the checkers see what it changes.
      this.#cluster.queue.after(0, () => {
        engine?.request(command, request, end);
        look();
      });
    });

  /** The agent is asynchronous code, and the simulator is not. So each wake-up lets it run until it waits again. */
  #after(ms: number, wake: () => void): void {
    const step = (): void => {
      wake();
      drainMicrotasks();
    };
    this.#cluster.queue.after(ms, () => this.#machine.whenRunning(step), true);
  }
}

export class Database extends Servers<DatabaseHost> {
  readonly nodes: DatabaseHost[];
  readonly hasTablespace = false;
  /** When the client was last told of a commit. */
  acknowledgedMs = -Infinity;
  /** The nodes whose standby is connected, but receives nothing. */
  readonly lagging = new Set<string>();
  /** Whether replication gets from one node to the other. */
  areLinked: (one: string, other: string) => boolean = () => true;
  readonly #cluster: SimulatedCluster;
  readonly #violations = new Set<string>();

  /** `first` has a database that is in use, and the other nodes have none. */
  constructor(cluster: SimulatedCluster, first: string) {
    super();
    this.#cluster = cluster;
    this.nodes = cluster.machines.map((machine) => new DatabaseHost(this, cluster, machine));
    this.createOn(this.node(first));
    cluster.world.realAgents.set(POSTGRES, this.#run);
    cluster.world.onPowerOff.push((name) =>
      this.nodes.find((each) => each.name === name)?.powerOff(),
    );
    const tick = (): void => {
      for (const { name, server } of this.nodes) if (server) server.isDeaf = this.lagging.has(name);
      if (this.tick()) this.acknowledgedMs = cluster.elapsedMs;
      cluster.queue.after(TICK_MS, tick, true);
    };
    tick();
  }

  note(line: string): void {
    this.#cluster.note("-", "agent", line);
  }

  violate(what: string): void {
    if (!this.#violations.has(what)) this.#cluster.wrong(`${POSTGRES}: ${what}`);
    this.#violations.add(what);
  }

  /** Every other node streams from the primary, and the cluster knows that it is in sync. */
  get isWhole(): boolean {
    const { primary } = this;
    if (primary === undefined) return false;
    const pairs = this.#cluster.machine(primary.name).node?.cib.descendants("nvpair") ?? [];
    const record = pairs.find((pair) => pair.get("name") === `${POSTGRES}-last-promotion`);
    const follows = ({ server }: DatabaseHost): boolean =>
      server?.source === primary.server && !server.isDeaf;
    return (
      record?.get("value")?.includes(" sync ") === true &&
      this.nodes.every((node) => node === primary || follows(node))
    );
  }

  /** Whether a standby has commits of its own, and waits for an administrator's decision. */
  get hasDivergedStandby(): boolean {
    return this.#attributes.some(
      (pair) =>
        pair.get("name") === `${POSTGRES}-state` &&
        hindranceOf(pair.get("value") ?? "").step === "diverged",
    );
  }

  /** What its agents have published, for the report of a failure. */
  get published(): string {
    const own = this.#attributes.filter((pair) =>
      /^postgres-(state|lag|last-promotion)$/.test(pair.get("name") ?? ""),
    );
    return own.map((pair) => `${pair.id}=${pair.get("value")}`).join(", ");
  }

  get #attributes(): Element[] {
    return this.#cluster.machines.find(({ node }) => node)?.node?.cib.descendants("nvpair") ?? [];
  }

  readonly #run: RealAgent = (node, { action, env }, done) => {
    const { process, code } = this.node(node).run(action, toldBy(env));
    void code.then((rc) => {
      // On a node in maintenance, no stop follows the death of a primary.
      if (action === "monitor" && rc === Ocf.notRunning && !this.node(node).server)
        this.#cluster.world.kill(node, POSTGRES);
      done(rc);
    });
    this.#cluster.queue.after(0, drainMicrotasks, true);
    return () => process.kill();
  };
}
