import { INFINITY_SCORE, Ocf } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { canFence } from "../actions/fence-node.ts";
import { OnFail, Role } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { resourceLocation } from "../model/score-tables.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { followsRecovery, wasUnstartable } from "../safety/facts.ts";
import { checkExpiry, isUnfinishedStop } from "./expiry.ts";
import { barTarget, isFailedHandover } from "./failed-handover.ts";
import { type HistoryOp, type HistoryState, readOp, wholeNumber } from "./history-op.ts";
import {
  blockUnstartable,
  handlingOf,
  isRecovered,
  processFailure,
  recordFailed,
} from "./operation-failure.ts";
import {
  clearPastFailure,
  noteStepDown,
  processPending,
  setActive,
  updateState,
} from "./operation-state.ts";
import { banForMaskedProbe, Status } from "./results.ts";

/** Lets one operation of the history change what is known of the resource. */
export function applyOperation(
  ws: WorkingSet,
  resource: Resource,
  node: Node,
  xml: Element,
  state: HistoryState,
): void {
  const op = readOp(ws, resource, node, xml);
  if (op === null) return;
  const top = resource.unique ? resource : resource.top();
  const expired =
    op.status !== Status.notInstalled && checkExpiry(ws, op, () => isRecovered(ws, op));
  const asHoped = op.rc === op.expected;
  remap(ws, op, state, expired);
  if (expired && isUnfinishedStop(ws, op)) return settleStop(ws, op, state);
  if (expired && skipExpired(ws, op, op.masked && !asHoped)) return;
  if (op.masked) {
    updateState(ws, op, op.expected, state);
    recordFailed(ws, op);
    resourceLocation(ws, top, node, -INFINITY_SCORE, banForMaskedProbe(op));
    return;
  }
  if (ws.corrects.migrationAge && replacesRecovery(op, state)) clearPastFailure(resource, state);
  if (followsRecovery(ws, op, state.lastFailure)) clearPastFailure(resource, state);
  if (op.status === Status.pending) processPending(ws, op, state);
  else if (op.status === Status.done) updateState(ws, op, op.rc, state);
  noteStepDown(ws, op);
  if (op.status === Status.pending || op.status === Status.done) return;
  if (wasUnstartable(ws, op)) return blockUnstartable(ws, op, top, state);
  if (!isFailedHandover(ws, op)) return processFailure(ws, op, top, state);
  recordFailed(ws, op);
  barTarget(ws, op);
}

/** In muster's history a migration takes the entry of the start that made up for an earlier failure. */
function replacesRecovery(
  { task, status, xml }: HistoryOp,
  { lastFailure }: HistoryState,
): boolean {
  if (task !== "migrate_to" || status > Status.done || lastFailure === null) return false;
  if (!xml.id.endsWith("_last_0")) return false;
  // A monitor may have failed after the migration was decided.
  const when = (op: Element): number => wholeNumber(op.get("last-rc-change"));
  return lastFailure.get("interval") === "0" || when(lastFailure) < when(xml);
}

/** The original goes by what is recorded before an expired stop, and can take the service for running and monitored. */
function settleStop(ws: WorkingSet, op: HistoryOp, state: HistoryState): void {
  if (handlingOf(ws, op).onFail === OnFail.ignore) return updateState(ws, op, op.expected, state);
  // A probe would not do: it may be left out, or run with other parameters.
  setActive(op.resource);
  if (state.onFail < OnFail.restart) state.onFail = OnFail.restart;
}

function skipExpired(ws: WorkingSet, op: HistoryOp, masked: boolean): boolean {
  const resource = op.resource;
  if (masked) {
    if (resource.currentRole <= Role.stopped) resource.currentRole = Role.unknown;
    return true;
  }
  if (op.rc === op.expected) return false;
  // It never came up. The entry of a former connection's monitor would pass for its own.
  const connects = resource.isConnection && (op.task === "start" || op.task === "migrate_from");
  if (ws.corrects.failureExpiry && connects) resource.currentRole = Role.unknown;
  if (op.intervalMs === 0) return true;
  if (op.node.online && !op.node.unclean) {
    // A later comparison of digests schedules it again.
    ws.expiredRecurring.add(op.xml);
    return true;
  }
  return false;
}

function remap(ws: WorkingSet, op: HistoryOp, state: HistoryState, expired: boolean): void {
  const resource = op.resource;
  if (op.rc === Ocf.degraded || op.rc === Ocf.degradedPromoted) {
    op.rc = op.rc === Ocf.degraded ? Ocf.ok : Ocf.promoted;
    // As good as healthy to the cluster, but somebody should look at it.
    if (!expired && (op.node.online || !op.node.shutdown)) recordFailed(ws, op);
  }
  if (op.masked) {
    op.status = Status.done;
    op.rc = Ocf.notRunning;
  }
  if (op.status !== Status.done && op.status !== Status.error) return;
  if (op.expected < 0) {
    const text = `Expected result not found for ${op.xml.get("operation_key")} on ${op.node.name} (corrupt or obsolete CIB?)`;
    ws.problem("warning", text);
  }
  op.status = op.rc === op.expected ? Status.done : Status.error;
  switch (op.rc) {
    case Ocf.ok:
      if (op.probe && op.expected === Ocf.notRunning) op.status = Status.done;
      break;
    case Ocf.notRunning:
      if (op.probe || op.expected === op.rc || !resource.managed) {
        op.status = Status.done;
        resource.currentRole = Role.stopped;
        state.onFail = OnFail.ignore;
        resource.nextRole = Role.unknown;
      }
      break;
    case Ocf.promoted:
      if (op.probe && op.rc !== op.expected) op.status = Status.done;
      if (!expired || op.rc === op.expected) resource.currentRole = Role.promoted;
      break;
    case Ocf.failedPromoted:
      if (!expired) resource.currentRole = Role.promoted;
      op.status = Status.error;
      break;
    case Ocf.notConfigured:
      op.status = Status.errorFatal;
      break;
    case Ocf.unimplemented:
      if (op.intervalMs > 0) op.status = Status.notSupported;
      else hardError(ws, op, expired);
      break;
    case Ocf.notInstalled:
    case Ocf.invalidParam:
    case Ocf.insufficientPrivileges:
      hardError(ws, op, expired);
      break;
    default:
      if (op.status === Status.done && op.rc > Ocf.ok) op.status = Status.error;
  }
}

function hardError(ws: WorkingSet, op: HistoryOp, expired: boolean): void {
  if (!expired && op.task === "stop" && !canFence(ws, op.node)) {
    // Neither stopping nor fencing works: nothing more is to be tried.
    op.resource.managed = false;
    op.resource.blocked = true;
  }
  op.status = Status.errorHard;
}
