import { Ocf, timeoutSeconds } from "../../../foundations/base/mod.ts";
import { isLastOperation } from "../../../foundations/cib/mod.ts";
import { fencingAction } from "../actions/fence-node.ts";
import { compareOpDigest, needsRemoteName } from "../digests/digests.ts";
import { O } from "../model/constants.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { linkActions } from "../orderings/links.ts";
import { isDemotionUnproven } from "../safety/facts.ts";
import { clearFailCount, failCount } from "./fail-count.ts";
import { isFailedHandover } from "./failed-handover.ts";
import type { HistoryOp } from "./history-op.ts";
import { mayHaveArrived } from "./migration-history.ts";
import { Status } from "./results.ts";

/** A failure that had to wait for its recovery is looked at again so much later. */
const AFTER_RECOVERY_S = 30;

/** What a probe found out for certain. */
const DEFINITE: readonly number[] = [
  Ocf.ok,
  Ocf.notRunning,
  Ocf.promoted,
  Ocf.degraded,
  Ocf.degradedPromoted,
];

/** Whether a result is too old to count; schedules the clearing of counts that are. `isRecovered`: its on-fail has the cluster act. */
export function checkExpiry(ws: WorkingSet, op: HistoryOp, isRecovered: () => boolean): boolean {
  const { xml, resource, node } = op;
  const isLastFailure = (xml.get("id") ?? "").endsWith("_last_failure_0");
  let expired = false;
  let unexpired = 0;
  let clears = false;
  const lastRun = mayExpire(ws, op) ? dateOf(ws, op) : -1;
  if (lastRun >= 0) {
    const timeout = timeoutSeconds(resource.failureTimeoutMs);
    if (ws.nowSeconds >= lastRun + timeout && !timeoutIsIgnored(ws, op)) {
      expired = !(awaitsRecovery(ws, op) && isRecovered());
      if (!expired) ws.updateRecheck(ws.nowSeconds + AFTER_RECOVERY_S);
    }
    const count = failCount(ws, node, resource, { effective: true }, xml);
    unexpired = count.count;
    const end = count.lastFailure + timeout + 1;
    if (unexpired > 0 && end > ws.nowSeconds) ws.updateRecheck(end);
    // The count goes when its node stops, but the failure still keeps the connection down.
    if (
      ws.corrects.reconnectRecheck &&
      resource.remoteReconnectMs > 0 &&
      isLastFailure &&
      unexpired === 0
    )
      ws.updateRecheck(lastRun + timeout + 1);
  }
  if (expired) {
    if (failCount(ws, node, resource, { effective: false }, xml).count > 0) {
      if (unexpired === 0) clears = true;
      else expired = false;
    } else if (isLastFailure && resource.remoteReconnectMs > 0) {
      clears = true;
    }
  }
  if (!expired && isLastFailure && parametersChanged(ws, op)) clears = true;
  if (clears) {
    const clear = clearFailCount(ws, resource, node);
    if (ws.config.fencingEnabled && resource.remoteReconnectMs > 0) {
      const remote = ws.findNode(resource.id);
      if (remote !== null) {
        // Only fencing that is due for another reason is waited for.
        const fence = fencingAction(ws, remote, null, true, null, false);
        linkActions(fence, clear, O.firstImpliesThen);
      }
    }
  }
  if (expired && op.probe && DEFINITE.includes(op.rc)) expired = false;
  return expired;
}

/** What is still under way is no failure, and a failed handover is forgotten when the node answers that member. */
function mayExpire(ws: WorkingSet, op: HistoryOp): boolean {
  if (op.resource.failureTimeoutMs <= 0) return false;
  if (!ws.corrects.failureExpiry) return true;
  // Nothing recovers it there, and nothing else may tell that it is still promoted.
  if (op.node.maintenance && isLastOperation(op.xml) && isDemotionUnproven(ws, op.xml))
    return false;
  return op.status !== Status.pending && !isFailedHandover(ws, op);
}

/** The original dates a failure by its operation's begin, so one that took long is expired when it is recorded. */
function dateOf(ws: WorkingSet, { xml, intervalMs, rc, expected }: HistoryOp): number {
  const began = Number.parseInt(xml.get("last-rc-change") ?? "", 10);
  if (!ws.corrects.failureExpiry || intervalMs > 0 || rc === expected) return began;
  return began + Math.floor((Number(xml.get("exec-time")) || 0) / 1000);
}

const CHANGES = new Set(["start", "promote", "demote", "migrate_to", "migrate_from"]);

/** It has failed, and its recovery is still to follow. The original forgets it, and with it where the service may run or be promoted. */
function awaitsRecovery(ws: WorkingSet, op: HistoryOp): boolean {
  if (!CHANGES.has(op.task) || !isOpenFailure(ws, op)) return false;
  return isLastOperation(op.xml) || (op.task === "migrate_to" && mayHaveArrived(ws, op));
}

export function isUnfinishedStop(ws: WorkingSet, op: HistoryOp): boolean {
  return op.task === "stop" && isOpenFailure(ws, op) && isLastOperation(op.xml);
}

/** A service's failure that the cluster is free to act on. */
function isOpenFailure(ws: WorkingSet, { resource, node, rc, expected }: HistoryOp): boolean {
  if (!ws.corrects.failureExpiry || rc === expected || resource.isConnection) return false;
  return resource.managed && node.online && !node.maintenance;
}

/** A monitor of a connection that reports no change must not be forgotten before fencing. */
function timeoutIsIgnored(ws: WorkingSet, op: HistoryOp): boolean {
  const { resource } = op;
  if (resource.remoteReconnectMs === 0 || !ws.config.fencingEnabled) return false;
  if (op.intervalMs === 0 || op.task !== "monitor") return false;
  const remote = ws.findNode(resource.id);
  return remote !== null && remote.reach !== "fenced";
}

function parametersChanged(ws: WorkingSet, op: HistoryOp): boolean {
  if (op.task !== "start" && op.task !== "monitor") return false;
  if (needsRemoteName(ws, op.resource)) {
    const { xml, resource, node } = op;
    ws.deferredChecks.unshift({ kind: "last-failure", xml, resource, node });
    return false;
  }
  const verdict = compareOpDigest(ws, op.resource, op.node, op.xml);
  return verdict === "mismatch" || verdict === "restart";
}
