/** `muster undo`: the last changes in words, from this node's checkpoints, and the way back from one. */
import {
  changeSummary,
  isTemporary,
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
  confirm,
  form,
  type Given,
  out,
  ownCommand,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { english } from "../../internal/messages/mod.ts";
import {
  localText,
  type PcsContext,
  type PcsEnvironment,
  predict,
  predictionText,
  runAsVerb,
  savedConfigurations,
  stopFirst,
} from "../../internal/pcs/mod.ts";
import type { Element } from "../../internal/xml/mod.ts";
import {
  carryOut,
  clusterNow,
  EXIT,
  type Job,
  OPTIONS,
  OUTPUT,
  print,
  result,
  showPrediction,
  waitSeconds,
} from "./job.ts";

const MOST_SHOWN = 10;

const UNDO_OPTIONS = {
  list: { type: "boolean", description: "only list the last changes" },
  ...OPTIONS,
  force: { type: "boolean", description: "delete a resource even if the cluster cannot stop it" },
} as const;

export const main = ownCommand({
  forms: {
    "": form({
      args: "[NUMBER]",
      about: `Lists the last changes of the configuration, and takes back the newest, or the one with that number. It
shows what the cluster would do, and asks first. Later changes stay, and so does what agents have written. A deleted
service comes back running, and a new one is stopped before it is deleted. An undo is a change too, so a second one
takes it back. Moves and restarts leave nothing in the configuration, so they are not listed.`,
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

function describe({ before, after, atMs }: Undoable): {
  number: number;
  atMs: number;
  author: string;
  edits: string[];
} {
  const [user, node] = [after.get("update-user"), after.get("update-origin")];
  const edits = changeSummary(before, after);
  return {
    number: numberOf(after),
    atMs,
    author: user ? `${user} on ${node}` : "unknown",
    edits: edits.length > 0 ? edits : ["changed an order or a detail"],
  };
}

/** Newest last. The engine writes its files in the background, so the live CIB may be newer than all. */
async function lastVersions(env: PcsEnvironment, live: Element): Promise<SavedVersion[]> {
  const saved = await savedConfigurations(env);
  if (!saved.ok)
    throw new UsageError(`cannot read the checkpoints: ${saved.error}; run it as root`);
  const versions: SavedVersion[] = [...saved.value, { cib: live, atMs: env.nowMs }];
  // After a restore from a backup, the numbers begin again.
  const begin = versions.findLastIndex(
    ({ cib }, at) => at > 0 && numberOf(cib) < numberOf(versions[at - 1]!.cib),
  );
  return versions.slice(Math.max(begin, 0));
}

async function undo(given: Given<typeof UNDO_OPTIONS>): Promise<number> {
  waitSeconds(given);
  const before = await clusterNow();
  if (await hasPartialView())
    throw new UsageError("the ACLs hide a part of the CIB from you; run it as root");
  const env = makeEnvironment();
  const versions = await lastVersions(env, before.cib);
  const all = undoableChanges(versions);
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
  if (
    asked === undefined &&
    versions.some(({ cib }) => isTemporary(cib) && numberOf(cib) > number)
  ) {
    const note =
      "a later move or restart has left nothing to take back; 'muster move' moves a service back";
    // The script means that move, and an older change may be the creation of the service.
    if (given.yes && !given["dry-run"])
      throw new UsageError(`${note}, and 'muster undo ${number}' takes back the change before it`);
    out(`\nNote: ${note}.\n`);
  }
  const later = all.slice(all.indexOf(chosen) + 1);
  const other = otherJob(before.cib, env.nowMs);
  if (other !== null) throw new UsageError(`not started: ${english(other)}`);
  const undone = before.cib.clone();
  const taken = takeBack(chosen, later, undone);
  if (!taken.ok)
    throw new UsageError(
      `a later change has touched '${taken.error}' too, so change ${number} cannot be taken back alone; change it with pcs or 'muster apply'`,
    );
  const doomed = deletedBy(before.cib, undone).map(({ id }) => id);
  // A script means its own last command, and that one may have changed nothing.
  if (asked === undefined && given.yes && !given["dry-run"] && doomed.length > 0)
    throw new UsageError(
      `not started: taking back change ${number} deletes ${doomed.join(", ")}; if you mean that, run 'muster undo ${number} --yes'`,
    );
  out(`\nTaking back change ${number}:\n\n`);
  const verb = (context: PcsContext): Promise<void> =>
    withoutResources(context, undone, given.force === true, (cib) => {
      const again = takeBack(chosen, later, cib);
      if (!again.ok) context.die(`'${again.error}' has been changed meanwhile`);
    });
  const job: Job = (where, output) => runAsVerb(where, output, verb);
  const prediction = await predict(job, env, OUTPUT);
  if (given["dry-run"] || prediction.code !== 0) return showPrediction(prediction);
  // The list has said in words what the prediction has as XML.
  out(predictionText({ ...prediction, configuration: [] }, false));
  const refusal = given.yes ? null : confirm("\nTake it back? [y/N] ");
  if (refusal !== null) throw new UsageError(`not started: ${refusal}`);
  const now = await clusterNow();
  if (numberOf(now.cib) !== numberOf(before.cib))
    throw new UsageError("the configuration has changed meanwhile; run the command again");
  return carryOut(job, given, now, {
    services: [],
    done: `Change ${number} is taken back.`,
    givenUp: () => `Change ${number} has not been taken back.`,
  });
}

/** A group or a clone may go while its members run on, so only primitives and bundles count. */
function deletedBy(cib: Element, wanted: Element): Element[] {
  return [...cib.ensure("configuration").ensure("resources").walk()].filter(
    ({ name, id }) => ["primitive", "bundle"].includes(name) && wanted.byId(id, name) === null,
  );
}

/** Makes a change whose result is `wanted`. What it deletes is stopped first, since orphans stop in no order. */
async function withoutResources(
  context: PcsContext,
  wanted: Element,
  force: boolean,
  change: (cib: Element) => void,
): Promise<void> {
  const leaving = deletedBy(await context.cib(), wanted);
  const originals = leaving.map((each) => each.clone());
  await stopFirst(context, leaving, force, async () => {
    const cib = await context.cib();
    // Their stop is no later change.
    for (const each of originals) cib.byId(each.id, each.name)?.replaceWith(each);
    change(cib);
    await context.pushCib();
  });
}
