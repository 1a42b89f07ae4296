import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { withoutInstance } from "../../foundations/base/mod.ts";
import type { Placement } from "./types.ts";

/** The resource and what it is part of, from the inside out. */
export function lineage(resource: Resource): Resource[] {
  return resource.parent === null ? [resource] : [resource, ...lineage(resource.parent)];
}

/** The name that lasts: the numbers of anonymous instances change from one decision to the next. */
export function resourceName(resource: Resource): string {
  return resource.unique ? resource.id : withoutInstance(resource.id);
}

/** Where it is known to be active; of a lost node nothing is known. */
export function liveNodes(resource: Resource): Node[] {
  return resource.activeOn.filter((node) => node.online && !node.awaitsConnection);
}

/** Where each primitive is active, by its name. */
export function placementOf(working: WorkingSet): Map<string, Placement> {
  const all = new Map<string, Placement>();
  for (const primitive of working.resources.flatMap(primitivesOf)) {
    const resource = resourceName(primitive);
    const nodes = liveNodes(primitive).map(({ name }) => name);
    if (primitive.orphan && nodes.length === 0) continue;
    const entry = all.get(resource) ?? { resource, nodes: [], promoted: [] };
    entry.nodes = [...entry.nodes, ...nodes].sort();
    if (primitive.currentRole === Role.promoted)
      entry.promoted = [...entry.promoted, ...nodes].sort();
    all.set(resource, entry);
  }
  return all;
}

/** The primitives of the resource or instance with that id. */
export function primitivesNamed(working: WorkingSet, id: string): Resource[] {
  const isNamed = (resource: Resource) => resource.xml.id === id || resource.id === id;
  return working.resources.flatMap(primitivesOf).filter((each) => lineage(each).some(isNamed));
}

/** The primitives that ran, or were promoted, and no longer are on any node. */
export function stoppedSince(
  before: Iterable<Placement>,
  after: ReadonlyMap<string, Placement>,
): string[] {
  return [...before].flatMap(({ resource, nodes, promoted }) => {
    const now = after.get(resource);
    if (nodes.length > 0 && !now?.nodes.length) return resource;
    return promoted.length > 0 && !now?.promoted.length ? `${resource} (promoted)` : [];
  });
}
