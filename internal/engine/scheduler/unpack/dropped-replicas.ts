/**
 * A replica that left the configuration may contain the promoted instance. To the original it is a few
 * orphans that have nothing to do with the bundle.
 */

import { replicaName, replicaOfContainer, stopsOrphans } from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { isMarkedRunning } from "../safety/facts.ts";

/** The promotable clone in the bundle that a container of this id was dropped from. */
export function formerClone(ws: WorkingSet, id: string): Resource | null {
  if (!ws.corrects.droppedReplicas || ws.resourcesById.get(id)?.orphan === false) return null;
  const inside = ws.resourcesById.get(replicaOfContainer(id)?.bundle ?? "")?.bundleData?.child;
  return inside?.promotable ? inside : null;
}

export function isDroppedReplica({ connection }: Node): boolean {
  const container = connection?.launcher;
  return container?.orphan === true && replicaOfContainer(container.id) !== null;
}

/** Orphans are not probed, so such a container counts as running until a result says otherwise. */
export function isPresumedRunning(ws: WorkingSet, node: Node, history: Element): boolean {
  if (isLostReplica(ws, node, history.id)) return true;
  return isMarkedRunning(ws, history) && node.online && formerClone(ws, history.id) !== null;
}

/**
 * A new driver may not know what runs on a remote node, and then only the list of what ran there tells. That list
 * outlasts a stop, so the stop must stay on record. Where none is made, nothing would ever refute it.
 */
export function isLostReplica(ws: WorkingSet, node: Node, id: string): boolean {
  if (!node.isRemote || !node.online || node.maintenance) return false;
  if (!node.doubts.ids("history-lost").has(id)) return false;
  const view = { cib: ws.cib, nowMs: ws.options.nowMs };
  return formerClone(ws, id) !== null && stopsOrphans(view, node.name);
}

/** Empty histories for those of them that have none among the `recorded`. */
export function historiesOfLostReplicas(
  ws: WorkingSet,
  node: Node,
  recorded: Element[],
): Element[] {
  return [...node.doubts.ids("history-lost")]
    .filter((id) => isLostReplica(ws, node, id) && !recorded.some((each) => each.id === id))
    .map((id) => {
      const type = replicaOfContainer(id)!.agent;
      return new Element("lrm_resource", { id, class: "ocf", provider: "heartbeat", type });
    });
}

/** It is, unless the history of its service in that replica says otherwise. */
export function mayBePromoted(ws: WorkingSet, container: Resource, clone: Resource): boolean {
  if (container.activeOn.length === 0) return false;
  const { bundle, index } = replicaOfContainer(container.id)!;
  const service = clone.children[0]!.configId;
  return ws.findNode(replicaName(bundle, index))?.unpromotedOrphans.has(service) !== true;
}
