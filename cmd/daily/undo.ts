/** `muster undo`: the last changes in words, from this node's checkpoints, and the way back from one. */

import { unfencedNodes } from "../../internal/administration/config-file/mod.ts";
import {
  NotStarted,
  type Order,
  type Preview,
  undoOrder,
} from "../../internal/administration/daily/mod.ts";
import {
  discardedConfiguration,
  localText,
  type PcsEnvironment,
  predictionText,
  savedConfigurations,
} from "../../internal/administration/pcs/mod.ts";
import type { Snapshot } from "../../internal/administration/work/mod.ts";
import { hasPartialView } from "../../internal/command-support/crm/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  addToResult,
  confirm,
  form,
  type Given,
  out,
  ownCommand,
} from "../../internal/command-support/program/mod.ts";
import {
  changeSummary,
  isPassing,
  lossOf,
  type SavedVersion,
  type Undoable,
  undoableChanges,
  withSharedOnly,
} from "../../internal/foundations/changes/mod.ts";
import { DISCARDED_ATTRIBUTE, discardedIn } from "../../internal/foundations/cib/mod.ts";
import type { Element } from "../../internal/foundations/xml/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import {
  clusterNow,
  DECLARED,
  OPTIONS,
  print,
  result,
  runOrder,
  waitSeconds,
} from "../../internal/operations/daily/mod.ts";

const MOST_SHOWN = 10;

const UNDO_OPTIONS = {
  list: { type: "boolean", description: "only list the last changes" },
  "drop-fencing": { type: "boolean", description: "agree that nodes lose their fencing" },
  ...OPTIONS,
} as const;

export const main = ownCommand({
  forms: {
    "": form({
      args: "[NUMBER]",
      about: `Lists the last changes of the configuration, and takes back the newest, or the one with that number. It
shows what the cluster would do, and asks first. Later changes stay, and so does what agents have written. A deleted
service comes back running, and a new one is stopped before it is deleted; with --yes, that needs the number. An undo is
a change too, so a second one takes it back. Moves and restarts leave nothing in the configuration, so they are not listed.
In place of a number, give the name of a discarded configuration from 'muster status' to bring its changes back.`,
      options: UNDO_OPTIONS,
      async result(z) {
        const text = z.string();
        const change = { number: z.number(), atMs: z.number(), author: text, edits: z.array(text) };
        const shared = (await result(z)) as ReturnType<typeof z.object>;
        return shared.omit({ command: true }).extend({ changes: z.array(z.object(change)) });
      },
      run: undo,
    }),
  },
  examples: {
    "muster undo": "see the last changes, and take back the newest",
    "muster undo 42 --dry-run": "see what taking back an earlier one would do",
  },
  ...DECLARED,
});

function numberOf(cib: Element): number {
  return Number(cib.get("epoch"));
}

function describe({ before, after, atMs, number, first }: Undoable): {
  number: number;
  atMs: number;
  author: string;
  edits: string[];
} {
  const [user, node] = [after.get("update-user"), after.get("update-origin")];
  const edits = changeSummary(before, after);
  const author = user ? `${user} on ${node}` : "unknown";
  return {
    number,
    atMs,
    author: first < number ? `several changes (${first} to ${number})` : author,
    edits: edits.length > 0 ? edits : ["changed an order or a detail"],
  };
}

/** Newest last. The engine writes its files in the background, so the live CIB may be newer than all. */
async function lastVersions(env: PcsEnvironment, live: Element): Promise<SavedVersion[]> {
  const saved = await savedConfigurations(env);
  if (!saved.ok)
    throw new NotStarted(`cannot read the checkpoints: ${saved.error}; run it as root`);
  const versions: SavedVersion[] = [...saved.value, { cib: live, atMs: env.nowMs }];
  // After a restore from a backup, the numbers begin again.
  const begin = versions.findLastIndex(
    ({ cib }, at) => at > 0 && numberOf(cib) < numberOf(versions[at - 1]!.cib),
  );
  return versions.slice(Math.max(begin, 0));
}

async function undo(given: Given<typeof UNDO_OPTIONS>): Promise<number> {
  waitSeconds(given);
  const { cib } = await clusterNow();
  if (await hasPartialView())
    throw new NotStarted("the ACLs hide a part of the CIB from you; run it as root");
  const env = makeEnvironment();
  const versions = await lastVersions(env, cib);
  const all = undoableChanges(versions);
  const [asked] = given._;
  if (asked?.startsWith("discarded-")) return bringBack(env, cib, asked, given);
  const chosen = asked === undefined ? all.at(-1) : all.find(({ number }) => `${number}` === asked);
  const shown =
    asked === undefined ? all.slice(-MOST_SHOWN) : all.filter((each) => each === chosen);
  const changes = shown.map(describe);
  addToResult({ changes });
  for (const { number, atMs, author, edits } of changes)
    print(`${String(number).padStart(4)}  ${localText(env, atMs)}  ${author}: ${edits.join("; ")}`);
  if (given.list) return 0;
  if (chosen === undefined)
    throw new NotStarted(
      `this node has no record of ${asked === undefined ? "a change" : `change '${asked}'; 'muster undo --list' has the numbers`}`,
    );
  const { number } = chosen;
  // A script without a number means its own last command, and that one may have changed nothing.
  const isBlind = asked === undefined && given.yes === true && !given["dry-run"];
  if (
    asked === undefined &&
    versions.some((each) => isPassing(each.cib) && numberOf(each.cib) > number)
  ) {
    const note =
      "a later move or restart has left nothing to take back; 'muster move' moves a service back";
    if (isBlind)
      throw new NotStarted(`${note}, and 'muster undo ${number}' takes back the change before it`);
    out(`\nNote: ${note}.\n`);
  }
  out(`\nTaking back change ${number}:\n`);
  return takeBackChange(chosen, all.slice(all.indexOf(chosen) + 1), given, isBlind);
}

/** Repeats the changes that a discarded configuration had, and leaves those of the winner alone. */
async function bringBack(
  env: PcsEnvironment,
  live: Element,
  checkpoint: string,
  given: Given<typeof UNDO_OPTIONS>,
): Promise<number> {
  const keepers = discardedIn(live).filter((each) => each.checkpoint === checkpoint);
  const discarded = await discardedConfiguration(env, checkpoint);
  if (discarded === null)
    throw new NotStarted(
      `this node does not keep ${checkpoint}; ${keepers[0] ? `run this command on ${keepers[0].node}` : "'pcs config checkpoint' lists what it has"}`,
    );
  const saved = await savedConfigurations(env);
  const since = keepers.find(({ commonEpoch }) => commonEpoch !== null)?.commonEpoch ?? -1;
  // The oldest version with that number is this side's own; a later one may have come from the winner.
  const common = (saved.ok ? saved.value : []).find(({ cib }) => numberOf(cib) === since)?.cib;
  if (common === undefined)
    out(
      "Note: The version from which the two sides have parted is not known, so this only adds the resources and constraints that are missing.\n",
    );
  addToResult({ changes: [] });
  out(`Bringing back the changes of ${checkpoint}:\n`);
  const code = await takeBackChange(
    lossOf(discarded, common ?? withSharedOnly(discarded, live)),
    [],
    given,
    false,
  );
  for (const { node } of code === 0 && !given["dry-run"] ? keepers : [])
    await callEngine("attributeUpdate", { name: DISCARDED_ATTRIBUTE, node, value: null });
  return code;
}

function takeBackChange(
  chosen: Undoable,
  later: Undoable[],
  given: Given<typeof UNDO_OPTIONS>,
  isBlind: boolean,
): Promise<number> {
  const { number } = chosen;
  let unfenced: string[] = [];
  const plan = (now: Snapshot): Order => {
    const order = undoOrder(now, chosen, later, given.force === true);
    if (isBlind && order.deletes?.length)
      throw new NotStarted(
        `not started: taking back change ${number} deletes ${order.deletes.join(", ")}; if you mean that, run 'muster undo ${number} --yes'`,
      );
    const undone = now.cib.clone();
    for (const { change } of order.stages) change?.(undone);
    unfenced = given["drop-fencing"] ? [] : unfencedNodes(now.cib, undone, now.time);
    return order;
  };
  for (const edit of changeSummary(chosen.after, chosen.before)) print(`  ${edit}`);
  out("\n");
  const agree = ({ prediction }: Preview): boolean => {
    // The lines above have said in words what the prediction has as XML.
    out(predictionText({ ...prediction, configuration: [] }, false));
    const loss = `${unfenced.join(", ")} without fencing`;
    if (
      unfenced.length > 0 &&
      (given.yes || confirm(`\nLeave ${loss}? Type 'yes' to remove it: `) !== null)
    )
      throw new NotStarted(
        `not started: this would leave ${loss}. After such a node fails, its services stay down or can run twice. If you mean that, add --drop-fencing`,
      );
    const refusal = given.yes ? null : confirm("\nGo on? [y/N] ");
    if (refusal !== null) throw new NotStarted(`not started: ${refusal}`);
    return !given.yes;
  };
  return runOrder(plan, given, { isDetailed: true, agree });
}
