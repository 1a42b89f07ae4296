import type { SimulatedCluster } from "./cluster.ts";
import { NIGHTLY } from "./configuration.ts";
import { localHour, NIGHT } from "./zones.ts";

/** The default of cluster-recheck-interval, on a clock that runs slow. */
const RECHECK_MS = 1_000_000;

/**
 * What is wrong with the nightly job of a whole cluster at rest: it runs if, and only if, it was night
 * by the DC's local time when that last decided, which is never long ago.
 */
export function nightlyJob({ lastDecision, zone, world, queue }: SimulatedCluster): string[] {
  if (queue.nowMs - lastDecision.atMs > RECHECK_MS)
    return ["rules of time are not looked at again"];
  const hour = localHour(zone, lastDecision.clockMs);
  const night = hour >= NIGHT.from && hour <= NIGHT.to;
  const runs = world.where(NIGHTLY).length > 0;
  if (runs === night) return [];
  return [`${NIGHTLY} ${runs ? "runs" : "does not run"} in hour ${hour} of local time`];
}
