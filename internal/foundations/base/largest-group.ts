/**
 * What the owner with the most holds, in its order; of equals the first. Where room runs out, it is
 * this owner who gives way.
 */
export function largestGroup<T>(all: Iterable<T>, ownerOf: (each: T) => unknown): T[] {
  return Map.groupBy(all, ownerOf)
    .values()
    .reduce((most, group) => (group.length > most.length ? group : most), []);
}
