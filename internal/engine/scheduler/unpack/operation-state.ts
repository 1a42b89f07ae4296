/** The role that an operation leaves, when it has ended as hoped or is under way. */

import { Ocf } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { action } from "../actions/actions.ts";
import { OnFail, Role } from "../model/constants.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { addDoubt, stepDownUnderWay } from "../safety/facts.ts";
import { reclaim } from "./failed-handover.ts";
import { type HistoryOp, type HistoryState, opName, wholeNumber } from "./history-op.ts";
import { migratedTo } from "./migration-history.ts";
import { Status } from "./results.ts";

export function setActive(resource: Resource): void {
  resource.currentRole = resource.top().promotable ? Role.unpromoted : Role.started;
}

/**
 * A former DC has asked for a stop or demotion. The original goes by the result before it, and builds on that.
 * That result may also be older than a start or promotion behind which it waits.
 */
export function noteStepDown(ws: WorkingSet, op: HistoryOp): void {
  const { resource, node, status, task } = op;
  const step = stepDownUnderWay(ws, op);
  if (step === "demote" && resource.top().promotable) {
    resource.demotePending = true;
    resource.currentRole = Role.promoted;
  }
  if (step !== "stop") return;
  resource.stoppingOn = node;
  if (status === Status.done && task !== "migrate_to" && resource.currentRole < Role.started)
    setActive(resource);
  if (status !== Status.pending) return;
  // It has taken the entry of the demotion or start. Only a monitor's may be left, or none.
  if (resource.currentRole === Role.promoted && !resource.failed) setActive(resource);
  addDoubt(ws, node, resource.probedId, "result-missing");
}

export function processPending(ws: WorkingSet, op: HistoryOp, state: HistoryState): void {
  const resource = op.resource;
  if (state.lastFailure !== null && hasFailedSince(op, state.lastFailure)) return;
  if (op.task === "start") {
    resource.startPending = true;
    setActive(resource);
  } else if (op.task === "promote") {
    resource.promotePending = true;
    resource.currentRole = Role.promoted;
  } else if (op.task === "migrate_to" && op.node.unclean) {
    const target = ws.findNode(op.xml.get("migrate_target") ?? "");
    if (target !== null) action(ws, resource, "stop", target, false);
    addDoubt(ws, op.node, resource.id, "migration-cut");
  }
  // It has taken the entry of the start, and the resource may have no monitor to tell of that.
  if (
    ws.corrects.operationsUnderWay &&
    op.task === "migrate_to" &&
    resource.currentRole < Role.started
  )
    setActive(resource);
  if (resource.pendingTask === null && !op.probe) {
    resource.pendingTask = op.task;
    resource.pendingNode = op.node;
  }
}

/** Whether a failure is that of a recurring operation which its own entry shows as pending. */
function hasFailedSince(op: HistoryOp, failure: Element): boolean {
  const interval = failure.get("interval");
  if (failure.get("operation") !== op.task || interval === null) return false;
  const changed = wholeNumber(failure.get("last-rc-change") ?? "0");
  const began = wholeNumber(op.xml.get("last-rc-change") ?? "0");
  return Number.parseInt(interval, 10) === op.intervalMs && changed >= began;
}

/** Updates the role as a result `rc` of the operation implies. */
export function updateState(ws: WorkingSet, op: HistoryOp, rc: number, state: HistoryState): void {
  const resource = op.resource;
  let clear = false;
  if (rc === Ocf.notInstalled || op.masked) {
    resource.currentRole = Role.stopped;
  } else if (rc === Ocf.notRunning) {
    clear = true;
  } else {
    switch (op.task) {
      case "monitor":
        clear = state.lastFailure !== null && opName(state.lastFailure) === opName(op.xml);
        if (resource.currentRole < Role.started) setActive(resource);
        break;
      case "start":
        resource.currentRole = Role.started;
        clear = true;
        break;
      case "stop":
        resource.currentRole = Role.stopped;
        clear = true;
        break;
      case "promote":
        resource.currentRole = Role.promoted;
        clear = true;
        break;
      case "demote":
        clear = state.onFail === OnFail.demote;
        resource.currentRole = Role.unpromoted;
        break;
      case "migrate_from":
        resource.currentRole = Role.started;
        clear = true;
        break;
      case "migrate_to":
        if (!reclaim(ws, op)) migratedTo(ws, op);
        break;
      default:
        if (resource.currentRole < Role.started) setActive(resource);
    }
  }
  if (clear) clearPastFailure(resource, state);
}

export function clearPastFailure(resource: Resource, state: HistoryState): void {
  switch (state.onFail) {
    case OnFail.stop:
    case OnFail.ban:
    case OnFail.standby:
    case OnFail.fence:
      break;
    case OnFail.resetRemote:
      if (resource.remoteReconnectMs === 0) {
        state.onFail = OnFail.ignore;
        resource.nextRole = Role.unknown;
      }
      break;
    default:
      state.onFail = OnFail.ignore;
      resource.nextRole = Role.unknown;
  }
}
