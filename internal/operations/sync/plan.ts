/** Finds out what `muster sync` would change on one other node, and what speaks against that. */
import { ok, type Result } from "../../foundations/base/mod.ts";
import {
  changesFor,
  Listing,
  type Offer,
  type Planned,
  type Preview,
  Previews,
  type Spared,
  type SyncStep,
  sourceOf,
} from "../../reports/settings/mod.ts";
import { offerOf } from "./offer.ts";
import { listOf, type OwnSettings } from "./own.ts";

/** Has one node take a step. The error says why it has not. */
export type Ask = (step: SyncStep) => Promise<Result<unknown>>;

export interface NodeChanges extends Omit<Listing, "files"> {
  changes: (Planned & Omit<Preview, "isEqual">)[];
  spared: Spared[];
  offer: Offer;
}

export async function changesOn(
  own: OwnSettings,
  acknowledged: readonly string[],
  ask: Ask,
): Promise<Result<NodeChanges>> {
  const listed = await ask({ step: "list" });
  if (!listed.ok) return listed;
  const theirs = Listing.parse(listed.value);
  const { planned, spared } = changesFor(
    { ...own, files: listOf(own) },
    theirs.files,
    acknowledged,
  );
  const offer = offerOf(own, planned, theirs);
  const previewed = planned.length === 0 ? ok([]) : await ask({ step: "preview", offer });
  if (!previewed.ok) return previewed;
  const previews = new Map(Previews.parse(previewed.value).map((each) => [each.path, each]));
  const changes = planned
    .map((each) => ({ ...each, ...previews.get(each.path) }))
    .filter(({ isEqual }) => !isEqual);
  return ok({ changes, spared, offer, isOpen: theirs.isOpen, wasSynced: theirs.wasSynced });
}

/** Leaves the files that hold the node's own name or address, with what is made of them. */
export function withoutPersonal(found: NodeChanges): NodeChanges {
  const paths = found.changes.flatMap(({ path, isPersonal }) => (isPersonal ? path : []));
  const isSent = ({ path }: { path: string }): boolean =>
    !paths.includes(path) && !paths.includes(sourceOf(path) ?? "");
  return {
    ...found,
    changes: found.changes.filter(isSent),
    spared: [...found.spared, ...paths.map((path) => ({ path, reason: "personal" as const }))],
    offer: { ...found.offer, changes: found.offer.changes.filter(isSent) },
  };
}
