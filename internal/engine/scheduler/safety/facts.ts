/**
 * Reads the marks that muster's nodes leave in the status section (internal/engine.md lists them) into
 * facts: how far a node can be reached, and what may still be running or promoted there. The rest of the
 * scheduler asks these facts. Under Pacemaker's rules the marks are ignored, and there are no doubts.
 */

import { Ocf } from "../../../foundations/base/mod.ts";
import {
  activeBeforeHistoryLoss,
  isEmptied,
  isLastOperation,
  isUndemoted,
  isUnprobed,
  lastOperation,
  MAY_RUN,
  OWN_PROBE,
  RECOVERED_FROM,
  stepDownOf,
  wasPromoted,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { OnFail } from "../model/constants.ts";
import type { Doubt, DoubtReason } from "../model/doubt.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import type { HistoryOp } from "../unpack/history-op.ts";
import { Status } from "../unpack/results.ts";

/** Sets what a remote node's state, or the lack of one, says of its connection. */
export function readReach(ws: WorkingSet, node: Node, state: Element | null): void {
  const fenced = Number.parseInt(state?.get("node_fenced") ?? "0", 10) !== 0;
  const member = state?.get("in_ccm") ?? null;
  if (!ws.corrects.doubts) node.reach = fenced ? "fenced" : "untracked";
  else if (member === "true") node.reach = "connected";
  else if (fenced) node.reach = "fenced";
  else if (member === null) node.reach = "never-seen";
  else node.reach = state?.get("node_left") === "1" ? "left" : "lost";
  node.knownDown = ws.corrects.doubts && state?.get("node_gone") === "1";
}

export function addDoubt(ws: WorkingSet, node: Node, id: string, because: DoubtReason): void {
  if (ws.corrects.doubts) node.doubts.add(id, because);
}

/** Notes what ran on the node when its history was erased, unless the node has been emptied since. */
export function readLostHistory(ws: WorkingSet, node: Node, state: Element): void {
  if (node.isRemote && isEmptied(state, node.isGuest)) return;
  for (const id of activeBeforeHistoryLoss(state)) addDoubt(ws, node, id, "history-lost");
}

/** Whether a resource's history says that it may run, whatever results it has. */
export function isMarkedRunning(ws: WorkingSet, history: Element): boolean {
  return ws.corrects.doubts && history.has(MAY_RUN);
}

/** Whether a probe that the node has made by itself is all that the history holds. */
export function isStray(ws: WorkingSet, history: Element): boolean {
  if (!ws.corrects.strayCopies || !isOwnProbe(lastOperation(history))) return false;
  return history.elements("lrm_rsc_op").every(isOwnProbe);
}

function isOwnProbe(op: Element | undefined): boolean {
  return op?.get("transition-key")?.endsWith(OWN_PROBE) === true;
}

/** Notes a stray copy if the newest operation is a probe that the node has made by itself. */
export function readStray(
  ws: WorkingSet,
  resource: Resource,
  node: Node,
  newest: Element | undefined,
): void {
  if (!ws.corrects.strayCopies || resource.orphan || !resource.activeOn.includes(node)) return;
  if (!isOwnProbe(newest)) return;
  ws.strays.set(resource, [...(ws.strays.get(resource) ?? []), node]);
}

/** Whether this result is a failed demotion, or a failed stop after one. */
export function isDemotionUnproven(ws: WorkingSet, result: Element | undefined): boolean {
  return ws.corrects.promotionDoubts && isUndemoted(result);
}

/** Why an instance may be promoted after this failure, although its history gives it a lower role. */
export function roleDoubtAfter(ws: WorkingSet, op: HistoryOp, onFail: OnFail): Doubt | null {
  const { resource, node, xml } = op;
  const doubt = (because: DoubtReason): Doubt => ({ resource, node, about: "promoted", because });
  const last = lastOperation(xml.parent!);
  if (!ws.corrects.promotionDoubts) return null;
  if (isUndemoted(last)) return doubt("demotion-failed");
  if (wasPromoted(last)) return doubt("stop-failed");
  // A new connection, as after a driver's death, has erased its role without anybody asking for that.
  if (node.isRemote && node.doubts.lostHistory(resource) && isUnprobed(last))
    return doubt("probe-failed");
  const isLastProbe = op.probe && onFail !== OnFail.block && isLastOperation(xml);
  return isLastProbe && op.rc !== Ocf.notInstalled ? doubt("probe-failed") : null;
}

/** The stop or demotion that a former DC has asked for and that is still under way, if any. */
export function stepDownUnderWay(
  ws: WorkingSet,
  { xml }: HistoryOp,
): "stop" | "demote" | undefined {
  return ws.corrects.operationsUnderWay ? stepDownOf(xml) : undefined;
}

/** Whether this operation has taken the entry of a start or promotion that made up for the failure. */
export function followsRecovery(
  ws: WorkingSet,
  { xml }: HistoryOp,
  failure: Element | null,
): boolean {
  if (!ws.corrects.recoveredFailure || failure === null || !xml.has(RECOVERED_FROM)) return false;
  return xml.get(RECOVERED_FROM) === failure.get("call-id");
}

/** The `on-fail` that an operation had when it ran, where the configuration cannot tell it any more. */
export function recordedOnFail(ws: WorkingSet, { resource, probe, xml }: HistoryOp): string | null {
  return ws.corrects.recordedOnFail && (resource.orphan || probe) ? xml.get("on-fail") : null;
}

/**
 * The agent's process could not even be made, and that of a stop could not either: its parameters
 * fit into no environment, or the stop found its file not executable or half written. No reboot
 * mends that.
 */
export function wasUnstartable(ws: WorkingSet, { xml, task }: HistoryOp): boolean {
  if (!ws.corrects.unstartableAgent || xml.get("op-status") !== String(Status.error)) return false;
  const errno = xml.get("errno");
  return errno === "E2BIG" || (task === "stop" && (errno === "EACCES" || errno === "ETXTBSY"));
}

/** Its engine joined without quorum and has seen none since. Read under either rules, as 0.1.0's inputs need. */
export function cameWithoutQuorum(state: Element): boolean {
  return state.get("quorum_seen") === "0";
}
