/** What `--wait` waits for. */
import { propertiesOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { PcsEnvironment } from "./environment.ts";
import { localNow } from "./local-time.ts";

/** Since `before`, or named in `words`. Null means the whole cluster. */
export async function touchedResources(
  env: PcsEnvironment,
  before: Element,
  words: readonly string[],
): Promise<string[] | null> {
  // Only these clusters pay for loading the scheduler. It cannot decide on a part of the CIB.
  if (!propertiesOf({ cib: before, nowMs: env.nowMs }).get("independent-recovery")) return null;
  const now = await env.cib.read();
  if (!now.ok || (await env.cib.isPartial?.())) return null;
  const { touchedSince } = await import("../../../reports/forecast/mod.ts");
  return touchedSince(before, now.value, localNow(env), words);
}

/** 0 seconds set no limit. */
export function waitCommand(seconds: number, only: readonly string[] | null): string[] {
  return [
    "crm_resource",
    "--wait",
    ...(seconds > 0 ? [`--timeout=${seconds}`] : []),
    ...(only !== null ? [`--only=${only}`] : []),
  ];
}
