import type { Node, Resource, WorkingSet } from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import type { Cause, Spot } from "./cause.ts";
import { causesOfWaiting, hindrancesOf } from "./hindrances.ts";
import { bansOf, nodeObstacle } from "./obstacles.ts";
import { unpromoted } from "./promotion.ts";
import { type Remedy, removeLeftover } from "./remedies.ts";

const SPOTS_MAX = 200;

/** All that keeps a resource off a node. */
export function obstaclesOf(spot: Spot): Cause[] {
  const obstacle = nodeObstacle(spot.working, spot.node);
  return obstacle === null ? bansOf(spot) : [obstacle];
}

/** What might let a resource run on a node, or on any: its own troubles first, then those behind. */
export function* candidatesFor(
  working: WorkingSet,
  resource: Resource,
  node: Node | null,
): Iterable<Remedy> {
  const queue = [{ resource, node }];
  const met = new Set<string>();
  const moves: Remedy[] = [];
  // The queue grows while it is walked.
  for (const at of queue) {
    const key = `${at.resource.id} ${at.node?.name}`;
    if (met.has(key) || met.add(key).size > SPOTS_MAX) continue;
    const asPartner = at.resource === resource ? [] : unpromoted(working, at.resource);
    for (const cause of [
      ...hindrancesOf(working, at.resource),
      ...placeCauses(working, at.resource, at.node),
      ...asPartner,
      ...causesOfWaiting(working, at.resource),
    ]) {
      yield* cause.remedies ?? [];
      queue.push(...(cause.behind ?? []));
    }
    if (at.node !== null)
      moves.push(...endOfMove({ working, resource: at.resource, node: at.node }));
  }
  yield* moves;
}

function placeCauses(working: WorkingSet, resource: Resource, node: Node | null): Cause[] {
  if (node !== null) return obstaclesOf({ working, resource, node });
  if (resource.assignedTo !== null) return [];
  const nodes = working.nodes.toSorted((a, b) => Number(b.available) - Number(a.available));
  return nodes.flatMap((each) => obstaclesOf({ working, resource, node: each }));
}

/** The end of a move that holds the resource on another node. */
function endOfMove(spot: Spot): Remedy[] {
  const { working, resource, node } = spot;
  const chosen = resource.assignedTo;
  if (chosen === null || chosen === node || obstaclesOf(spot).length > 0) return [];
  return (working.reasons?.of(resource, chosen) ?? []).flatMap(({ delta, reason }) =>
    delta >= INFINITY_SCORE && reason.kind === "location"
      ? removeLeftover(working.cib, reason.constraint)
      : [],
  );
}
