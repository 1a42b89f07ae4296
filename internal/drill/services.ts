/** The services that a drill can move. */
import { parseScore, withoutInstance } from "../base/mod.ts";
import type { Placement } from "../forecast/mod.ts";
import { primitivesOf, type Resource, type WorkingSet } from "../scheduler/mod.ts";

/** A resource or group that runs on one node, or the promoted role of a clone. */
export interface Service {
  id: string;
  promoted: boolean;
  primitives: string[];
}

export function serviceOf(resource: Resource): Service {
  const primitives = new Set(primitivesOf(resource).map(({ id }) => withoutInstance(id)));
  return { id: resource.id, promoted: resource.promotable, primitives: [...primitives] };
}

export function nameOf({ id, promoted }: Service): string {
  return promoted ? `${id} (promoted)` : id;
}

/** Fence devices and the connections to remote nodes are part of the cluster itself. */
export function isService(resource: Resource): boolean {
  const isOwn = ({ cls, type }: Resource): boolean => cls === "stonith" || type === "remote";
  return !resource.orphan && !primitivesOf(resource).every(isOwn);
}

/**
 * Whether the agent offers the instance on this node for promotion. A replica may first have to
 * catch up.
 */
export function isPromotableOn(
  working: WorkingSet,
  { primitives }: Service,
  node: string,
): boolean {
  const attributes = working.nodesByName.get(node)?.attributes;
  const scores = primitives.flatMap(
    (id) => parseScore(attributes?.get(`master-${id}`) ?? "") ?? [],
  );
  return scores.length > 0 && scores.every((score) => score > 0);
}

/** The one node on which the whole service runs or is promoted; null if there is no such node. */
export function nodeOf(
  { primitives, promoted }: Service,
  placement: ReadonlyMap<string, Placement>,
): string | null {
  const places = primitives.map((id) => placement.get(id)?.[promoted ? "promoted" : "nodes"] ?? []);
  const [node = null] = places[0] ?? [];
  return places.every((nodes) => nodes.length === 1 && nodes[0] === node) ? node : null;
}
