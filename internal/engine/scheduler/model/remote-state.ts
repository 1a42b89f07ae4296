import type { Action } from "./action.ts";
import { QuorumPolicy, Role } from "./constants.ts";
import type { Node } from "./node.ts";
import { shutdownRequested } from "./node.ts";
import type { Resource } from "./resource.ts";
import { currentNode } from "./resource-state.ts";
import type { WorkingSet } from "./working-set.ts";

export type RemoteState = "alive" | "resting" | "stopped" | "failed" | "unknown";

/** What can be done on a real remote node, judged by its connection. */
export function remoteState(node: Node): RemoteState {
  const connection = node.connection!;
  const host = currentNode(connection);
  if (connection.nextRole === Role.stopped || connection.assignedTo === null) {
    if (host?.unclean) return "failed";
    if (!connection.failed) return "stopped";
    const waiting =
      connection.nextRole === Role.stopped &&
      connection.remoteReconnectMs > 0 &&
      node.reach === "fenced" &&
      !shutdownRequested(node);
    return waiting ? "unknown" : "failed";
  }
  if (host === null) return "unknown";
  if (host.unclean || !host.online || connection.unclaimed) return "resting";
  const migrating =
    connection.activeOn.length > 1 &&
    connection.partialSource !== null &&
    connection.partialTarget !== null;
  return migrating ? "resting" : "alive";
}

/**
 * A remote node that is unclean, or a node or replica whose driver is lost, while there is no quorum to fence it or connect
 * anew. The original plans work there, and what waits for that keeps the members from giving up their own services.
 */
export function isOutOfReach(ws: WorkingSet, node: Node): boolean {
  if (ws.haveQuorum || !ws.corrects.unreachableWithoutQuorum) return false;
  const { connection } = node;
  const policy = ws.config.noQuorumPolicy;
  if (connection === null || policy === QuorumPolicy.ignore) return false;
  // Its remote host may have a new driver, but the container stops only after the replica's own connection.
  if (connection.launcher !== null)
    return connection.launcher.activeOn.some((host) => host.isRemote) && isDriverLost(connection);
  if (node.unclean) return true;
  if (!(connection.needsQuorum || connection.needsFencing) || !isDriverLost(connection))
    return false;
  if (policy === QuorumPolicy.freeze)
    return !connection.unassigned && connection.assignedTo === null;
  return policy === QuorumPolicy.stop || policy === QuorumPolicy.demote;
}

/** Unless one of this side has taken over while there still was quorum. */
function isDriverLost({ activeOn, startPending }: Resource): boolean {
  if (!activeOn.some((driver) => !driver.online && driver.unclean)) return false;
  return startPending || !activeOn.some(({ online }) => online);
}

/** Its connection works, and is to be stopped. */
export function isLeaving(node: Node): boolean {
  return currentNode(node.connection!) !== null && remoteState(node) === "stopped";
}

/** Its connection is active on a member that is well. */
export function hasDriver(node: Node): boolean {
  return remoteState(node) === "alive" || isLeaving(node);
}

/**
 * A probe that goes over a working connection before that moves or restarts. In the original it comes
 * afterwards, but stops wait for the probe and the connection for them, so that nothing happens.
 */
export function isProbedFirst(ws: WorkingSet, action: Action): boolean {
  if (!ws.corrects.probeBeforeConnectionMoves || !isProbe(action)) return false;
  const { node, resource } = action;
  return node !== null && (isReachable(node) || isLastProbe(resource, node));
}

/**
 * A refresh has forgotten this service of a guest or replica, which can still be asked. Should the machine stop,
 * the original does not probe: the service then goes down with it, without a demotion or stop of its own.
 */
export function isLastProbe(service: Resource | null, node: Node): boolean {
  if (!node.isGuest || service === null || !node.doubts.lostHistory(service)) return false;
  if (!node.online || node.unclean || node.remoteReset || node.reach !== "connected") return false;
  const isWell = ({ activeOn, failed, startPending }: Resource): boolean =>
    activeOn.length === 1 && !activeOn[0]!.unclean && !failed && !startPending;
  const connection = node.connection!;
  return isWell(connection) && isWell(connection.launcher!) && hasDriver(node);
}

export function isProbe({ task, intervalMs }: Action): boolean {
  return task === "monitor" && intervalMs === 0;
}

/** A guest that moves, and whose services may outlive that. Its connection still works. */
export function mayMigrateLive(node: Node): boolean {
  if (!node.isGuest || !isReachable(node)) return false;
  const { launcher, activeOn, assignedTo } = node.connection!;
  return launcher!.allowMigrate && assignedTo !== activeOn[0];
}

/** A remote or guest node whose connection works, and is not to stay stopped. */
function isReachable(node: Node): boolean {
  if (node.connection === null || node.isBundle) return false;
  const { launcher, activeOn, failed, startPending } = node.connection;
  if (launcher !== null && (launcher.failed || node.remoteReset)) return false;
  // A lost driver counts as active until it is fenced, though another has taken over.
  const drivers = node.isGuest ? activeOn : activeOn.filter(({ online }) => online);
  return drivers.length === 1 && !failed && !startPending && remoteState(node) === "alive";
}

/** The connection of a guest or replica whose machine the cluster may not touch: someone may be working on it. */
export function hasUnmanagedMachine(resource: Resource): boolean {
  return resource.isConnection && resource.launcher?.managed === false;
}
