/** What it takes to make another node's settings equal to this node's. */
import { isEdited, type Side, type Standing, standingOf } from "./base.ts";
import { type Collected, covers } from "./collect.ts";
import { copyName } from "./compare.ts";
import { ancestryOf, folderOf, sourceOf } from "./paths.ts";
import type { Access, Listed, Listing } from "./protocol.ts";

export interface Planned {
  path: string;
  /** `access`: only its owner, mode or ACL changes. */
  action: "add" | "replace" | "access" | "remove";
  /** The other node has changed it later than this one. Only without a base does that go by the times. */
  isLater: boolean;
  /** Absent unless both nodes have a base. */
  standing?: Standing;
  /** This node has changed it since its last sync, or has had none. */
  isEdited: boolean;
}

export interface Spared {
  path: string;
  /** `personal`: it holds the node's own name or address. `newer`: only the other node has changed it. */
  reason: "acknowledged" | "personal" | "newer";
}

/** The files that differ on purpose, by path: the copies that were acknowledged, or null for any. */
export type Acknowledged = ReadonlyMap<string, readonly string[] | null>;

export function changesFor(
  { scope, places }: Pick<Collected, "scope" | "places">,
  own: Listing,
  theirs: Listing,
  acknowledged: Acknowledged,
): { planned: Planned[]; spared: Spared[] } {
  const [planned, spared] = [new Map<string, Planned>(), new Map<string, Spared>()];
  const [sender, receiver] = [sideOf(own), sideOf(theirs)];
  // A generated file comes after its source.
  for (const path of Object.keys({ ...own.files, ...theirs.files }).sort()) {
    const [ours, other] = [own.files[path], theirs.files[path]];
    const action = actionFor(ours, other);
    // A file that only the other node's settings name is not missing here.
    if (action === null || (action === "remove" && !covers(scope, sourceOf(path) ?? path)))
      continue;
    const standing = sender && receiver ? standingOf(path, sender, receiver) : undefined;
    const isLater = standing
      ? standing !== "ahead"
      : other !== undefined && other.modifiedMs > (ours?.modifiedMs ?? removedAtMs(places, path));
    const plain = { path, action, isLater: false, isEdited: !sender || isEdited(sender, path) };
    const judged = standing ? { ...plain, standing, isLater } : plain;
    const source = (ours ?? other)!.isGenerated ? sourceOf(path)! : undefined;
    const copies = acknowledged.get(path);
    // The node's copy is wanted as it is, whatever has become of ours.
    if (copies === null || copies?.includes(copyName(other)))
      spared.set(path, { path, reason: "acknowledged" });
    else if (source !== undefined) {
      const follows = planned.has(source) || (ours !== undefined && !isLater);
      if (follows && !spared.has(source))
        planned.set(path, { ...plain, ...(standing && { standing: "ahead" }) });
    } else if (action !== "replace")
      planned.set(path, action === "remove" ? { ...judged, isLater } : judged);
    else if (ours!.digest === other!.digest) {
      // Only comments differ, which must not stand in the way of a renewal hook.
      if (!isLater) planned.set(path, judged);
    } else if (ours!.neutral !== undefined && ours!.neutral === other!.neutral)
      spared.set(path, { path, reason: "personal" });
    else planned.set(path, { ...judged, isLater });
  }
  return { planned: [...planned.values()], spared: [...spared.values()] };
}

function sideOf({ files, history }: Listing): Side | null {
  return history?.base ? { files, base: history.base } : null;
}

function actionFor(ours: Listed | undefined, other: Listed | undefined): Planned["action"] | null {
  if (ours === undefined || other === undefined) return ours === undefined ? "remove" : "add";
  if (ours.exact !== other.exact) return "replace";
  return isSameAccess(ours, other) || ours.isOnlyLink ? null : "access";
}

/** A node of 0.7.0 tells of no ACL. */
export function isSameAccess(ours: Access, { mode, user, group, acl = ours.acl }: Access): boolean {
  return ours.mode === mode && ours.user === user && ours.group === group && ours.acl === acl;
}

/** A removal changes the folder, so a file can have been removed no later than that. */
function removedAtMs(places: Collected["places"], path: string): number {
  const folders = ancestryOf(folderOf(path)).map((each) => places.resolve(each));
  return (
    folders.map((each) => (each === null ? null : places.files.stat(each))).find(Boolean)
      ?.modifiedMs ?? 0
  );
}
