import { timeoutSeconds } from "../../../foundations/base/mod.ts";
import { addUnfencingDigests } from "../digests/unfencing-digests.ts";
import type { Action } from "../model/action.ts";
import { setReason } from "../model/action.ts";
import type { FencingReason } from "../model/action-reason.ts";
import { A, Needs, QuorumPolicy } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import { isOutOfReach } from "../model/remote-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { newNodeAction } from "./node-actions.ts";

/** Marks a node as needing to be fenced, once, and makes the (optional) fencing action. */
export function fenceNode(
  ws: WorkingSet,
  node: Node,
  reason: FencingReason,
  priorityDelay: boolean,
): void {
  const connection = node.connection;
  if (node.isGuest) {
    const container = connection!.launcher!;
    if (container.failed || !container.managed) return;
    // Not unclean: it may run resources again within this very transition, once recovered.
    node.remoteReset = true;
    container.failed = true;
    container.stopIfFailed = true;
    return;
  }
  if (isDanglingGuest(node)) {
    connection!.failed = true;
    connection!.stopIfFailed = true;
    return;
  }
  if (node.isRemote) {
    // Its daemon was stopped in maintenance. The original fences it when nobody can connect.
    if (ws.corrects.fenceRemoteOnce && node.maintenance && node.leftOrFenced) return;
    if (connection === null || connection.managed) node.remoteReset = true;
    node.unclean = true;
    fencingAction(ws, node, null, true, reason, false);
    return;
  }
  if (node.unclean) return;
  node.unclean = true;
  fencingAction(ws, node, null, true, reason, priorityDelay);
}

/** A guest whose container is gone from the configuration. */
export function isDanglingGuest(node: Node): boolean {
  const connection = node.connection;
  return node.isRemote && connection?.launcher === null && connection.hadContainer;
}

/** Whether the cluster is able and allowed to fence this node. */
export function canFence(ws: WorkingSet, node: Node | null): boolean {
  if (node?.isGuest) {
    if (isOutOfReach(ws, node)) return false;
    // A guest dies with its container; that needs every host to be online or fenceable.
    for (const host of node.connection!.launcher!.activeOn) {
      if ((!host.online || isOutOfReach(ws, host)) && !canFence(ws, host)) return false;
    }
    return true;
  }
  if (!ws.config.fencingEnabled || !ws.haveFencing) return false;
  if (ws.haveQuorum || ws.config.noQuorumPolicy === QuorumPolicy.ignore) return true;
  // A remote node looks online to each side of a split, and the side with quorum may be using it.
  if (ws.corrects.remoteFencingNeedsQuorum && node?.isRemote) return false;
  return node?.online === true;
}

/**
 * The fencing action of a node: one per node and operation (default: stonith-action). Made optional;
 * required once asked for without `optional` where the node can be fenced.
 */
export function fencingAction(
  ws: WorkingSet,
  node: Node,
  operation: string | null,
  optional: boolean,
  reason: FencingReason | null,
  priorityDelay: boolean,
): Action {
  const op = operation ?? ws.config.fencingAction;
  const key = `stonith-${node.name}-${op}`;
  let action = ws.singletons.get(key);
  let wanted = optional;
  if (action === undefined) {
    action = newNodeAction(ws, key, "stonith", node, true);
    action.needs = Needs.nothing;
    ws.singletons.set(key, action);
    action.meta.set("on_node", node.name);
    action.meta.set("on_node_uuid", node.id);
    action.meta.set("stonith_action", op);
    if (ws.unfencingEnabled && addUnfencingDigests(ws, node, action)) wanted = false;
  }
  const delay = ws.config.priorityFencingDelayMs;
  // Asked for while nodes are read, worked out again once the priorities of nodes are known.
  if (delay > 0 && (priorityDelay || action.meta.has("priority-fencing-delay"))) {
    action.meta.set("priority-fencing-delay", String(timeoutSeconds(delayFor(ws, node))));
  }
  if (!wanted && canFence(ws, node)) {
    action.flags &= ~A.optional;
    setReason(action, reason, false);
  } else if (reason !== null && action.reason === null) {
    action.reason = reason;
  }
  return action;
}

/**
 * In a split with no majority the side that runs more of weight gets a head start: the delay
 * (milliseconds) applies when the node to be fenced has the top priority.
 */
function delayFor(ws: WorkingSet, node: Node): number {
  // A node of our own side needs no head start, nor does one that votes for no side.
  if (node.isRemote || node.online) return 0;
  // Only where the nodes are lost to us, and we have no more than half of them.
  if (hasMajority(ws)) return 0;
  const priorities = ws.nodes.filter((each) => !each.isRemote).map(({ priority }) => priority);
  const top = Math.max(...priorities);
  if (Math.min(...priorities) === top || node.priority < top) return 0;
  return ws.config.priorityFencingDelayMs;
}

/** More than half of the members are online. */
export function hasMajority(ws: WorkingSet): boolean {
  const members = ws.nodes.filter((node) => !node.isRemote);
  return members.filter((node) => node.online).length > members.length / 2;
}

/** Whether priority-fencing-delay gives one side of a split a head start, ours or the other. */
export function prioritySettlesSplit(ws: WorkingSet, fence: Action): boolean {
  if (!fence.meta.has("priority-fencing-delay")) return false;
  const members = ws.nodes.filter((node) => !node.isRemote);
  const ours = members.filter((node) => node.online);
  const theirs = members.filter((node) => !node.online && node.unclean);
  return priorityLeadMs(ws, ours, theirs) !== 0;
}

/** By how much priority-fencing-delay puts our side ahead; negative: behind. A majority is never delayed. */
export function priorityLeadMs(ws: WorkingSet, ours: Node[], theirs: Node[]): number {
  const top = (side: Node[]): number => Math.max(...side.map((node) => node.priority));
  const lead = Math.sign(top(ours) - top(theirs));
  const behind = lead > 0 ? theirs : ours;
  const members = ws.nodes.filter((node) => !node.isRemote);
  return behind.length > members.length / 2 ? 0 : lead * ws.config.priorityFencingDelayMs;
}
