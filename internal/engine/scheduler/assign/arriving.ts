import { Role, Variant } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { roleOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { singleNode } from "./compatible.ts";
import { availableIn } from "./nodes.ts";

/**
 * The target of a live migration that has not ended, if the resource may run there. Assigned to any
 * other node it would be restarted, as it is by the original.
 */
export function arrivingAt(ws: WorkingSet, resource: Resource): Node | null {
  if (!ws.corrects.finishMigration || !resource.allowMigrate || resource.failed) return null;
  if (resource.isConnection || resource.top().variant === Variant.clone) return null;
  const target = resource.partialTarget ?? justArrivedAt(resource);
  return target !== null && availableIn(resource.allowed, target) ? target : null;
}

/** The source still has something to stop: the resource, or the connection to its guest. */
function justArrivedAt(resource: Resource): Node | null {
  if (resource.activeOn.length !== 1) return null;
  const here = resource.activeOn[0]!;
  const parts = [resource, ...resource.launched.filter((each) => each.isConnection)];
  const left = parts.flatMap(({ dangling, activeOn }) => [...dangling, ...activeOn]);
  return left.some((node) => node !== here && node.online) ? here : null;
}

/**
 * A node that is empty and known to be down stays offline while its connection is tried. The original
 * plans with it at each try, which stops, demotes and delays services on healthy nodes.
 * One that the cluster has only let go, as without quorum, is expected back: its services wait for it.
 */
export function isAbsent(ws: WorkingSet, node: Node): boolean {
  const { connection, reach, knownDown } = node;
  if (!ws.corrects.absentRemoteNodes || connection === null) return false;
  // Without fencing, the history of a node that is not connected goes unread.
  if (!node.historyUnpacked || node.unclean || node.active.length > 0) return false;
  if (node.online && !connection.startPending) return false;
  return knownDown && !node.isBundle && (reach === "fenced" || (reach === "left" && !node.isGuest));
}

/**
 * Nothing moves to a remote node that has yet to be connected, nor migrates to such a guest. The move
 * would wait, but what is ordered after it would be stopped. The connection's start brings a new decision.
 */
export function waitingAt(ws: WorkingSet, resource: Resource, chosen: Node | null): Node | null {
  if (!ws.corrects.moveOnlyToConnectedNode || !chosen?.awaitsConnection) return null;
  if (!resource.allowMigrate && !chosen.isBareRemote) return null;
  if (resource.failed || resource.top().variant >= Variant.clone) return null;
  const [current, second] = resource.activeOn;
  if (current === undefined || second !== undefined || current.awaitsConnection) return null;
  return availableIn(resource.allowed, current) ? current : null;
}

/** Nor does the promoted role: the original demotes at each attempt to connect, for as long as that lasts. */
export function awaitsPromotion(ws: WorkingSet, clone: Resource, instance: Resource): boolean {
  const node = ws.corrects.moveOnlyToConnectedNode ? singleNode(instance, false) : null;
  // One that is on record as connected may have the role, forgotten by a refresh.
  if (!node?.awaitsConnection || node.reach === "connected") return false;
  if (roleOf(instance, true) > Role.stopped) return false;
  return clone.children.some((each) => roleOf(each, true) === Role.promoted);
}
