import { Role, Variant } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { locationNodes, roleOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { sortedNodes } from "./nodes.ts";

/** Instances of a clone, containers of a bundle. */
export function instancesOf(collective: Resource): Resource[] {
  if (collective.variant === Variant.bundle)
    return collective.bundleData!.replicas.map((r) => r.container);
  return collective.children;
}

export function perNodeMax(collective: Resource): number {
  if (collective.variant === Variant.bundle) return collective.bundleData!.replicasPerHost;
  return collective.clone!.nodeMax;
}

/** The resource or anything below it is blocked. */
export function isBlockedRecursive(resource: Resource): boolean {
  return resource.blocked || resource.children.some(isBlockedRecursive);
}

/** The one node a resource and its parts are on; null for none or several. */
export function singleNode(resource: Resource, current: boolean): Node | null {
  if (resource.variant === Variant.primitive) {
    if (!current) return resource.assignedTo;
    return resource.activeOn.length === 1 ? resource.activeOn[0]! : null;
  }
  const nodes = locationNodes(resource, current ? "current" : "assigned");
  return nodes.length === 1 ? nodes[0]! : null;
}

/**
 * The instance of `collective` that goes with `match`: on its node, or on its best allowed one.
 * `byHost`: what runs in a container is where the container is. `isAt` may accept other nodes too.
 */
export function findCompatible(
  ws: WorkingSet,
  match: Resource,
  collective: Resource,
  role: Role,
  current: boolean,
  byHost = false,
  isAt = (instance: Resource, node: Node): boolean => singleNode(instance, current) === node,
): Resource | null {
  const instances = instancesOf(collective);
  const on = (node: Node) =>
    instances.find(
      (instance) =>
        (role === Role.unknown || role === roleOf(instance, current)) &&
        isAt(instance, node) &&
        !isBlockedRecursive(instance),
    ) ?? null;
  const hostOf = (node: Node | null) =>
    byHost && node?.isBundle ? node.connection!.launcher!.assignedTo : node;
  const node = hostOf(singleNode(match, current));
  if (node !== null) return on(node);
  for (const candidate of sortedNodes(ws, match.allowed, null)) {
    const host = hostOf(candidate);
    const found = host === null ? null : on(host);
    if (found !== null) return found;
  }
  return null;
}
