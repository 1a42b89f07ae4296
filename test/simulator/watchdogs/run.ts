/** One fault after another on a cluster that fences by watchdog. After each, the cluster is repaired. */
import { SeededRandom } from "../random.ts";
import type { RunOptions, RunResult } from "../run.ts";
import { WATCHDOG_FAULTS } from "./faults.ts";
import { WatchdogSite } from "./site.ts";

const ROUNDS = 8;

export function simulateWatchdogs({
  seed,
  faults = ROUNDS,
  kinds,
  nodes: given,
}: RunOptions): RunResult {
  const random = new SeededRandom(seed * 7919 + 4);
  // Most clusters are small, and a large ring is dear to simulate.
  const nodes =
    given ?? (seed % 10 === 0 ? random.between(6, 12) : random.pick([2, 2, 3, 3, 3, 4, 5]));
  const watchdogs = random.pick(["proven", "proven", "unproven", "slow"] as const);
  const setup = { seed, nodes, watchdogs, arbitrator: random.between(0, 4) === 0 };
  const site = new WatchdogSite(setup);
  const { cluster } = site;
  const { violations } = cluster.world;
  cluster.note("-", "setup", JSON.stringify(setup));
  const fitting = Object.entries(WATCHDOG_FAULTS).filter(([name]) => kinds?.includes(name) ?? true);
  let [struck, settledMs] = [0, 0];
  for (; struck < faults && violations.length === 0; struck++) {
    cluster.run(random.between(1_000, 120_000));
    const [name, strike] = random.pick(fitting);
    cluster.note("-", "round", name);
    strike(site);
    settledMs = Math.max(settledMs, site.repair());
  }
  const { log, elapsedMs: simulatedMs, queue, knownLimits } = cluster;
  return {
    seed,
    nodes,
    faults: struck,
    violations,
    knownLimits,
    log,
    simulatedMs,
    events: queue.events,
    settledMs,
  };
}
