/** `muster node can-stop` and `muster node recovered`. */

import {
  doubtsOf,
  firstOf,
  Health,
  healthOf,
  lostSince,
  NO_CLUSTER,
  objections,
  type Snapshot,
  unknownAmong,
  untilChecked,
} from "../../internal/administration/work/mod.ts";
import { showingProgress } from "../../internal/command-support/cluster/mod.ts";
import { hasPartialView } from "../../internal/command-support/crm/mod.ts";
import { attempt, readText } from "../../internal/command-support/pcs/mod.ts";
import {
  addToResult,
  errOut,
  form,
  type Given,
  out,
  REPORT_OPTIONS,
  type Schema,
  UsageError,
  waitOption,
  writeUserFile,
} from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { LIVE_SITE } from "../../internal/operations/check/mod.ts";

const OPTIONS = {
  ...waitOption("900", "wait this long for the answer to become yes (0; without a number, 900)"),
  ...REPORT_OPTIONS,
} as const;

const STOP_OPTIONS = {
  save: {
    type: "string",
    valueHint: "FILE",
    description: "record the cluster's health for recovered",
  },
  "allow-down": {
    type: "string",
    valueHint: "A,B",
    default: "",
    description: "these resources may be down while NODE is",
  },
  ...OPTIONS,
} as const;

const result: Schema = (z) =>
  z.object({ answer: z.boolean(), reason: z.string().nullable(), doubts: z.array(z.string()) });

export const canStop = form({
  args: "NODE",
  about: `Says whether the cluster is in order and free of other planned work, and its services would survive
without NODE.`,
  options: STOP_OPTIONS,
  result,
  run: answerCanStop,
});

export const recovered = form({
  args: "FILE",
  about:
    "Says whether the status and a new check are as good as when 'can-stop --save' wrote FILE.",
  options: OPTIONS,
  result,
  run: ({ wait, _: [file] }) => answerRecovered(file!, wait),
});

async function answerCanStop(given: Given<typeof STOP_OPTIONS>): Promise<number> {
  const [node, save] = [given._[0]!, given.save];
  const expendable = given["allow-down"].split(",");
  const met = await awaited(given.wait, (now) => {
    if (!now.facts.nodes.some(({ name }) => name === node))
      throw new UsageError(`there is no node '${node}'; 'muster status' lists the nodes`);
    const unknown = unknownAmong(expendable, now);
    if (unknown !== null) throw new UsageError(unknown);
    return firstOf(objections(now, { kind: "drain", node, expendable }));
  });
  if (met === null) return 1;
  const saved =
    save === undefined ? null : attempt(() => writeUserFile(save, JSON.stringify(healthOf(met))));
  if (saved?.ok === false) throw new UsageError(`cannot write ${save}: ${saved.error}`);
  out(`Yes: the services survive without ${node}.\n`);
  return 0;
}

async function answerRecovered(file: string, wait: string | undefined): Promise<number> {
  const before = savedHealth(file);
  if ((await awaited(wait, (now) => firstOf(lostSince(before, now)))) === null) return 1;
  out("Yes: the cluster is as healthy as before.\n");
  return 0;
}

function savedHealth(file: string): Health {
  const text = readText(file);
  if (!text.ok) throw new UsageError(`cannot read ${file}: ${text.error}`);
  try {
    return Health.parse(JSON.parse(text.value));
  } catch {
    throw new UsageError(`${file} was not written by 'muster node can-stop --save'`);
  }
}

/** The cluster once it meets the condition. If it does not in time, prints why and returns null. */
async function awaited(
  wait: string | undefined,
  whyNot: (now: Snapshot) => string | null,
): Promise<Snapshot | null> {
  const seconds = wait ?? "0";
  if (!/^\d{1,5}$/.test(seconds)) throw new UsageError("--wait takes a number of seconds");
  if (await hasPartialView())
    throw new UsageError("the ACLs hide a part of the CIB from you; run it as root");
  const met = await showingProgress(
    untilChecked(LIVE_SITE, whyNot, { withinMs: 1000 * Number(seconds), isStrict: true }),
  );
  if (met.ok) {
    const doubts = [...doubtsOf(met.value, [])];
    addToResult({ answer: true, reason: null, doubts });
    for (const doubt of doubts) errOut(`Not known: ${printable(doubt)}\n`);
    return met.value;
  }
  if (met.error === NO_CLUSTER) throw new UsageError(met.error);
  addToResult({ answer: false, reason: met.error, doubts: [] });
  out(`No: ${printable(met.error)}.\n`);
  return null;
}
