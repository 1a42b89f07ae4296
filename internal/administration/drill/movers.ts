/** The resources that a drill moves, and those that go along. */

import { primitivesOf, type Resource, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { parseScore, withoutInstance } from "../../foundations/base/mod.ts";
import type { Placement } from "../../reports/forecast/mod.ts";
import type { Movable } from "../work/mod.ts";

export interface Mover extends Movable {
  primitives: string[];
}

export function moverOf(resource: Resource): Mover {
  const primitives = new Set(primitivesOf(resource).map(({ id }) => withoutInstance(id)));
  return { id: resource.id, promoted: resource.promotable, primitives: [...primitives] };
}

export function nameOf({ id, promoted }: Mover): string {
  return promoted ? `${id} (promoted)` : id;
}

/**
 * Whether the agent offers the instance on this node for promotion. A replica may first have to
 * catch up.
 */
export function isPromotableOn(working: WorkingSet, { primitives }: Mover, node: string): boolean {
  const attributes = working.nodesByName.get(node)?.attributes;
  const scores = primitives.flatMap(
    (id) => parseScore(attributes?.get(`master-${id}`) ?? "") ?? [],
  );
  return scores.length > 0 && scores.every((score) => score > 0);
}

/** The one node on which all of it runs or is promoted; null if there is no such node. */
export function nodeOf(
  { primitives, promoted }: Mover,
  placement: ReadonlyMap<string, Placement>,
): string | null {
  const places = primitives.map((id) => placement.get(id)?.[promoted ? "promoted" : "nodes"] ?? []);
  const [node = null] = places[0] ?? [];
  return places.every((nodes) => nodes.length === 1 && nodes[0] === node) ? node : null;
}
