import { perObject } from "../../base/mod.ts";
import type { Resource, WorkingSet } from "../../scheduler/mod.ts";

const byHistoryId = perObject((working: WorkingSet) => {
  const index = new Map<string, Resource>();
  for (const resource of working.resourcesById.values()) {
    const name = resource.historyId;
    if (name !== null && !index.has(name)) index.set(name, resource);
  }
  return index;
});

/** A resource by its id, or by the name under which an operation history knows it. */
export function findResource(working: WorkingSet, id: string): Resource | null {
  return working.resourcesById.get(id) ?? byHistoryId(working).get(id) ?? null;
}
