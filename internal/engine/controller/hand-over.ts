/** Without fencing, only time keeps our starts behind the stops of a side that has lost quorum. */
import { propertiesOf, type TimedCib } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { leftRunning } from "./left-running.ts";

/** Enough for quick stops. Their timeouts would be safer, but make every power loss cost minutes. */
export const HAND_OVER_MS = 5_000;

/** Whether a lost node that is only cut off from the quorum now stops services, unfenced. */
export function stopsByItself(view: TimedCib, state: Element | null): boolean {
  const properties = propertiesOf(view);
  if (properties.get("stonith-enabled")) return false;
  const policy = properties.get("no-quorum-policy");
  if (policy === "ignore" || policy === "freeze") return false;
  return state?.get("expected") === "member" && leftRunning(state);
}
