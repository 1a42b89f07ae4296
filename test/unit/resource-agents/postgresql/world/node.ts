/** A machine of the made-up cluster, which keeps the attributes and the configuration itself. */

import type {
  Cluster,
  Parameters,
} from "../../../../../internal/resource-agents/postgresql/mod.ts";
import { Host } from "./host.ts";
import type { Postgres } from "./postgres.ts";
import type { Process, Time } from "./time.ts";
import type { World } from "./world.ts";

/** As in the example. */
const TIMEOUTS_MS: Record<string, number> = {
  monitor: 30_000,
  promote: 600_000,
  demote: 120_000,
  stop: 120_000,
};

export type Call = Partial<Pick<Parameters, "notification" | "notified">>;

export class Node extends Host {
  readonly world: World;
  readonly time: Time;
  attributes = new Map<string, string>();
  /** What it has written under the names of nodes that it did not hear, by name and node. The cluster keeps that too. */
  readonly ofAbsent = new Map<string, Map<string, string>>();
  /** Its copy of the cluster's configuration. */
  configuration = { version: 0, values: new Map<string, string>() };
  isOn = true;
  isCutOff = false;
  isFenced = false;
  hasEngine = true;
  /** Its server's port is out of reach. */
  isBlocked = false;
  /** Of its instance, as the cluster knows it. */
  role: "stopped" | "unpromoted" | "promoted" = "stopped";

  constructor(world: World, name: string) {
    super(name);
    this.world = world;
    this.time = world.time;
  }

  get hasClients(): boolean {
    return this.role === "promoted";
  }

  clusterPort(): Cluster {
    return clusterOf(this);
  }

  /** The nodes that it hears, and itself. */
  get side(): Node[] {
    return this.isCutOff ? [this] : this.world.members;
  }

  reach(name: string): Postgres | null {
    const other = this.side.find((each) => each.name === name);
    return other?.server?.isPrimary && !other.isBlocked && !this.isBlocked ? other.server : null;
  }

  configure(name: string, value: string): void {
    const { values, version } = this.configuration;
    if ((values.get(name) ?? "") === value) return;
    this.world.note(`${this.name} sets ${name} to '${value}'`);
    const next = { version: version + 1, values: new Map(values).set(name, value) };
    for (const each of this.side) each.configuration = next;
  }

  override powerOff(): void {
    this.world.note(`${this.name} loses power`);
    super.powerOff();
    Object.assign(this, { isOn: false, isCutOff: false, role: "stopped" });
    this.attributes.clear();
    this.ofAbsent.clear();
  }

  /** An action that takes too long is killed. */
  spawn(action: string, call: Call = {}): { process: Process; code: Promise<number> } {
    const timeoutMs = TIMEOUTS_MS[action] ?? 60_000;
    const spawned = this.run(action, {
      id: "db",
      synchronous: this.world.synchronous,
      instances: this.world.nodes.length,
      timeoutMs,
      notifies: true,
      notification: "",
      notified: { start: [], stop: [], promote: [], demote: [], active: [] },
      ...call,
    });
    void this.time.sleep(timeoutMs).then(() => spawned.process.kill());
    return spawned;
  }
}

/** A change reaches the nodes on this side of a cut. */
function clusterOf(node: Node): Cluster {
  const { world } = node;
  return {
    attributes: async (name) =>
      new Map(
        [
          ...(node.ofAbsent.get(name) ?? []),
          ...node.side.map((each) => [each.name, each.attributes.get(name) ?? ""] as const),
        ].filter(([, value]) => value !== ""),
      ),
    async setAttribute(name, of, value) {
      const present = node.side.find((each) => each.name === of);
      if (present) present.attributes.set(name, value);
      else node.ofAbsent.getOrInsert(name, new Map()).set(of, value);
    },
    permanent: async (name, of) => node.configuration.values.get(`${of} ${name}`) ?? "",
    async forgetPermanent(name, of) {
      for (const each of of === null ? world.nodes : [world.node(of)])
        node.configure(`${each.name} ${name}`, "");
    },
    property: async (name) => node.configuration.values.get(name) ?? "",
    saveProperty: async (name, value) => node.configure(name, value),
    members: async () => node.side.map(({ name, hasEngine }) => ({ name, hasEngine })),
    peers: async () =>
      world.nodes
        .filter((each) => each !== node)
        .map((each) => ({ isPresent: node.side.includes(each), isDown: each.isFenced })),
    lacksQuorum: async () => node.isCutOff,
    configuredNodes: () => world.nodes.map(({ name }) => ({ name, addresses: [name] })),
    key: () => new Uint8Array(8),
  };
}
