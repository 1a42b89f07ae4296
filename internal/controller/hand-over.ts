/** Without fencing, only time keeps our starts behind the stops of a side that has lost quorum. */
import { parseBoolean } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import { clusterProperty } from "./bootstrap.ts";
import { leftRunning } from "./left-running.ts";

/** Enough for quick stops. Their timeouts would be safer, but make every power loss cost minutes. */
export const HAND_OVER_MS = 5_000;

/** Whether a lost node that is only cut off from the quorum now stops services, unfenced. */
export function stopsByItself(cib: Element, state: Element | null): boolean {
  if (parseBoolean(clusterProperty(cib, "stonith-enabled")) !== false) return false;
  const policy = clusterProperty(cib, "no-quorum-policy")?.toLowerCase();
  if (policy === "ignore" || policy === "freeze") return false;
  return state?.get("expected") === "member" && leftRunning(state);
}
