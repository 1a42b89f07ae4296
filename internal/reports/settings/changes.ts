/** What it takes to make another node's settings equal to this node's. */
import { type Collected, covers } from "./collect.ts";
import { ancestryOf, folderOf, sourceOf } from "./paths.ts";
import type { Listed, Listing } from "./protocol.ts";

export interface Planned {
  path: string;
  /** `access`: only its owner or mode changes. */
  action: "add" | "replace" | "access" | "remove";
  /** The other node has changed it later than this one. */
  isLater: boolean;
}

export interface Spared {
  path: string;
  /** `personal`: the copies differ only in their nodes' own names and addresses. */
  reason: "acknowledged" | "personal";
}

type Files = Listing["files"];

export function changesFor(
  own: Pick<Collected, "scope" | "places"> & { files: Files },
  theirs: Files,
  acknowledged: readonly string[],
): { planned: Planned[]; spared: Spared[] } {
  const [planned, spared] = [new Map<string, Planned>(), new Map<string, Spared>()];
  // A generated file comes after its source.
  for (const path of Object.keys({ ...own.files, ...theirs }).sort()) {
    const [ours, other] = [own.files[path], theirs[path]];
    const action = actionFor(ours, other);
    // A file that only the other node's settings name is not missing here.
    if (action === null || (action === "remove" && !covers(own.scope, sourceOf(path) ?? path)))
      continue;
    const isLater =
      other !== undefined && other.modifiedMs > (ours?.modifiedMs ?? removedAtMs(own.places, path));
    const source = (ours ?? other)!.isGenerated ? sourceOf(path)! : undefined;
    if (acknowledged.includes(path)) spared.set(path, { path, reason: "acknowledged" });
    else if (source !== undefined) {
      const follows = planned.has(source) || (ours !== undefined && !isLater);
      if (follows && !spared.has(source)) planned.set(path, { path, action, isLater: false });
    } else if (action !== "replace")
      planned.set(path, { path, action, isLater: isLater && action === "remove" });
    else if (ours!.digest === other!.digest) {
      // Only comments differ, which must not stand in the way of a renewal hook.
      if (!isLater) planned.set(path, { path, action, isLater });
    } else if (ours!.neutral !== undefined && ours!.neutral === other!.neutral)
      spared.set(path, { path, reason: "personal" });
    else planned.set(path, { path, action, isLater });
  }
  return { planned: [...planned.values()], spared: [...spared.values()] };
}

function actionFor(ours: Listed | undefined, other: Listed | undefined): Planned["action"] | null {
  if (ours === undefined || other === undefined) return ours === undefined ? "remove" : "add";
  if (ours.exact !== other.exact) return "replace";
  const isSame = ours.mode === other.mode && ours.user === other.user && ours.group === other.group;
  return isSame || ours.isOnlyLink ? null : "access";
}

/** A removal changes the folder, so a file can have been removed no later than that. */
function removedAtMs(places: Collected["places"], path: string): number {
  const folders = ancestryOf(folderOf(path)).map((each) => places.resolve(each));
  return (
    folders.map((each) => (each === null ? null : places.files.stat(each))).find(Boolean)
      ?.modifiedMs ?? 0
  );
}
