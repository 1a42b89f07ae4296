import type { Role } from "../model/constants.ts";
import { Variant } from "../model/constants.ts";
import { type Nested, runNested } from "../model/nested.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { isAbsent } from "./arriving.ts";
import { assignBundle } from "./bundle.ts";
import { assignClone } from "./clone.ts";
import { showScores } from "./nodes.ts";
import { assignPrimitive } from "./primitive.ts";
import { sortResources } from "./sort.ts";
import { resetCapacities, showCapacities } from "./utilization.ts";

/** Finds a node for every resource: connections first, then in order. */
export function assignAll(ws: WorkingSet): void {
  ws.effectsKept = !ws.haveRemoteNodes && !ws.resources.some((resource) => resource.isBundle);
  resetCapacities(ws);
  if (ws.config.placementStrategy !== "default") sortResources(ws);
  showCapacities(ws, "Original");
  if (ws.haveRemoteNodes) assignConnections(ws);
  for (const resource of ws.resources) {
    if (!resource.isConnection) runNested(assign(ws, resource, null, true));
  }
  showCapacities(ws, "Remaining");
}

/** A try to reach an absent node is no load. Counted, it would push services from member to member. */
function assignConnections(ws: WorkingSet): void {
  const { tries = [], others = [] } = Object.groupBy(
    ws.resources.filter(({ isConnection }) => isConnection),
    ({ connectionOf: node }) => (node !== null && isAbsent(ws, node) ? "tries" : "others"),
  );
  for (const each of [...others, ...tries]) runNested(assign(ws, each, each.partialTarget, true));
  for (const each of tries)
    for (const host of [each.assignedTo, each.launcher?.assignedTo])
      if (host) host.assignedCount -= 1;
}

/**
 * Assigns a resource and all below it. `final`: a failure means it is to be stopped (tentative
 * assignments of instances are not final). The node, where it is one.
 */
export function assign(
  ws: WorkingSet,
  resource: Resource,
  prefer: Node | null,
  final: boolean,
): Nested<Node | null> {
  switch (resource.variant) {
    case Variant.group:
      return assignGroup(ws, resource, prefer, final);
    case Variant.clone:
      return assignClone(ws, assign, resource, prefer, final);
    case Variant.bundle:
      return assignBundle(ws, assign, resource, prefer, final);
    default:
      return assignPrimitive(ws, assign, resource, prefer, final);
  }
}

/** Each variant is given {@link assign} for its members and for what it depends on. */
export type Assign = typeof assign;

function* assignGroup(
  ws: WorkingSet,
  group: Resource,
  prefer: Node | null,
  final: boolean,
): Nested<Node | null> {
  if (!group.unassigned) return group.assignedTo;
  if (group.assigning) return null;
  group.assigning = true;
  const first = group.children[0]!;
  group.currentRole = first.currentRole;
  showScores(ws, group, "pcmk__group_assign");
  let node: Node | null = null;
  for (const member of group.children) {
    const chosen = (yield assign(ws, member, prefer, final)) as Node | null;
    node ??= chosen;
  }
  group.nextRole = first.nextRole as Role;
  group.assigning = false;
  group.unassigned = false;
  return group.group!.colocated ? node : null;
}
