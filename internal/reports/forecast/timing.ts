/**
 * How long a cluster takes to notice a failure, and to fence a node. The node is taken to be silent and
 * to have power, as when it hangs: that is the slowest way to lose it.
 */

import { HAND_OVER_MS, stopsByItself, turnsBehind } from "../../engine/controller/mod.ts";
import {
  type AgentRun,
  delaysDiffer,
  EXCHANGES,
  estimateFencingMs,
  type FenceConfiguration,
  type FenceDevice,
  readConfiguration,
  safeWaitMs,
  turnMs,
} from "../../engine/fencer/mod.ts";
import {
  DEFAULT_TIMEOUTS,
  deliveryWaitMs,
  isSbdAgent,
  LEASE_ATTRIBUTE,
  PROOF_ATTRIBUTE,
  proofIn,
  quorumTrust,
  waitAfterLossMs,
} from "../../engine/sbd/mod.ts";
import {
  actionMeta,
  configuredOps,
  type Node,
  parseRole,
  priorityLeadMs,
  type Resource,
  runsInRole,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { parseDurationMs } from "../../foundations/base/mod.ts";
import { statesOf } from "../../foundations/cib/mod.ts";
import { type CorosyncConfig, defaultTimers } from "../../foundations/corosync-conf/mod.ts";
import { ARBITRATOR_PROBE_MS } from "../../ring/qdevice/mod.ts";
import { QUICK_DETECTION_SHARE } from "../../ring/totem/mod.ts";
import type { Duration } from "./types.ts";

/** The times that the CIB does not hold. */
export interface Timers {
  /** From a node's last message until the others have a ring and its votes without it. */
  silenceMs: number;
  /** How long the sender of a poison pill waits; from the header of the SBD disks. */
  msgwaitMs: number;
  watchdogMs: number;
  consensusMs: number;
  /** The quorum device's sync_timeout; 0 without one. */
  deviceSyncMs: number;
  /** For devices that are known not to work on a target. */
  failedRun?(device: string, target: string): AgentRun | null;
}

/** In seconds. SBD's default is assumed for one that is not known. */
export interface KnownSbdTimeouts {
  msgwait?: number | undefined;
  watchdog?: number | undefined;
}

export function timersOf(
  conf: CorosyncConfig | null,
  members: number,
  {
    msgwait = DEFAULT_TIMEOUTS.msgwait,
    watchdog = DEFAULT_TIMEOUTS.watchdog,
  }: KnownSbdTimeouts = {},
): Timers {
  const { token, consensus } = conf?.timers ?? defaultTimers(members);
  const device = conf?.quorum.device;
  const timing = { consensusMs: consensus, deviceSyncMs: device?.syncTimeoutMs ?? 0 };
  const { quorumLagMs } = quorumTrust(1000 * watchdog, {
    ...timing,
    votes: members + (device?.votes ?? 0),
  });
  return {
    ...timing,
    silenceMs:
      Math.round(conf?.quickDetection ? QUICK_DETECTION_SHARE * token : token + consensus) +
      (device ? ARBITRATOR_PROBE_MS : 0),
    msgwaitMs: deliveryWaitMs({ ...DEFAULT_TIMEOUTS, msgwait, watchdog }, quorumLagMs),
    watchdogMs: 1000 * watchdog,
  };
}

/** A remote node is missed only when the monitor of its connection times out. */
export function nodeDetection(working: WorkingSet, node: Node, { silenceMs }: Timers): Duration {
  const { connection } = node;
  if (connection === null) {
    const view = { cib: working.cib, nowMs: working.options.nowMs };
    const handsOver = stopsByItself(view, statesOf(working.cib, node.name)[0] ?? null);
    const ms = silenceMs + (handsOver ? HAND_OVER_MS : 0);
    return { expectedMs: ms, longestMs: ms };
  }
  const monitor = fastestMonitor(connection);
  if (monitor === undefined) return { expectedMs: 0, longestMs: 0 };
  const meta = actionMeta(working, connection, null, "monitor", monitor.intervalMs, monitor.xml);
  const timeoutMs = Number(meta.get("timeout")) || 0;
  return {
    expectedMs: monitor.intervalMs / 2 + timeoutMs,
    longestMs: monitor.intervalMs + timeoutMs,
  };
}

/** On average, a resource fails halfway between two monitors. systemd reports a unit's end at once. */
export function resourceDetection(resource: Resource): Duration {
  const intervalMs = fastestMonitor(resource)?.intervalMs ?? 0;
  return { expectedMs: resource.cls === "systemd" ? 0 : intervalMs / 2, longestMs: intervalMs };
}

function fastestMonitor(resource: Resource): ReturnType<typeof configuredOps>[number] | undefined {
  return configuredOps(resource)
    .filter(({ name, intervalMs, enabled }) => name === "monitor" && intervalMs > 0 && enabled)
    .filter(({ xml }) => runsInRole(parseRole(xml.get("role")), resource.currentRole))
    .sort((a, b) => a.intervalMs - b.intervalMs)[0];
}

/** Nothing records how long a device takes to fence, so that is estimated from its monitor. */
export function fencingTime(
  working: WorkingSet,
  target: string,
  timers: Timers,
  lostHaveQuorum: boolean,
  times: ReadonlyMap<string, number>,
): Duration {
  const { cib, now, config } = working;
  const own = {
    watchdogTimeoutMs: timers.watchdogMs,
    consensusMs: () => timers.consensusMs,
    deviceSyncMs: () => timers.deviceSyncMs,
  };
  const fencing = readConfiguration(cib, target, now, own);
  const usualMs = ({ id, agent, parameters }: FenceDevice): number => {
    if (isSbdAgent(agent)) return timers.msgwaitMs;
    const monitorMs = times.get(`${id} monitor`) ?? times.get(`${id} start`) ?? 0;
    return EXCHANGES * monitorMs + (parseDurationMs(parameters["power_wait"] ?? "") ?? 0);
  };
  const isContested = lostHaveQuorum || working.properties.get("no-quorum-policy") === "ignore";
  const waitMs = isContested ? headStartMs(working, fencing, target) : 0;
  const totalMs = (workMs: (device: FenceDevice) => number): number =>
    estimateFencingMs(fencing, target, {
      action: config.fencingAction === "reboot" ? "reboot" : "off",
      timeoutMs: config.fencingTimeoutMs,
      watchdogMs:
        fencing.watchdog === null
          ? 0
          : watchdogWaitMs(
              working.nodesByName.get(target),
              safeWaitMs(fencing.watchdog, own),
              timers,
            ),
      helpers: working.nodes.filter(({ online, isRemote }) => online && !isRemote).length,
      runOf: (device) => timers.failedRun?.(device.id, target) ?? { ok: true, ms: workMs(device) },
    });
  return {
    expectedMs: Math.round(waitMs + totalMs(usualMs)),
    longestMs: Math.round(waitMs + totalMs(() => Infinity)),
  };
}

/** Where both sides of a split may fence and no delay decides between them, they take turns. */
function headStartMs(working: WorkingSet, fencing: FenceConfiguration, target: string): number {
  const members = working.nodes.filter(({ isRemote }) => !isRemote);
  const ours = members.filter(({ online }) => online);
  const theirs = members.filter(({ online, unclean }) => unclean && !online);
  const [self] = ours;
  if (self === undefined || !theirs.some(({ name }) => name === target)) return 0;
  if (fencing.clusterDevices.length === 0 || delaysDiffer(fencing, [self.name, target])) return 0;
  if (priorityLeadMs(working, ours, theirs) !== 0) return 0;
  const ids = (side: Node[]): number[] => side.map(({ id }) => Number(id));
  const side = { members: ids(ours), stopping: self.shutdown, uuid: self.id };
  return turnsBehind(side, ids(theirs), working.cib) * turnMs(fencing);
}

/** A lease runs while the loss is still being detected. */
function watchdogWaitMs(
  node: Node | undefined,
  fullMs: number,
  { silenceMs, watchdogMs }: Timers,
): number {
  const leaseMs = Number(node?.attributes.get(LEASE_ATTRIBUTE));
  if (!(leaseMs > 0)) return fullMs;
  const proof = proofIn(node?.attributes.get(PROOF_ATTRIBUTE));
  return waitAfterLossMs(leaseMs - silenceMs, proof, { watchdogMs, fullMs });
}
