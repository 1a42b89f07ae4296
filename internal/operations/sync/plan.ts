/** Finds out what `muster sync` would change on one other node, and what the nodes then have to remember. */
import { randomBytes } from "node:crypto";
import { ok, type Result } from "../../foundations/base/mod.ts";
import {
  type Acknowledged,
  agreesOn,
  changesFor,
  isSameAccess,
  Listing,
  type Note,
  nextBase,
  type Offer,
  type Planned,
  type Preview,
  Previews,
  type Receiver,
  type Spared,
  type Sync,
  type SyncStep,
  sourceOf,
} from "../../reports/settings/mod.ts";
import { offerOf } from "./offer.ts";
import { foldersAbove, type OwnSettings } from "./own.ts";

/** Has one node take a step. The error says why it has not. */
export type Ask = (step: SyncStep) => Promise<Result<unknown>>;

export interface Sender {
  node: string;
  own: OwnSettings;
  listing: Listing;
}

export interface NodeChanges {
  listing: Listing;
  changes: (Planned & Omit<Preview, "isEqual">)[];
  spared: Spared[];
  /** The folders above the settings that have another owner, mode or ACL there. A sync changes none that exists. */
  folders: string[];
  offer: Offer;
}

export async function changesOn(
  { own, listing: ours }: Sender,
  acknowledged: Acknowledged,
  ask: Ask,
): Promise<Result<NodeChanges>> {
  const above = foldersAbove(own, [...own.files.keys()]);
  const listed = await ask({ step: "list", folders: Object.keys(above) });
  if (!listed.ok) return listed;
  const listing = Listing.parse(listed.value);
  const { planned, spared } = changesFor(own, ours, listing, acknowledged);
  const offer = offerOf(own, planned, listing);
  const previewed = planned.length === 0 ? ok([]) : await ask({ step: "preview", offer });
  if (!previewed.ok) return previewed;
  const previews = new Map(Previews.parse(previewed.value).map((each) => [each.path, each]));
  const changes = planned
    .map((each) => ({ ...each, ...previews.get(each.path) }))
    .filter(({ isEqual }) => !isEqual)
    // A copy that came with a sync is no node's own, so a node can be struck from a list that all have.
    .map((each) =>
      each.losesIdentity && each.standing !== "ahead" ? { ...each, isPersonal: true } : each,
    );
  const folders = Object.entries(listing.folders ?? {}).flatMap(([path, access]) =>
    above[path] && !isSameAccess(above[path], access) ? path : [],
  );
  return ok({ listing, changes, spared, folders, offer });
}

/** Leaves these files on the node as they are, with what is made of them. */
export function without(found: NodeChanges, spared: Spared[]): NodeChanges {
  const paths = new Set(spared.map(({ path }) => path));
  const isSent = ({ path }: { path: string }): boolean =>
    !paths.has(path) && !paths.has(sourceOf(path) ?? "");
  return {
    ...found,
    changes: found.changes.filter(isSent),
    spared: [...found.spared, ...spared],
    offer: { ...found.offer, changes: found.offer.changes.filter(isSent) },
  };
}

export function isTarget({ changes, listing }: NodeChanges): boolean {
  return changes.length > 0 || listing.isOpen;
}

/** By node, with the sender. None beside a node of 0.7.0, whose own syncs would leave the bases out of date. */
export function notesFor(
  { node, listing }: Sender,
  byNode: ReadonlyMap<string, NodeChanges>,
): Map<string, Note> {
  const all = [...byNode.values()];
  if (all.some((each) => each.listing.history === undefined)) return new Map();
  const sideOf = ({ files, history }: Listing) => ({ files, base: history?.base ?? {} });
  const sender = sideOf(listing);
  const receivers = all.map(
    (each): Receiver => ({
      ...sideOf(each.listing),
      replaced: new Set(each.offer.changes.map(({ path }) => path)),
    }),
  );
  const hasNews = Object.values(nextBase("", sender, receivers)).some(({ lineage }) => !lineage[0]);
  const sync = syncOf(listing, all, hasNews);
  const base = nextBase(`${sync.id}-${randomId()}`, sender, receivers);
  const noteOf = (receiver: Receiver): Note => ({
    sync: all.some(isTarget) ? sync : null,
    marks: Object.fromEntries(
      Object.entries(base).filter(
        ([path, mark]) =>
          agreesOn(path, sender, receiver) && !Bun.deepEquals(mark, receiver.base[path]),
      ),
    ),
  });
  const sent = [...new Set(all.flatMap(({ changes }) => changes.map(({ path }) => path)))];
  return new Map([
    [node, { ...noteOf({ ...sender, replaced: new Set() }), sent }],
    ...[...byNode.keys()].map((name, at) => [name, noteOf(receivers[at]!)] as const),
  ]);
}

/** For `--back`, the next attempt at a sync, and the run that brings a missed node along, are still that sync. */
function syncOf({ history }: Listing, all: readonly NodeChanges[], hasNews: boolean): Sync {
  const own = history?.last;
  const lasts = all.flatMap(({ listing }) => listing.history?.last ?? []);
  const number = Math.max(own?.number ?? 0, ...lasts.map((each) => each.number));
  const same = lasts.filter(({ id }) => id === own?.id);
  const isCatchingUp =
    !hasNews && all.every(({ changes }) => changes.every(({ standing }) => standing === "ahead"));
  const goesOn =
    own?.number === number &&
    ![own, ...same].some(({ isTakenBack }) => isTakenBack) &&
    (isCatchingUp || [own, ...same].every(({ isOpen }) => isOpen));
  return goesOn ? { id: own.id, number } : { id: randomId(), number: number + 1 };
}

function randomId(): string {
  return randomBytes(4).toString("hex");
}
