/** pcs refuses nothing that the original allows, but it prints what the gate would object to. */

import type { Element } from "../../../foundations/xml/mod.ts";
import type { Forecast } from "../../../reports/forecast/mod.ts";
import { firstOf, objections, snapshotOf } from "../../work/mod.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import { localNow } from "../frame/local-time.ts";

/** By the last result of `muster check`. The lock for planned work has a warning of its own. */
export async function objectionsTo(
  env: PcsEnvironment,
  cib: Element,
  forecast: Forecast,
): Promise<string[]> {
  const now = { ...snapshotOf(cib, localNow(env)), checked: await env.lastFindings?.() };
  return [...objections(now, { kind: "order", forecast, ignoresLock: true })].map(
    (each) => firstOf([each])!,
  );
}
