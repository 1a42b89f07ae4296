import { quickLanes } from "../../../internal/operations/availability/mod.ts";
import { reportOf } from "../../../internal/reports/availability/mod.ts";
import { metric, type Overview, type Sample } from "../../../internal/reports/status/mod.ts";

const DAY_MS = 86_400_000;
const PERIOD_DAYS = [1, 7, 30];
const STATES = ["serving", "planned", "unplanned", "unknown"] as const;

/** The figures of `muster availability`, from this node's record. What only other nodes have seen arrives there within minutes. */
export async function availabilityMetrics(overview: Overview): Promise<string> {
  const toMs = Date.now();
  const lanes = await quickLanes(overview, {
    fromMs: toMs - Math.max(...PERIOD_DAYS) * DAY_MS,
    toMs,
  });
  if (lanes === null) return "";
  const names = overview.services.map(({ name }) => name);
  const [shares, times]: [Sample[], Sample[]] = [[], []];
  for (const days of PERIOD_DAYS)
    for (const each of reportOf(lanes, names, { fromMs: toMs - days * DAY_MS, toMs }).services) {
      if (each.available === null) continue;
      const labels = { service: each.name, period: `${days}d` };
      shares.push([labels, each.available]);
      for (const state of STATES) times.push([{ ...labels, state }, each[`${state}Ms`] / 1000]);
    }
  return (
    metric("muster_service_available_ratio", "The share of the period in which it served", shares) +
    metric("muster_service_time_seconds", "Its time in each state within the period", times)
  );
}
