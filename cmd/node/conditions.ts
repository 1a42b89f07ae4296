/** `muster node can-stop` and `muster node recovered`. */
import { printable } from "../../internal/base/mod.ts";
import { newFindings } from "../../internal/command-support/check/mod.ts";
import {
  look,
  NO_CLUSTER,
  POLL_MS,
  savedFindings,
} from "../../internal/command-support/cluster/mod.ts";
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
  checkDoubts,
  Note,
  type Snapshot,
  unknownAmong,
  whyNotRecovered,
  whyNotRely,
  whyNotStop,
} from "../../internal/rolling/mod.ts";
import type { Facts, Finding } from "../../internal/status/mod.ts";

/** A check also asks the fence devices, so waiting does not repeat it at every look. */
const CHECK_PAUSE_MS = 15_000;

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
  let checked: Finding[] = [];
  let nextCheckMs = 0;
  const met = await awaited(given.wait, async (now) => {
    if (!now.facts.nodes.some(({ name }) => name === node))
      throw new UsageError(`there is no node '${node}'; 'muster status' lists the nodes`);
    const unknown = unknownAmong(expendable, now);
    if (unknown !== null) throw new UsageError(unknown);
    const why = whyNotStop(now, node, expendable);
    if (why !== null) return why;
    if (performance.now() >= nextCheckMs) {
      const found = await newFindings();
      if (!found.ok) return found.error;
      // Only root may run a check. For others, the last one has to do.
      checked = found.value ?? savedFindings(now.facts);
      nextCheckMs = performance.now() + CHECK_PAUSE_MS;
    }
    // The check takes a while, and longest if a node has died meanwhile.
    const later = await look();
    if (later === null) return NO_CLUSTER;
    return whyNotStop(later, node, expendable) ?? whyNotRely(later, checked, node, expendable);
  });
  if (met === null) return 1;
  for (const doubt of checkDoubts(checked)) errOut(`Not known: ${printable(doubt)}\n`);
  const saved =
    save === undefined ? null : attempt(() => writeUserFile(save, JSON.stringify(met.facts)));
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
  const before = savedFacts(file);
  if ((await awaited(wait, (now) => whyNotRecovered(before, now))) === null) return 1;
  out("Yes: the cluster is as healthy as before.\n");
  return 0;
}

function savedFacts(file: string): Facts {
  const text = readText(file);
  if (!text.ok) throw new UsageError(`cannot read ${file}: ${text.error}`);
  try {
    return Note.shape.before.parse(JSON.parse(text.value));
  } catch {
    throw new UsageError(`${file} was not written by 'muster node can-stop --save'`);
  }
}

/** The cluster once it meets the condition. If it does not in time, prints why and returns null. */
async function awaited(
  seconds: string,
  whyNot: (now: Snapshot) => Promise<string | null> | string | null,
): Promise<Snapshot | null> {
  if (!/^\d{1,5}$/.test(seconds)) throw new UsageError("--wait takes a number of seconds");
  if (await hasPartialView())
    throw new UsageError("the ACLs hide a part of the CIB from you; run it as root");
  for (const endMs = performance.now() + 1000 * Number(seconds); ; await Bun.sleep(POLL_MS)) {
    const now = await look();
    const why = now === null ? NO_CLUSTER : await whyNot(now);
    if (why === null) return now;
    if (performance.now() < endMs) continue;
    if (now === null) throw new UsageError(why);
    out(`No: ${printable(why)}.\n`);
    return null;
  }
}
