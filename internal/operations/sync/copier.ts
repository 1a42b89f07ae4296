/** The steps by which a sync, or the way back from one, changes the files of the nodes. */
import type { Copier } from "../../administration/daily/mod.ts";
import type { Result } from "../../foundations/base/mod.ts";
import type { SyncStep } from "../../reports/settings/mod.ts";
import { isTarget, type NodeChanges, notesFor, type Sender } from "./plan.ts";
import { reloadUnits } from "./receive.ts";

/** The error names the node. */
export type AskNode = (node: string, step: SyncStep) => Promise<Result<unknown>>;

export interface Transfer {
  /** By node: the step that changes its files. */
  writes: Map<string, SyncStep>;
  /** The same for the nodes that get no file, and only note the sync. The sender comes first. */
  joins: Map<string, SyncStep>;
  /** All files that change anywhere. */
  paths: string[];
}

export function transferOf(
  sender: Sender,
  byNode: ReadonlyMap<string, NodeChanges>,
  hasMissed: boolean,
): Transfer {
  const notes = notesFor(sender, byNode);
  const targets = [...byNode].filter(([, each]) => isTarget(each));
  const writes = new Map<string, SyncStep>(
    targets.map(([node, { offer }]) => [node, { step: "write", offer, note: notes.get(node) }]),
  );
  // Equal files prove nothing for a new node while the node with the real ones may be silent.
  const isVouched = sender.listing.wasSynced || targets.length > 0 || !hasMissed;
  const others = isVouched ? [sender.node, ...byNode.keys()].filter((n) => !writes.has(n)) : [];
  return {
    writes,
    joins: new Map(others.map((node) => [node, { step: "join", note: notes.get(node) }])),
    paths: [...new Set(targets.flatMap(([, { changes }]) => changes.map(({ path }) => path)))],
  };
}

/** A node that cannot note the sync is only doubted again. */
export async function begin({ joins }: Transfer, ask: AskNode): Promise<void> {
  for (const [node, step] of joins) await ask(node, step);
}

export function copierOf(
  { writes, joins, paths }: Transfer,
  ask: AskNode,
  self: string,
  print: (line: string) => void,
): Copier {
  const failureOf = (answer: Result<unknown>): string | null => (answer.ok ? null : answer.error);
  const waiting = [...joins.keys()];
  let mayBeKept = false;
  return {
    test: async (node) =>
      // Whoever has edited a unit here may not have told systemd.
      (node === self ? await reloadUnits(paths) : null) ??
      failureOf(await ask(node, { step: "test" })),
    copy: async (node) => failureOf(await ask(node, writes.get(node)!)),
    async keep(node) {
      for (const each of waiting.splice(0)) await ask(each, { step: "keep" });
      const kept = await ask(node, { step: "keep" });
      if (kept.ok && kept.value !== null) print(`${node} has its former files in ${kept.value}`);
      return failureOf(kept);
    },
    async giveUp() {
      if (mayBeKept) return;
      for (const each of waiting.splice(0)) await ask(each, { step: "give-up" });
    },
    async putBack(node) {
      const back = await ask(node, { step: "put-back" });
      mayBeKept ||= !back.ok;
      if (!back.ok) print(`${node} may STILL HAVE the new files: ${back.error}`);
      else
        print(back.value ? `${node} has got its files back.` : `No file has changed on ${node}.`);
      return back.ok && back.value === true;
    },
  };
}
