/**
 * A stray copy is one that a node has found by a probe of its own (node/stray-copies.ts). The cluster
 * knows which copy it has started itself, so it plans as if only that one ran, and stops the stray.
 */
import { action, taskActions } from "../actions/actions.ts";
import { setReason } from "../model/action.ts";
import { O } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { linkActions } from "../orderings/links.ts";
import { noteCopiesOfSplit } from "./serving-copy.ts";

/** Takes the stray copies out of the nodes on which their resources count as active. */
export function setStraysAside(ws: WorkingSet): void {
  if (ws.config.stateless && !ws.config.fencingEnabled && ws.corrects.servingCopyGoesOn)
    noteCopiesOfSplit(ws);
  for (const [resource, nodes] of ws.strays) {
    if (!isStoppedAlone(resource, nodes)) ws.strays.delete(resource);
    else for (const node of nodes) removeActiveNode(resource, node);
  }
}

/** Comes after the order constraints, so that these stops restart no dependent resource. */
export function stopStrays(ws: WorkingSet): void {
  for (const [resource, nodes] of ws.strays) {
    const starts = taskActions(resource, null, "start", false);
    for (const node of nodes) {
      const stop = action(ws, resource, "stop", node, false);
      setReason(stop, { kind: "multiply-active" }, true);
      for (const start of starts) linkActions(stop, start, O.ordered);
    }
  }
}

/** In all other cases, the resource is simply active on several nodes, and `multiple-active` decides. */
function isStoppedAlone(resource: Resource, strays: Node[]): boolean {
  const policy = resource.meta.get("multiple-active")?.toLowerCase() ?? "stop_unexpected";
  const others = resource.activeOn.filter((node) => !strays.includes(node));
  const reachable = strays.every(
    ({ online, unclean, shutdown }) => online && !unclean && !shutdown,
  );
  return policy === "stop_unexpected" && resource.managed && others.length === 1 && reachable;
}

function removeActiveNode(resource: Resource, node: Node): void {
  node.active = node.active.filter((each) => each !== resource);
  for (let at: Resource | null = resource; at !== null; at = at.parent) {
    if (at.children.some(({ activeOn }) => activeOn.includes(node))) return;
    at.activeOn = at.activeOn.filter((each) => each !== node);
  }
}
