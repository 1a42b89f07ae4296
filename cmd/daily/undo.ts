/** `muster undo`: the last changes in words, from this node's checkpoints, and the way back from one. */
import {
  changeSummary,
  type SavedVersion,
  takeBack,
  type Undoable,
  undoableChanges,
} from "../../internal/changes/mod.ts";
import { otherJob } from "../../internal/cib/mod.ts";
import { hasPartialView } from "../../internal/command-support/crm/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  addToResult,
  ask,
  form,
  type Given,
  out,
  ownCommand,
  UsageError,
  YES_OPTION,
} from "../../internal/command-support/program/mod.ts";
import { english } from "../../internal/messages/mod.ts";
import {
  localText,
  type Output,
  type PcsEnvironment,
  predict,
  predictionText,
  runAsVerb,
  savedConfigurations,
} from "../../internal/pcs/mod.ts";
import type { Element } from "../../internal/xml/mod.ts";
import {
  clusterNow,
  EXIT,
  OPTIONS,
  OUTPUT,
  print,
  result,
  showPrediction,
  tellOutcome,
  waitSeconds,
} from "./job.ts";

const MOST_SHOWN = 10;

const UNDO_OPTIONS = {
  list: { type: "boolean", description: "only list the last changes" },
  ...YES_OPTION,
  ...OPTIONS,
} as const;

export const main = ownCommand({
  forms: {
    "": form({
      args: "[NUMBER]",
      about: `Lists the last changes of the configuration, and takes back the newest, or the one with that number. It
shows what the cluster would do, and asks first. Later changes stay, and so does what agents have written. A deleted
service comes back running. An undo is a change too, so a second one takes it back.`,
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
  ...EXIT,
});

function numberOf(cib: Element): number {
  return Number(cib.get("epoch"));
}

function describe({ before, after, passing, atMs }: Undoable): {
  number: number;
  atMs: number;
  author: string;
  edits: string[];
} {
  const [user, node] = [after.get("update-user"), after.get("update-origin")];
  const edits = changeSummary(before, passing ?? after);
  return {
    number: numberOf(after),
    atMs,
    author: user ? `${user} on ${node}` : "unknown",
    edits: [
      ...(edits.length > 0 ? edits : ["changed an order or a detail"]),
      ...(passing ? ["then took that back, as a move or restart does"] : []),
    ],
  };
}

/** Newest last. The engine writes its files in the background, so the live CIB may be newer than all. */
async function lastChanges(env: PcsEnvironment, live: Element): Promise<Undoable[]> {
  const saved = await savedConfigurations(env);
  if (!saved.ok)
    throw new UsageError(`cannot read the checkpoints: ${saved.error}; run it as root`);
  const versions: SavedVersion[] = [...saved.value, { cib: live, atMs: env.nowMs }];
  // After a restore from a backup, the numbers begin again.
  const begin = versions.findLastIndex(
    ({ cib }, at) => at > 0 && numberOf(cib) < numberOf(versions[at - 1]!.cib),
  );
  return undoableChanges(versions.slice(Math.max(begin, 0)));
}

async function undo(given: Given<typeof UNDO_OPTIONS>): Promise<number> {
  const waitS = waitSeconds(given);
  const before = await clusterNow();
  if (await hasPartialView())
    throw new UsageError("the ACLs hide a part of the CIB from you; run it as root");
  const env = makeEnvironment();
  const all = await lastChanges(env, before.cib);
  const [asked] = given._;
  const chosen =
    asked === undefined ? all.at(-1) : all.find(({ after }) => `${numberOf(after)}` === asked);
  const shown =
    asked === undefined ? all.slice(-MOST_SHOWN) : all.filter((each) => each === chosen);
  const changes = shown.map(describe);
  addToResult({ changes });
  for (const { number, atMs, author, edits } of changes)
    print(`${String(number).padStart(4)}  ${localText(env, atMs)}  ${author}: ${edits.join("; ")}`);
  if (given.list) return 0;
  if (chosen === undefined)
    throw new UsageError(
      `this node has no record of ${asked === undefined ? "a change" : `change '${asked}'; 'muster undo --list' has the numbers`}`,
    );
  const number = numberOf(chosen.after);
  refuseMisfit(chosen, before.cib, env);
  out(`\nTaking back change ${number}:\n\n`);
  const verb = (where: PcsEnvironment, output: Output): Promise<number> =>
    runAsVerb(where, output, async (context) => {
      const taken = takeBack(chosen, await context.cib());
      if (!taken.ok) context.die(`'${taken.error}' has been changed meanwhile`);
      await context.pushCib();
    });
  const prediction = await predict(verb, env, OUTPUT);
  if (given["dry-run"] || prediction.code !== 0) return showPrediction(prediction);
  // The list has said in words what the prediction has as XML.
  out(predictionText({ ...prediction, configuration: [] }, false));
  if (!given.yes && !/^y(es)?$/i.test(ask("\nTake it back? [y/N] ")?.trim() ?? ""))
    throw new UsageError(`not confirmed; without a terminal, run 'muster undo ${number} --yes'`);
  const now = await clusterNow();
  if (numberOf(now.cib) !== numberOf(before.cib))
    throw new UsageError("the configuration has changed meanwhile; run the command again");
  if ((await verb(makeEnvironment(), OUTPUT)) !== 0) return 1;
  out(`\nChange ${number} is taken back.\n`);
  return tellOutcome(now, { services: [] }, performance.now() + 1000 * waitS);
}

function refuseMisfit(change: Undoable, cib: Element, { nowMs }: PcsEnvironment): void {
  const number = numberOf(change.after);
  if (change.passing !== undefined)
    throw new UsageError(
      `change ${number} has left nothing in the configuration; use 'muster move', or name an earlier change`,
    );
  const job = otherJob(cib, nowMs);
  if (job !== null) throw new UsageError(`not started: ${english(job)}`);
  const taken = takeBack(change, cib.clone());
  if (!taken.ok)
    throw new UsageError(
      `a later change has touched '${taken.error}' too, so change ${number} cannot be taken back alone; take back the later one first`,
    );
}
