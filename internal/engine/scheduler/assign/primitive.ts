import { INFINITY_SCORE } from "../../../foundations/base/mod.ts";
import { QuorumPolicy, Role, Variant } from "../model/constants.ts";
import type { Colocation } from "../model/constraint.ts";
import type { Nested } from "../model/nested.ts";
import type { Node } from "../model/node.ts";
import type { ScoreReason } from "../model/reason.ts";
import type { Resource } from "../model/resource.ts";
import { currentNode } from "../model/resource-state.ts";
import { resourceLocation } from "../model/score-tables.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { arrivingAt, isAbsent, waitingAt } from "./arriving.ts";
import type { Assign } from "./assign.ts";
import { anyAvailable } from "./colocation-apply.ts";
import { applyColocation } from "./colocation-variants.ts";
import { thisWithOf, withThisOf } from "./colocations-of.ts";
import { addDependentScores } from "./merge-scores.ts";
import { availableIn, compareNodes, effectiveScore, showScores, sortedNodes } from "./nodes.ts";
import { place } from "./place.ts";
import { banInsufficientCapacity } from "./utilization.ts";

/** Chooses the node of a primitive; what it depends on is assigned first. */
export function* assignPrimitive(
  ws: WorkingSet,
  assign: Assign,
  resource: Resource,
  prefer: Node | null,
  final: boolean,
): Nested<Node | null> {
  const parent = resource.parent;
  if (parent !== null && !parent.assigning) yield assign(ws, parent, prefer, final);
  if (!resource.unassigned) return resource.assignedTo;
  if (resource.assigning) return null;
  resource.assigning = true;
  const thisWith = thisWithOf(resource);
  const withThis = withThisOf(resource);
  const mandatory = (c: Colocation) => Math.abs(c.score) >= INFINITY_SCORE;
  for (const c of thisWith) if (mandatory(c)) yield applyThisWith(ws, assign, resource, c);
  for (const c of withThis) if (mandatory(c)) addDependentScores(ws, resource, c);
  for (const c of thisWith) if (!mandatory(c)) yield applyThisWith(ws, assign, resource, c);
  for (const c of withThis) if (!mandatory(c)) addDependentScores(ws, resource, c);
  if (resource.nextRole === Role.stopped) {
    const disabled = resource.meta.get("target-role")?.toLowerCase() === "stopped";
    const reason: ScoreReason = disabled
      ? { kind: "target-role", role: "Stopped" }
      : { kind: "to-be-stopped" };
    resourceLocation(ws, resource, null, -INFINITY_SCORE, reason);
  } else if (
    resource.nextRole > resource.currentRole &&
    !ws.haveQuorum &&
    ws.config.noQuorumPolicy === QuorumPolicy.freeze
  ) {
    resource.nextRole = resource.currentRole;
  }
  showScores(ws, resource, "pcmk__primitive_assign");
  if (ws.config.fencingEnabled && !ws.haveFencing) resource.managed = false;
  if (!resource.managed) {
    resource.nextRole = resource.currentRole;
    place(ws, resource, currentNode(resource), true, final);
  } else if (ws.config.stopAll) {
    place(ws, resource, null, true, final);
  } else {
    assignBest(ws, resource, prefer, final);
  }
  resource.assigning = false;
  if (resource.isConnection) connectionAssigned(ws, resource);
  return resource.assignedTo;
}

function* applyThisWith(
  ws: WorkingSet,
  assign: Assign,
  resource: Resource,
  colocation: Colocation,
): Nested<void> {
  const { primary, score } = colocation;
  const mayUndo =
    colocation.dependentRole >= Role.promoted || (score < 0 && score > -INFINITY_SCORE);
  const before = mayUndo ? resource.allowed.copy() : null;
  if (primary.unassigned) yield assign(ws, primary, null, true);
  applyColocation(ws, resource, primary, colocation, true);
  if (before !== null && !anyAvailable(ws, resource.allowed)) {
    if (ws.reasons !== null) noteUndone(ws, resource, before, colocation);
    resource.allowed = before;
  }
}

function noteUndone(
  ws: WorkingSet,
  resource: Resource,
  before: Resource["allowed"],
  colocation: Colocation,
): void {
  const reason = {
    kind: "colocation-undone",
    constraint: colocation.id,
    with: colocation.primary.id,
  } as const;
  for (const node of ws.nodesByIndex) {
    const score = before.score(node);
    if (score !== resource.allowed.score(node)) ws.recordReplaced(resource, node, score, reason);
  }
}

function connectionAssigned(ws: WorkingSet, connection: Resource): void {
  const node = connection.connectionOf;
  if (node === null) return;
  // A failed connection that is left alone counts as active, but nobody will make it anew.
  const leftAlone = connection.orphan || !connection.managed;
  const dead =
    ws.corrects.failedUnmanagedConnection && leftAlone && connection.failed && !node.online;
  if (connection.assignedTo === null || connection.nextRole === Role.stopped || dead) {
    node.shutdown = true;
    return;
  }
  if (node.unseen) node.unclean = false;
  const absent = isAbsent(ws, node);
  node.awaitsConnection ||= !node.online && !absent;
  node.online = !absent;
}

function bestNode(ws: WorkingSet, resource: Resource, active: Node | null): Node | null {
  const table = resource.allowed;
  if (ws.tableOrderDecides) return sortedNodes(ws, table, active)[0] ?? null;
  let best: Node | null = null;
  for (const node of ws.nodesByIndex) {
    if (!table.has(node)) continue;
    if (best === null || compareNodes(ws, table, node, best, active) < 0) best = node;
  }
  return best;
}

function assignBest(ws: WorkingSet, resource: Resource, prefer: Node | null, final: boolean): void {
  const mostFree = banInsufficientCapacity(ws, resource);
  const preferred = prefer ?? mostFree;
  const table = resource.allowed;
  const active = currentNode(resource);
  const best = bestNode(ws, resource, active);
  let chosen: Node | null = null;
  if (preferred !== null && best !== null && table.has(preferred)) {
    if (table.score(preferred) >= table.score(best) && availableIn(table, preferred)) {
      chosen = preferred;
    }
  }
  if (chosen === null && best !== null) {
    chosen = best;
    const uniqueInstance = resource.parent?.variant === Variant.clone && resource.parent.unique;
    // Zero is nothing to be kept for.
    if (!uniqueInstance && table.score(chosen) > 0 && chosen.available) {
      const running = active;
      if (running?.available && running.score >= 0 && table.has(running)) {
        const same = effectiveScore(table, running) === table.score(chosen);
        if (same) chosen = running;
      }
    }
  }
  const arriving = arrivingAt(ws, resource);
  if (arriving !== null && arriving !== chosen) ws.interim = true;
  place(ws, resource, arriving ?? waitingAt(ws, resource, chosen) ?? chosen, false, final);
}
