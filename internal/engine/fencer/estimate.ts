/** How long the fencer's plans take for a node that hangs. */
import { parseDurationMs } from "../../foundations/base/mod.ts";
import type { FenceConfiguration } from "./configuration.ts";
import { actionTimeoutMs, actionTries } from "./device-parameters.ts";
import { isWorthRetry, RETRY_PAUSE_MS } from "./device-queue.ts";
import { delayRange, devicesOf } from "./head-start.ts";
import type { Step } from "./plan.ts";
import { plansWith } from "./reach.ts";
import type { FenceAction, FenceDevice } from "./types.ts";

/** How long fence_kdump waits for a crash dump by default. */
const KDUMP_MS = 60_000;

/** One run of a fence agent, without its delay. A device that never answers takes Infinity. */
export interface AgentRun {
  ok: boolean;
  ms: number;
}

export interface FencingConditions {
  action: FenceAction;
  /** stonith-timeout. */
  timeoutMs: number;
  /** How long the fencer waits for the target's watchdog. */
  watchdogMs: number;
  /** How many nodes would try a device that fails. */
  helpers: number;
  runOf(device: FenceDevice): AgentRun;
}

/** Random delays count with their mean. */
export function estimateFencingMs(
  configuration: FenceConfiguration,
  target: string,
  conditions: FencingConditions,
): number {
  const devices = devicesOf(configuration.clusterDevices, target);
  let spentMs = 0;
  let failedMs = 0;
  const succeeds = ({ watchdog, attempts, action, optional }: Step): boolean => {
    if (watchdog) spentMs += conditions.watchdogMs;
    const tries = attempts.values().map(({ device: id }) => {
      const device = devices.find((each) => each.id === id)!;
      const [leastMs, mostMs] = action === "on" ? [0, 0] : delayRange(device, target);
      const { ok, ms } = withRetries(device, action, conditions);
      spentMs += (leastMs + mostMs) / 2 + ms;
      if (!ok) failedMs += ms;
      return ok;
    });
    return watchdog || tries.some((ok) => ok) || optional;
  };
  for (const { level, steps } of plansWith(configuration, target, devices, conditions.action)) {
    // The watchdog is the last resort, after the other nodes have tried the devices too.
    if (level === null && steps[0]?.watchdog) spentMs += (conditions.helpers - 1) * failedMs;
    if (steps.every(succeeds)) break;
  }
  return spentMs;
}

function withRetries(
  device: FenceDevice,
  action: FenceAction,
  { timeoutMs, runOf }: FencingConditions,
): AgentRun {
  // A node that hangs writes no crash dump.
  const { ok, ms } =
    device.agent === "fence_kdump"
      ? { ok: false, ms: parseDurationMs(device.parameters["timeout"] ?? "") ?? KDUMP_MS }
      : runOf(device);
  const limitMs = actionTimeoutMs(device, action, timeoutMs);
  let spentMs = ms;
  for (let tries = 1; !ok && tries < actionTries(device, action); tries++) {
    if (!isWorthRetry(limitMs - spentMs - RETRY_PAUSE_MS, limitMs)) break;
    spentMs += RETRY_PAUSE_MS + ms;
  }
  return { ok, ms: Math.min(spentMs, limitMs) };
}
