import type { Resource, WorkingSet } from "../../../engine/scheduler/mod.ts";
import { perObject } from "../../../foundations/base/mod.ts";

const byName = perObject((working: WorkingSet) => {
  const index = new Map<string, Resource>();
  const add = (resource: Resource): void => {
    for (const name of [resource.id, resource.historyId])
      if (name !== null && !index.has(name)) index.set(name, resource);
    resource.children.forEach(add);
  };
  working.resources.forEach(add);
  working.resourcesById.forEach(add);
  return index;
});

/**
 * A resource by its id, or by the name under which an operation history knows it. Where an old
 * history calls one instance `db:1` and another instance has that id, the earlier of the two is meant.
 */
export function findResource(working: WorkingSet, id: string): Resource | null {
  return byName(working).get(id) ?? null;
}
