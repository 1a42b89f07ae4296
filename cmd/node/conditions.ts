/** `muster node can-stop` and `muster node recovered`. */
import { printable } from "../../internal/base/mod.ts";
import { LIVE_SITE } from "../../internal/command-support/check/mod.ts";
import { hasPartialView } from "../../internal/command-support/crm/mod.ts";
import { attempt, readText } from "../../internal/command-support/pcs/mod.ts";
import {
  errOut,
  out,
  parseWords,
  UsageError,
  writeUserFile,
} from "../../internal/command-support/program/mod.ts";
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
} from "../../internal/work/mod.ts";

const WAIT = { wait: { type: "string", default: "0" } } as const;

export async function canStop(words: string[]): Promise<number> {
  const given = parseWords(words, {
    ...WAIT,
    save: { type: "string" },
    "allow-down": { type: "string", default: "" },
  });
  const {
    save,
    _: [node, ...stray],
  } = given;
  if (node === undefined || stray.length > 0)
    throw new UsageError("can-stop takes one node; see --help");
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

export async function recovered(words: string[]): Promise<number> {
  const {
    wait,
    _: [file, ...stray],
  } = parseWords(words, WAIT);
  if (file === undefined || stray.length > 0)
    throw new UsageError("recovered takes the file that 'can-stop --save' wrote; see --help");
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
  seconds: string,
  whyNot: (now: Snapshot) => string | null,
): Promise<Snapshot | null> {
  if (!/^\d{1,5}$/.test(seconds)) throw new UsageError("--wait takes a number of seconds");
  if (await hasPartialView())
    throw new UsageError("the ACLs hide a part of the CIB from you; run it as root");
  const met = await untilChecked(LIVE_SITE, whyNot, {
    withinMs: 1000 * Number(seconds),
    isStrict: true,
  });
  if (met.ok) {
    for (const doubt of doubtsOf(met.value, [])) errOut(`Not known: ${printable(doubt)}\n`);
    return met.value;
  }
  if (met.error === NO_CLUSTER) throw new UsageError(met.error);
  out(`No: ${printable(met.error)}.\n`);
  return null;
}
