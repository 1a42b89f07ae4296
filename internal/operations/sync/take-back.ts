/** The sender's part of `muster sync --back`: finds the last sync, and asks each node what it would restore. */
import { Listing, type SyncStep, WayBack } from "../../reports/settings/mod.ts";
import type { AskNode, Transfer } from "./copier.ts";
import type { Doubt } from "./doubts.ts";
import { SyncError } from "./own.ts";

export interface TakeBack {
  byNode: Map<string, WayBack & { listing: Listing }>;
  doubts: Doubt[];
  transfer: Transfer;
}

/** `nodes` are those that answer, with this one. */
export async function takeBack(
  service: string,
  nodes: readonly string[],
  ask: AskNode,
): Promise<TakeBack> {
  const answerOf = async (node: string, step: SyncStep): Promise<unknown> => {
    const answer = await ask(node, step);
    if (!answer.ok) throw new SyncError(`not started: ${answer.error}`);
    return answer.value;
  };
  const listings = new Map<string, Listing>();
  for (const node of nodes) {
    listings.set(node, Listing.parse(await answerOf(node, { step: "list" })));
    if (listings.get(node)!.history === undefined)
      throw new SyncError(`not started: ${node} cannot take a sync back; upgrade its muster first`);
  }
  const lasts = [...listings.values()].flatMap(({ history }) => history!.last ?? []);
  const id = lasts.sort((a, b) => b.number - a.number)[0]?.id;
  if (id === undefined)
    throw new SyncError(
      `no node has the record of a sync of ${service} that has changed a file; what muster 0.7.0 has replaced is in /var/lib/muster/sync`,
    );
  const byNode: TakeBack["byNode"] = new Map();
  const writes: Transfer["writes"] = new Map();
  for (const [node, listing] of listings) {
    const way = WayBack.parse(await answerOf(node, { step: "preview-back", id }));
    byNode.set(node, { ...way, listing });
    const edited = way.changes.flatMap(({ path, isEdited }) => (isEdited ? path : []));
    if (way.changes.length > 0 || (listing.isOpen && listing.history!.last?.id === id))
      writes.set(node, { step: "back", id, edited });
  }
  const doubts = [...byNode].flatMap(([node, { changes }]) =>
    changes
      .filter(({ isEdited }) => isEdited)
      .map(({ path }) => ({
        fact: `${path} has been changed on ${node} since the last sync.`,
        advice: "To replace it all the same, add --force.",
      })),
  );
  const paths = [...byNode.values()].flatMap(({ changes }) => changes.map(({ path }) => path));
  return { byNode, doubts, transfer: { writes, joins: new Map(), paths: [...new Set(paths)] } };
}
