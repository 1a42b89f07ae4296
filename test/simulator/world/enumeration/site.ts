import { Administrator } from "../administrator.ts";
import { Checkers, whole } from "../checkers.ts";
import { SimulatedCluster } from "../cluster.ts";
import { Database, POSTGRES } from "../database.ts";
import { SeededRandom } from "../random.ts";
import { CLUSTERS, hasRemote, REMOTE, UNITS } from "./clusters.ts";
import { Network } from "./network.ts";
import { Remote } from "./remote.ts";
import { FIRST_PRIMARY, type Sequence } from "./sequences.ts";

const REBOOT_MS = 15_000;
/** The client is served if its last commit is no older. */
const FRESH_MS = 1_000;

/** One cluster of the enumeration, with its services, its client and all checkers. */
export class Site {
  readonly cluster: SimulatedCluster;
  readonly admin: Administrator;
  readonly network: Network;
  readonly database: Database;
  readonly checkers: Checkers;
  readonly remote: Remote | null;

  constructor({ cluster: name, seed }: Sequence, cib: string) {
    const cluster = new SimulatedCluster({
      ...CLUSTERS[name],
      seed,
      cib,
      packets: true,
      rebootMs: REBOOT_MS,
    });
    const { world } = cluster;
    this.cluster = cluster;
    this.admin = new Administrator(cluster, new SeededRandom(seed));
    this.network = new Network(cluster);
    this.database = new Database(cluster, FIRST_PRIMARY);
    this.database.areLinked = (...nodes) =>
      !nodes.some((node) => this.network.isCut(node, "replication"));
    world.clones.add(POSTGRES).add("web");
    world.earlyAddresses.add("web-address");
    cluster.noteDeeds();
    this.remote = hasRemote(name) ? new Remote(cluster, this.network, REBOOT_MS) : null;
    this.checkers = new Checkers(cluster);
    cluster.powerOn();
  }

  /** The services from which a client gets no answer now. */
  get down(): string[] {
    const { elapsedMs, queue, world } = this.cluster;
    const answers = (unit: string, node: string): boolean =>
      world.runs(node, unit) &&
      world.clients.isConnected(node) &&
      (node === REMOTE
        ? !this.network.isCut(node, "replication")
        : !this.cluster.machine(node).paused) &&
      (unit !== "web" || world.clients.answer(node, unit, queue.nowMs) === undefined);
    return [
      ...(elapsedMs - this.database.acknowledgedMs > FRESH_MS ? [POSTGRES] : []),
      ...UNITS.filter(
        (unit) => !world.where(`${unit}-address`).some((node) => answers(unit, node)),
      ),
    ];
  }

  /** All services serve, all nodes take part, and the database could lose any of them. */
  get isWhole(): boolean {
    if (this.remote !== null && !this.cluster.world.runs(REMOTE, "web")) return false;
    return this.down.length === 0 && whole(this.cluster) && this.database.isWhole;
  }
}
