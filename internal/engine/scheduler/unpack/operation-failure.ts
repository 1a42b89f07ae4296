/** What a failed operation means for its resource. */

import { INFINITY_SCORE, Ocf } from "../../../foundations/base/mod.ts";
import { configuredOp } from "../model/configured-ops.ts";
import { OnFail, Role, Variant } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import {
  actionMeta,
  leadsToRecovery,
  onFailOf,
  roleAfterFailure,
} from "../model/operation-meta.ts";
import type { Resource } from "../model/resource.ts";
import { resourceLocation } from "../model/score-tables.ts";
import type { WorkingSet } from "../model/working-set.ts";
import {
  isDemotionUnproven,
  recordedOnFail,
  roleDoubtAfter,
  wasUnstartable,
} from "../safety/facts.ts";
import { isRefusedBareStop } from "./bare-stop.ts";
import { type HistoryOp, type HistoryState, opName } from "./history-op.ts";
import { failedMigrateFrom, failedMigrateTo, isLeftAfterMigration } from "./migration-history.ts";
import { setActive, updateState } from "./operation-state.ts";
import { banForFailure, banForResult, inWords, Status } from "./results.ts";

/** Nothing was done, so the resource is as it was; nothing more is tried until a cleanup. */
export function blockUnstartable(
  ws: WorkingSet,
  op: HistoryOp,
  top: Resource,
  state: HistoryState,
): void {
  const { resource } = op;
  state.lastFailure = op.xml;
  if (state.onFail !== OnFail.fence) state.onFail = OnFail.block;
  recordFailed(ws, op);
  resourceLocation(ws, top, op.node, -INFINITY_SCORE, banForFailure(op, OnFail.block));
  if (op.task === "demote") resource.currentRole = Role.promoted;
  if (resource.currentRole > Role.stopped) return;
  if (op.probe || op.task === "start") resource.currentRole = Role.stopped;
  else setActive(resource);
}

/** Failure handling configured for a historical operation, and the role after it. */
export function handlingOf(ws: WorkingSet, op: HistoryOp): { onFail: OnFail; role: Role } {
  const { resource, task, intervalMs, node } = op;
  const xml = configuredOp(resource, task, intervalMs, true);
  const meta = actionMeta(ws, resource, node, task, intervalMs, xml);
  const recorded = recordedOnFail(ws, op);
  const asked = onFailOf(ws, resource, task, intervalMs, recorded || meta.get("on-fail"));
  const isLeft =
    asked === OnFail.fence
      ? isRefusedBareStop(ws, op)
      : asked === OnFail.restart && isLeftAfterMigration(ws, op);
  const onFail = isLeft ? OnFail.block : asked;
  return { onFail, role: roleAfterFailure(resource, task, onFail) };
}

export function isRecovered(ws: WorkingSet, op: HistoryOp): boolean {
  return leadsToRecovery(handlingOf(ws, op).onFail) && !wasUnstartable(ws, op);
}

export function processFailure(
  ws: WorkingSet,
  op: HistoryOp,
  top: Resource,
  state: HistoryState,
): void {
  const resource = op.resource;
  const { onFail, role } = handlingOf(ws, op);
  const ban = (node: Node | null) => {
    const reason = banForResult(op, node === null);
    resourceLocation(ws, top, node, -INFINITY_SCORE, reason);
  };
  if (op.status === Status.notInstalled) {
    if (onFail === OnFail.ignore) state.onFail = OnFail.ban;
    ban(op.node);
    processError(ws, op, onFail, role, state);
    return;
  }
  if (op.status === Status.notConnected) {
    const connection = op.node.connection;
    if (op.node.isRemote && connection?.managed) {
      connection.failed = true;
      connection.stopIfFailed = true;
    }
  } else if (op.status === Status.noFenceDevice || op.status === Status.noSecrets) {
    op.status = Status.errorHard;
  }
  if (onFail === OnFail.ignore || (onFail === OnFail.restartContainer && op.task === "stop")) {
    updateState(ws, op, op.expected, state);
    resource.failureIgnored = true;
    recordFailed(ws, op);
    if (onFail === OnFail.restartContainer && state.onFail <= OnFail.restart) {
      state.onFail = onFail;
    }
    return;
  }
  processError(ws, op, onFail, role, state);
  if (op.status === Status.errorHard) ban(op.node);
  else if (op.status === Status.errorFatal) {
    ban(null);
    const why = ["Not configured", op.xml.get("exit-reason")].filter(Boolean).join(": ");
    const text = `Preventing ${top.id} from restarting anywhere because of fatal failure (${why}) | ${op.xml.id}`;
    ws.messages.push({ level: "log-error", origin: "unpack_rsc_op", text });
  }
}

function processError(
  ws: WorkingSet,
  op: HistoryOp,
  onFail: OnFail,
  failRole: Role,
  state: HistoryState,
): void {
  const resource = op.resource;
  state.lastFailure = op.xml;
  // Where resources must be allowed on each node, the agent need not be on the others.
  if (ws.config.symmetric || op.rc !== Ocf.notInstalled) recordFailed(ws, op);
  if (state.onFail < onFail) state.onFail = onFail;
  switch (op.task) {
    case "stop":
      resourceLocation(ws, resource, op.node, -INFINITY_SCORE, banForResult(op, false));
      // No stop will come before the next promotion. The original promotes another instance beside it.
      if (onFail === OnFail.block && isDemotionUnproven(ws, op.xml) && resource.top().promotable)
        resource.currentRole = Role.promoted;
      break;
    case "migrate_to":
      failedMigrateTo(ws, op);
      break;
    case "migrate_from":
      failedMigrateFrom(ws, op);
      break;
    case "promote":
      resource.currentRole = Role.promoted;
      break;
    case "demote":
      if (onFail === OnFail.block) {
        resource.currentRole = Role.promoted;
        resource.nextRole = Role.stopped;
      } else {
        resource.currentRole = op.rc === Ocf.notRunning ? Role.stopped : Role.unpromoted;
      }
      break;
    default:
      break;
  }
  resource.roleDoubt = roleDoubtAfter(ws, op, onFail);
  if (op.probe && op.rc === Ocf.notInstalled) resource.currentRole = Role.stopped;
  else if (resource.currentRole < Role.started) setActive(resource);
  if (failRole !== Role.started && resource.nextRole < failRole) resource.nextRole = failRole;
  if (failRole === Role.stopped) banWholeTable(ws, op, onFail);
}

function banWholeTable(ws: WorkingSet, op: HistoryOp, onFail: OnFail): void {
  let target = op.resource;
  if (target.parent !== null) {
    const top = target.top();
    if (top.variant === Variant.clone && !top.unique) target = top;
  }
  target.allowed.clear();
  for (const node of ws.nodes) {
    target.allowed.insert(node, -INFINITY_SCORE, node.discovery);
    ws.recordReplaced(target, node, -INFINITY_SCORE, banForFailure(op, onFail));
  }
}

export function recordFailed(ws: WorkingSet, op: HistoryOp): void {
  // What failed on a node that is gone is gone with it.
  if (!op.node.online) return;
  const node = op.node.name;
  const name = `${node} ${opName(op.xml)}`;
  if (ws.failedNames.has(name)) return;
  ws.failedNames.add(name);
  ws.failedOps.push({ xml: op.xml, node, resource: op.resource.id, failed: inWords(op) });
}
