/** This node's part of `muster sync --back`. No content travels: each node has kept what it had before. */
import {
  type Base,
  type Collected,
  covers,
  type Listed,
  stateOf,
  succeeding,
  type WayBack,
} from "../../reports/settings/mod.ts";
import { aclAttributes, withOwnAcl } from "./acl.ts";
import type { History, Taken } from "./history.ts";
import { listOf, ownershipOf } from "./own.ts";
import { markOf, type Version, versionAt } from "./replace.ts";

/** `version` is undefined if it was not kept. */
interface Step {
  place: string;
  version: Version | null | undefined;
  isEdited: boolean;
}

export function wayBack(
  own: Collected,
  history: History,
  last: Taken,
): WayBack & { versions: Map<string, Version | null> } {
  const all = [...sentFiles(own, history, last), ...receivedFiles(last)];
  const steps = [...new Map(all.map((step) => [step.place, step])).values()].filter(
    ({ place, version }) => version === undefined || markOf(version) !== markOf(versionAt(place)),
  );
  const possible = steps.filter(({ version }) => version !== undefined);
  return {
    changes: possible.map(({ place, version, isEdited }) => ({
      path: place,
      action: version === null ? "remove" : versionAt(place) === null ? "add" : "replace",
      isEdited,
    })),
    notKept: steps.flatMap(({ place, version }) => (version === undefined ? place : [])),
    versions: new Map(possible.map(({ place, version }) => [place, version ?? null])),
  };
}

function receivedFiles({ replaced }: Taken): Step[] {
  return Object.entries(replaced?.places ?? {}).map(([place, { existed, written }]) => {
    const former = existed ? (versionAt(replaced!.former + place) ?? undefined) : null;
    return {
      place,
      version: former && { ...former, attributes: withOwnAcl(former.attributes) },
      isEdited: markOf(versionAt(place)) !== written.at(-1),
    };
  });
}

/** They return to the base from before. A first sync has none, so the sender's former files were not kept. */
function sentFiles(own: Collected, history: History, { before, sent }: Taken): Step[] {
  const [files, base] = [listOf(own), history.now?.base ?? {}];
  return sent.flatMap((path): Step[] => {
    const [former, entry] = [before?.files[path], own.places.locate(path)];
    if (before === null) return [{ place: entry ?? path, version: undefined, isEdited: false }];
    // A file that the settings have only begun to name can be older than the sync.
    if (entry === null || (former === undefined && !covers(before.scope, path))) return [];
    const isEdited = stateOf(files[path]) !== (base[path]?.state ?? null);
    if (former === undefined) return [{ place: entry, version: null, isEdited }];
    const { link, isOnlyLink, exact } = former;
    if (link !== undefined && (isOnlyLink || link !== files[path]?.link))
      return [{ place: entry, version: versionOf(former, link), isEdited }];
    const place = link === undefined ? entry : (own.places.resolve(path) ?? entry);
    return [{ place, version: versionOf(former, history.copyOf(exact)), isEdited }];
  });
}

function versionOf(file: Listed, content: Version["content"] | null): Version | undefined {
  const [ownership, attributes] = [ownershipOf(file), aclAttributes(file)];
  if (content === null || ownership === null || attributes === null) return undefined;
  return { ...ownership, content, modifiedMs: file.modifiedMs, attributes };
}

/**
 * A file that is again as in the former base counts as a new version, so that a node that is off cannot bring the
 * sync's version back. The id depends on the state, because the nodes need not have had the same file.
 */
export function baseAfterBack(own: Collected, now: Base, { before, sync }: Taken): Base | null {
  if (before === null) return null;
  const files = listOf(own);
  const marks = Object.entries(now).flatMap(([path, mark]) => {
    const [state, former] = [stateOf(files[path]), before.base[path]];
    if (state === mark.state) return [[path, mark] as const];
    if (mark.lineage[0]!.startsWith(sync.id) && state === (former?.state ?? null))
      return [[path, succeeding(`back-${sync.id}-${state}`, state, [mark])] as const];
    return former === undefined ? [] : [[path, former] as const];
  });
  return Object.fromEntries(marks);
}
