import { addScores, INFINITY_SCORE, isTrue } from "../../../foundations/base/mod.ts";
import { Role, Variant } from "../model/constants.ts";
import type { Colocation } from "../model/constraint.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { locationNodes } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import {
  applyToPriority,
  applyToScores,
  attributeOf,
  effectOf,
  intersectNodes,
} from "./colocation-apply.ts";
import { findCompatible, isBlockedRecursive, perNodeMax } from "./compatible.ts";
import { place } from "./place.ts";
import {
  forbidPromotion,
  updateDependentPriority,
  updateDependentScores,
} from "./promotable-colocation.ts";

/**
 * Applies a colocation, on behalf of the dependent (as each variant does it) or the primary. What
 * it added to the dependent's promotion priority.
 */
export function applyColocation(
  ws: WorkingSet,
  dependent: Resource,
  primary: Resource,
  colocation: Colocation,
  forDependent: boolean,
): number {
  if (forDependent && dependent.variant === Variant.group) {
    return groupDepends(ws, dependent, primary, colocation);
  }
  switch (primary.variant) {
    case Variant.group:
      return withGroup(ws, dependent, primary, colocation);
    case Variant.clone:
      return withClone(ws, dependent, primary, colocation);
    case Variant.bundle:
      return withBundle(ws, dependent, primary, colocation);
    default:
      return withPrimitive(ws, dependent, primary, colocation);
  }
}

function withPrimitive(ws: WorkingSet, dependent: Resource, primary: Resource, c: Colocation) {
  switch (effectOf(dependent, primary, c, false)) {
    case "role":
      return applyToPriority(dependent, primary, c);
    case "location":
      applyToScores(ws, dependent, primary, c);
      return 0;
    default:
      return 0;
  }
}

function groupDepends(ws: WorkingSet, group: Resource, primary: Resource, c: Colocation): number {
  let delta = 0;
  if (group.group!.colocated) {
    delta = applyColocation(ws, group.children[0]!, primary, c, true);
  } else if (c.score < INFINITY_SCORE) {
    // Whatever the primary is: members of such a group take it for one with a node of its own.
    for (const member of group.children) {
      delta = addScores(delta, withPrimitive(ws, member, primary, c));
    }
  }
  group.priority = addScores(delta, group.priority);
  return delta;
}

function withGroup(ws: WorkingSet, dependent: Resource, group: Resource, c: Colocation): number {
  if (group.unassigned) return 0;
  const members = group.children;
  if (group.group!.colocated) {
    const member = c.score >= INFINITY_SCORE ? members[members.length - 1] : members[0];
    return member === undefined ? 0 : applyColocation(ws, dependent, member, c, false);
  }
  if (c.score >= INFINITY_SCORE) return 0;
  return withEach(ws, dependent, members, c);
}

function withEach(ws: WorkingSet, dependent: Resource, parts: readonly Resource[], c: Colocation) {
  let delta = 0;
  for (const part of parts) {
    delta = addScores(delta, applyColocation(ws, dependent, part, c, false));
  }
  return delta;
}

function withClone(ws: WorkingSet, dependent: Resource, clone: Resource, c: Colocation): number {
  if (clone.unassigned) return 0;
  if (clone.promotable && c.primaryRole !== Role.unknown) {
    if (dependent.unassigned) {
      updateDependentScores(ws, dependent, clone, c);
      return 0;
    }
    if (c.dependentRole === Role.promoted) return updateDependentPriority(ws, dependent, clone, c);
  }
  if (interleaves(c.dependent, c.primary)) return withCompatible(ws, dependent, clone, c);
  if (c.score < INFINITY_SCORE) return withEach(ws, dependent, clone.children, c);
  const nodes = new Set<Node>();
  for (const instance of clone.children) {
    const assigned = locationNodes(instance, "assigned");
    if (assigned.length === 1 && !isBlockedRecursive(instance)) nodes.add(assigned[0]!);
  }
  intersectNodes(ws, dependent, clone, c, nodes, null);
  return 0;
}

/** Instance with instance, where both sides may have as many on one node. */
function interleaves(dependent: Resource, primary: Resource): boolean {
  if (dependent.variant < Variant.clone) return false;
  if (!isTrue(dependent.meta.get("interleave"))) return false;
  return perNodeMax(dependent) === perNodeMax(primary);
}

function withCompatible(
  ws: WorkingSet,
  dependent: Resource,
  other: Resource,
  c: Colocation,
): number {
  // The original looks for a clone's instance inside the replica, and so stops the service there.
  const byHost = other.isBundle || ws.corrects.bundleColocations;
  const instance = findCompatible(ws, dependent, other, Role.unknown, false, byHost);
  if (instance !== null) return applyColocation(ws, dependent, instance, c, true);
  if (c.score < INFINITY_SCORE) return 0;
  // Only the role needs the replica. The original stops the instance.
  if (
    ws.corrects.bundleColocations &&
    c.dependentRole === Role.promoted &&
    !interleaves(c.dependent, c.primary)
  )
    return dependent.unassigned ? 0 : forbidPromotion(dependent);
  place(ws, dependent, null, true, true);
  return 0;
}

/** Its promotion needs a role that no replica on its host will have. The original promotes it all the same. */
function lacksReplica(dependent: Resource, bundle: Resource, c: Colocation): boolean {
  const node = dependent.assignedTo;
  if (node === null || c.dependentRole !== Role.promoted || c.score < INFINITY_SCORE) return false;
  const wanted = attributeOf(node, c.nodeAttribute, dependent);
  return !bundle.bundleData!.replicas.some(
    ({ container: { assignedTo }, child }) =>
      assignedTo !== null &&
      child!.nextRole === c.primaryRole &&
      attributeOf(assignedTo, c.nodeAttribute, null) === wanted,
  );
}

function withBundle(ws: WorkingSet, dependent: Resource, bundle: Resource, c: Colocation): number {
  if (bundle.unassigned) return 0;
  const { replicas, child: inside } = bundle.bundleData!;
  const live = ws.corrects.bundleColocations;
  const byRole = live && inside?.promotable === true && c.primaryRole !== Role.unknown;
  if (byRole && lacksReplica(dependent, bundle, c)) {
    // An interleaved instance without a replica on its host stops, as in the original.
    if (interleaves(c.dependent, c.primary)) withCompatible(ws, dependent, bundle, c);
    return forbidPromotion(dependent);
  }
  // The original pairs an instance with one replica whatever its role, and keeps it away from only that one.
  const withAll = dependent.unassigned && (byRole || (live && c.score < 0));
  if (c.dependent.variant >= Variant.clone && !(withAll && c.dependentRole === Role.unknown))
    return withCompatible(ws, dependent, bundle, c);
  if (c.score < INFINITY_SCORE) {
    const containers = replicas.map((replica) => replica.container);
    return withEach(ws, dependent, containers, c);
  }
  const nodes = new Set<Node>();
  for (const { container, child } of replicas) {
    const chosen = container.assignedTo;
    if (chosen === null || isBlockedRecursive(container)) continue;
    if (c.primaryRole >= Role.promoted && (child === null || child.nextRole < Role.promoted)) {
      continue;
    }
    if (!byRole || child!.nextRole === c.primaryRole) nodes.add(chosen);
  }
  intersectNodes(ws, dependent, bundle, c, nodes, null);
  return 0;
}
