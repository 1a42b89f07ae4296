/**
 * A replica that left the configuration may hold the promoted instance. To the original it is a few
 * orphans that have nothing to do with the bundle.
 */
import { MAY_RUN, replicaOfContainer } from "../cib/mod.ts";
import type { Element } from "../xml/mod.ts";
import { O } from "./constants.ts";
import type { Node } from "./node.ts";
import { orderResourceActions } from "./orderings.ts";
import type { Resource } from "./resource.ts";
import type { WorkingSet } from "./working-set.ts";

/** The promotable clone in the bundle that a container of this id was dropped from. */
function formerClone(ws: WorkingSet, id: string): Resource | null {
  if (!ws.options.forController || ws.resourcesById.get(id)?.orphan === false) return null;
  const inside = ws.resourcesById.get(replicaOfContainer(id)?.bundle ?? "")?.bundleData?.child;
  return inside?.promotable ? inside : null;
}

/** Orphans are not probed, so such a container counts as running until a result says otherwise. */
export function isPresumedRunning(ws: WorkingSet, node: Node, history: Element): boolean {
  return history.has(MAY_RUN) && node.online && formerClone(ws, history.id) !== null;
}

export function orderDroppedReplicas(ws: WorkingSet): void {
  for (const container of ws.resources) {
    const clone = formerClone(ws, container.id);
    if (clone !== null) orderResourceActions(ws, container, "stop", clone, "promote", O.ordered);
  }
}
