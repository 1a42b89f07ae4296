/**
 * A remote node's connection migrated to a member that could not reach the node. The original fences
 * it. But it may be well, so muster first lets another member connect.
 */
import { INFINITY_SCORE } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { configuredOp } from "../model/configured-ops.ts";
import { OnFail, Role } from "../model/constants.ts";
import { actionMeta } from "../model/operation-meta.ts";
import { resourceLocation } from "../model/score-tables.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { opsOf } from "./history-index.ts";
import type { HistoryOp } from "./history-op.ts";
import { banForFailure, Status } from "./results.ts";

/** An `on-fail` or a reconnect interval is the administrator's own rule. */
export function isFailedHandover(ws: WorkingSet, op: HistoryOp, xml: Element = op.xml): boolean {
  const { resource, node } = op;
  if (!ws.corrects.connectionHandover || !resource.connectionOf?.isBareRemote) return false;
  if (!isArrival(xml) || !hasTimedOut(xml) || resource.remoteReconnectMs > 0) return false;
  const configured = configuredOp(resource, "migrate_from", 0, true);
  return !actionMeta(ws, resource, node, "migrate_from", 0, configured).has("on-fail");
}

function isArrival(xml: Element): boolean {
  return xml.get("operation") === "migrate_from";
}

function hasTimedOut(xml: Element): boolean {
  return xml.get("op-status") === String(Status.timeout);
}

/** Read on the target, which forgets the failure when the node answers it. */
export function barTarget(ws: WorkingSet, op: HistoryOp): void {
  const { resource, node, xml } = op;
  resourceLocation(ws, resource, node, -INFINITY_SCORE, banForFailure(op, OnFail.ban));
  resource.currentRole = Role.stopped;
  // Nothing is open there, but without a stop the tools would show the connection as failed.
  if (node.online && xml.id.endsWith("_last_0")) resource.dangling.unshift(node);
}

/** Read on the source, with its migrate_to. True when the connection is to be made anew. */
export function reclaim(ws: WorkingSet, op: HistoryOp): boolean {
  const { resource, xml } = op;
  const arrivals = opsOf(ws, xml.get("migrate_target") ?? "", resource.id).filter(isArrival);
  if (arrivals.length === 0 || !arrivals.every((each) => isFailedHandover(ws, op, each)))
    return false;
  resource.currentRole = Role.started;
  resource.unclaimed = true;
  resource.allowMigrate = false;
  return true;
}
