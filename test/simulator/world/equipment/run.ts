/** One fault at a time, on a cluster whose equipment the seed draws. After each, the cluster is repaired. */
import { Administrator } from "../administrator.ts";
import { Checkers, whole } from "../checkers.ts";
import type { SimulatedCluster } from "../cluster.ts";
import { SeededRandom } from "../random.ts";
import type { RunOptions, RunResult } from "../run.ts";
import { SETTLE_LIMIT_MS } from "../unrest.ts";
import { buildCluster, drawEquipment } from "./equipment.ts";
import { SINGLE_FAULTS } from "./faults.ts";

const ROUNDS = 8;

export function simulateEquipment({ seed, faults = ROUNDS, kinds }: RunOptions): RunResult {
  const random = new SeededRandom(seed * 7919 + 3);
  const equipment = drawEquipment(random);
  const cluster = buildCluster(equipment, seed);
  const checkers = new Checkers(cluster);
  const admin = new Administrator(cluster, random);
  cluster.note("-", "setup", JSON.stringify(equipment));
  let struck = 0;
  let settledMs = repair(cluster, admin);
  for (; struck < faults && checkers.all.length === 0; struck++) {
    cluster.run(random.between(5_000, 60_000));
    const round = { cluster, admin, random, equipment, holder: cluster.world.where("app")[0]! };
    const fitting = Object.entries(SINGLE_FAULTS).filter(
      ([name, { fits }]) => (kinds?.includes(name) ?? true) && fits(round),
    );
    if (fitting.length === 0) break;
    const [name, { strike }] = random.pick(fitting);
    cluster.note("-", "round", name);
    strike(round);
    settledMs = Math.max(settledMs, repair(cluster, admin));
  }
  const { log, elapsedMs: simulatedMs, queue, machines } = cluster;
  return {
    seed,
    nodes: machines.length,
    faults: struck,
    violations: checkers.all,
    knownLimits: cluster.knownLimits,
    excuses: cluster.excuses,
    log,
    simulatedMs,
    events: queue.events,
    settledMs,
  };
}

/** Returns the time until the cluster is at rest, without failures and with all its services. */
function repair(cluster: SimulatedCluster, admin: Administrator): number {
  const fromMs = cluster.elapsedMs;
  const rest = (): void => {
    cluster.run(5_000);
    const rests = (): boolean => whole(cluster) && cluster.devices.underWay.size === 0;
    if (!cluster.runUntil(rests, SETTLE_LIMIT_MS, 500))
      cluster.wrong("not at rest after the repair");
  };
  const failed = ["app", "web", ...cluster.devices.dead];
  cluster.devices.dead.clear();
  cluster.ring.heal();
  cluster.powerOn();
  rest();
  for (const resource of failed)
    for (const { name } of cluster.machines) admin.cleanup(resource, name);
  rest();
  for (const resource of ["app", "web"])
    if (cluster.world.where(resource).length !== 1)
      cluster.wrong(`${resource} does not run once after the repair`);
  return cluster.elapsedMs - fromMs;
}
