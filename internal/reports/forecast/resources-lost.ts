/** Which resources a planned step takes down. */
import { primitivesOf, type Resource, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { placementOf, primitivesNamed, resourceName, stoppedSince } from "./placement.ts";
import type { Placement } from "./types.ts";

/**
 * The resources that run or are promoted in `before`, and on no node in `placement`. `intended` are the ids of
 * resources or tags that may go down. Fence devices and connections do not count, nor does one of a bundle's several replicas.
 */
export function resourcesLost(
  before: WorkingSet,
  placement: ReadonlyMap<string, Placement>,
  intended: readonly string[] = [],
): string[] {
  const named = primitivesMeant(before, intended);
  const hasRunningTwin = (part: Resource): boolean =>
    part.parent?.xml.name === "bundle" &&
    primitivesOf(part.top()).some(
      (each) => each.type === part.type && placement.get(resourceName(each))?.nodes.length,
    );
  const spare = before.resources
    .flatMap(primitivesOf)
    .filter(
      (each) =>
        each.cls === "stonith" || each.connectionOf !== null || each.orphan || hasRunningTwin(each),
    );
  const counted = placementOf(before);
  for (const each of [...named, ...spare]) counted.delete(resourceName(each));
  return stoppedSince(counted.values(), placement);
}

/** The primitives of these resources or tags. */
export function primitivesMeant(working: WorkingSet, ids: readonly string[]): Resource[] {
  const tags = working.cib.first("configuration")?.first("tags");
  return ids
    .flatMap(
      (id) =>
        tags
          ?.child("tag", id)
          ?.elements("obj_ref")
          .map((each) => each.id) ?? id,
    )
    .flatMap((id) => primitivesNamed(working, id));
}
