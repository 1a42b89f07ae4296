import {
  actionTimeoutMs,
  agentAction,
  delays,
  runsOnTarget,
  supports,
} from "./device-parameters.ts";
import type { Offer } from "./plan.ts";
import type { FenceAgentInfo, FenceDevice, Fencing } from "./types.ts";

/** The part of an offer that a device's parameters and its agent decide. */
export function offerTerms(
  device: FenceDevice,
  info: FenceAgentInfo | null,
  { action, target, timeoutMs }: Fencing,
): Pick<Offer, "timeoutMs" | "required" | "cycle"> {
  const longestMs = (of: string): number =>
    actionTimeoutMs(device, of, timeoutMs) + delays(device, target).maxMs;
  const unfences = (device.unfences ?? info?.automaticUnfence) === true;
  if (action !== "reboot")
    return { timeoutMs: longestMs(action), required: action === "on" && unfences };
  // A node gets its disks back when it joins again, not as a part of its fencing.
  const staysOff =
    unfences ||
    runsOnTarget("on", info) ||
    !supports(device, "on", info) ||
    agentAction(device, "reboot") === "off";
  return {
    timeoutMs: longestMs(supports(device, action, info) ? action : "off"),
    required: false,
    cycle: { off: longestMs("off"), on: staysOff ? null : longestMs("on") },
  };
}
