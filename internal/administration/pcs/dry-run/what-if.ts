import { err, type LocalTime, ok, type Result } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { Forecast, Supposition, Timers } from "../../../reports/forecast/mod.ts";

export type { Supposition };

/** What the cluster would do then; the error says why it cannot happen. */
export async function whatIf(
  cib: Element,
  supposed: Supposition,
  time: LocalTime,
  quorumText = "",
  timers?: Timers,
): Promise<Result<Forecast, string>> {
  // Every start of pcs loads this module's entry, and few need the scheduler.
  const { forecastOf, suppose } = await import("../../../reports/forecast/mod.ts");
  const { copyCluster } = await import("./copy.ts");
  const copy = copyCluster(cib, time, quorumText);
  const refusal = suppose(copy, supposed, timers);
  return refusal === null ? ok(forecastOf(copy)) : err(refusal);
}
