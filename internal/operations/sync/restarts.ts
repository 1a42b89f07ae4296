/** The unit whose files have changed has to take them, since nothing else shows that they work. */
import { covers, type Listing, sourceOf } from "../../reports/settings/mod.ts";
import type { Transfer } from "./copier.ts";
import { isUnitFile, type OwnSettings } from "./own.ts";

/** Those of `programs` for which a reload is not enough. `able` can reload, and `running` has the service's nodes. */
export function unitsToRestart(
  own: OwnSettings,
  { writes, paths }: Transfer,
  programs: readonly string[],
  able: readonly string[],
  running: ReadonlyMap<string, Listing>,
): string[] {
  const parts = own.parts();
  const owns = (id: string, path: string): boolean => {
    const part = parts.get(id);
    return !!part && (covers(part.scope, sourceOf(path) ?? path) || part.places.has(path));
  };
  const ownersOf = (path: string): readonly string[] => {
    const owners = programs.filter((id) => owns(id, path));
    return owners.length > 0 ? owners : programs;
  };
  const changed = paths.map((path) => ({ path, owners: ownersOf(path) }));
  return programs.filter((id) =>
    [...running].some(([node, { bound = [], inUse = [] }]) => {
      const needsStart = changed.some(
        ({ path, owners }) =>
          owners.includes(id) &&
          (!able.includes(id) || isUnitFile(path) || [...own.environment, ...bound].includes(path)),
      );
      // If only idle nodes catch up, it may have started with these files long ago.
      return needsStart && (writes.has(node) || !inUse.includes(id));
    }),
  );
}
