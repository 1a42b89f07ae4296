/**
 * A remote node's connection is to move or restart, but cannot stop, as when a service there is blocked.
 * The original stops the node's other services, for want of the connection's next start.
 */
import { remoteState } from "./remote-state.ts";
import type { Resource } from "./resource.ts";
import type { WorkingSet } from "./working-set.ts";

/** The working connections that a finished decision cannot stop, and would start again. */
export function heldConnections(ws: WorkingSet): Resource[] {
  if (!ws.options.forController) return [];
  return ws.nodes
    .filter((node) => node.isBareRemote && node.connection !== null)
    .filter((node) => remoteState(node) === "alive" && isHeld(node.connection!))
    .map((node) => node.connection!);
}

/** Has the next decision take them for unmanaged. */
export function leaveHeldAlone(ws: WorkingSet): void {
  for (const id of ws.concessions.held) ws.resourcesById.get(id)!.managed = false;
}

function isHeld({ actions, failed }: Resource): boolean {
  const isBlocked = (wanted: string): boolean =>
    actions.some(({ task, optional, runnable }) => task === wanted && !optional && !runnable);
  return !failed && isBlocked("stop") && isBlocked("start");
}
