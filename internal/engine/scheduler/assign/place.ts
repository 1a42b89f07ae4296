/** Records the node that was chosen for a resource, and takes it back. */
import { hashOrder } from "../../../foundations/base/mod.ts";
import { A, Role } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { consume, release } from "./utilization.ts";

/** Assigns to a node (null: to none), or refuses one that cannot run it. True when it changed. */
export function place(
  ws: WorkingSet,
  resource: Resource,
  wanted: Node | null,
  force: boolean,
  final: boolean,
): boolean {
  if (resource.children.length > 0) {
    let changed = false;
    for (const child of resource.children) {
      if (place(ws, child, wanted, force, final)) changed = true;
    }
    return changed;
  }
  let node = wanted;
  // Without choice (it is active there) the score is the node's own, whatever the table says.
  const score =
    node === null || force ? (node?.score ?? 0) : resource.allowed.score(node, node.score);
  if (!force && node !== null) {
    if (score < 0 || (!node.available && !isExempt(ws, node))) {
      if (final) resource.nextRole = Role.stopped;
      node = null;
    }
  }
  const changed = resource.assignedTo !== node;
  unassign(resource);
  resource.unassigned = false;
  if (node === null) {
    if (final) stopFor(ws, resource);
    return changed;
  }
  resource.assignedTo = node;
  resource.assignedScore = score;

  node.assignedCount += 1;
  consume(node, resource);
  if (ws.options.showUtilization === true) {
    const needs = resource.utilization;
    const pairs = hashOrder(needs.keys()).map((name) => ` ${name}=${needs.get(name)}`);
    ws.scoreLines.push(
      `pcmk__assign_resource: ${resource.id} utilization on ${node.name}:${pairs.join("")}`,
    );
  }
  return changed;
}

/**
 * A guest that is down may be about to start. The original also ignores its standby and maintenance for what can run
 * nowhere else. A replica's standby stays ignored: `pcs node standby --all` sets it, and few take it back by name.
 */
function isExempt(ws: WorkingSet, node: Node): boolean {
  if (!node.isGuest || !ws.corrects.guestStandby) return node.isGuest;
  return !node.maintenance && !(node.isBundle ? node.standbyOnFail : node.standby);
}

/** Without a node: actions that exist already follow. */
function stopFor(ws: WorkingSet, resource: Resource): void {
  resource.nextRole = Role.stopped;
  // The demotion waits for the end of the role's monitor. The original blocks that too, and stands still.
  const demotes = ws.corrects.cancelBeforeDemotion && resource.currentRole === Role.promoted;
  for (const action of resource.actions) {
    if (demotes && action.task === "cancel") continue;
    if (action.task === "stop") action.flags &= ~A.optional;
    else if (action.task === "start") action.flags &= ~A.runnable;
    else if ((action.meta.get("interval") ?? "0") !== "0") {
      if (action.meta.get("op_target_rc") !== "7") action.flags &= ~A.runnable;
    }
  }
}

/** Takes back an assignment, also that to no node. */
export function unassign(resource: Resource): void {
  resource.unassigned = true;
  if (resource.children.length > 0) {
    for (const child of resource.children) unassign(child);
    return;
  }

  const old = resource.assignedTo;
  if (old === null) return;
  resource.assignedTo = null;

  old.assignedCount -= 1;
  release(old, resource);
}
