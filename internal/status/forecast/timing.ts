/** How long a cluster takes to notice a failure, and to fence a node. */
import { parseDurationMs } from "../../base/mod.ts";
import { statesOf } from "../../cib/mod.ts";
import { HAND_OVER_MS, stopsByItself } from "../../controller/mod.ts";
import type { CorosyncConfig } from "../../corosync-conf/mod.ts";
import {
  delaysDiffer,
  devicesOf,
  EXCHANGES,
  levelsFor,
  meanDelayMs,
  readConfiguration,
  turnMs,
} from "../../fencer/mod.ts";
import { DEFAULT_TIMEOUTS, isSbdAgent } from "../../sbd/mod.ts";
import {
  actionMeta,
  configuredOps,
  type Node,
  parseRole,
  type Resource,
  runsInRole,
  type WorkingSet,
} from "../../scheduler/mod.ts";
import { timesTaken } from "./results.ts";
import type { Duration } from "./types.ts";

/** The times that the CIB does not hold. */
export interface Timers {
  /** From a node's last message until the others have formed a ring without it. */
  silenceMs: number;
  /** How long the sender of a poison pill waits; from the header of the SBD disks. */
  msgwaitMs: number;
}

/** Corosync's defaults, for a CIB that comes without its corosync.conf. */
const TOKEN_MS = 3_000;
const TOKEN_COEFFICIENT_MS = 650;
const CONSENSUS_FACTOR = 1.2;
/** With `muster_quick_detection`, a node is given up after this share of the token timeout. */
const QUICK_SHARE = 0.45;

export function timersOf(
  conf: CorosyncConfig | null,
  members: number,
  msgwaitSeconds: number = DEFAULT_TIMEOUTS.msgwait,
): Timers {
  const token = conf?.timers.token ?? TOKEN_MS + TOKEN_COEFFICIENT_MS * Math.max(0, members - 2);
  const consensus = conf?.timers.consensus ?? CONSENSUS_FACTOR * token;
  return {
    silenceMs: Math.round(conf?.quickDetection ? QUICK_SHARE * token : token + consensus),
    msgwaitMs: 1000 * msgwaitSeconds,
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

/**
 * The configured delays, and the work of the devices that are tried first. Nothing records how long
 * a device takes to fence, so that is estimated from its monitor.
 */
export function fencingTime(working: WorkingSet, target: string, timers: Timers): Duration {
  const { cib, now, config } = working;
  const watchdogTimeoutMs = 1000 * DEFAULT_TIMEOUTS.watchdog;
  const fencing = readConfiguration(cib, target, now, { watchdogTimeoutMs });
  const [level] = levelsFor(fencing, target);
  const able = devicesOf(fencing.clusterDevices, target);
  const devices = level ? able.filter(({ id }) => level.devices.includes(id)) : able.slice(0, 1);
  const times = timesTaken(cib);
  const workMs = devices.map(({ id, agent, parameters }) => {
    if (isSbdAgent(agent)) return timers.msgwaitMs;
    const monitorMs = times.get(`${id} monitor`) ?? times.get(`${id} start`) ?? 0;
    return EXCHANGES * monitorMs + (parseDurationMs(parameters["power_wait"] ?? "") ?? 0);
  });
  const delayMs = meanDelayMs(fencing, target);
  const expectedMs = Math.round(
    devices.length === 0
      ? (fencing.watchdog?.waitMs ?? 0)
      : workMs.reduce((a, b) => a + b, delayMs),
  );
  // In a pair, the survivor gives a peer that still has power the first turn.
  const members = working.nodes.filter(({ isRemote }) => !isRemote).map(({ name }) => name);
  const turn = members.length === 2 && !delaysDiffer(fencing, members) ? turnMs(fencing) : 0;
  return {
    expectedMs,
    longestMs: Math.max(expectedMs, Math.round(delayMs) + turn + config.fencingTimeoutMs),
  };
}
