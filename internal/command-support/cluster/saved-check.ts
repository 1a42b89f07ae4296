/** What the last result of `muster check` still says about the cluster as it is now. */
import { md5 } from "../../foundations/base/mod.ts";
import { rootPrefix } from "../../host/os/mod.ts";
import {
  acknowledgementOf,
  brokenLinks,
  type Facts,
  type Finding,
  finding,
} from "../../reports/status/mod.ts";
import { readSaved, type Saved } from "./check-file.ts";

/** What agents and fence devices have said counts for this long. */
const ANSWERS_MS = 10 * 60_000;
/** An older result is not trusted, although nothing in the CIB has changed. */
const OUTDATED_MS = 3 * ANSWERS_MS;
/** The repair of a machine or a device changes nothing in the CIB. So its fault is looked at again, less often the longer it lasts. */
const REPAIR = { leastMs: 30_000, shareOfAge: 1 / 4 };
/** A node that has just booted may be online a moment before its pcsd answers. */
const SILENCE_MS = 5_000;

export function keysOf({ cibVersion, nodes, resources }: Facts): Pick<Saved, "keys" | "states"> {
  const configuration = cibVersion.replace(/\.\d+$/, "");
  const scores = nodes.map(({ attributes }) =>
    Object.entries(attributes).filter(([name]) => name.startsWith("master-")),
  );
  const places = resources.map(({ instances, failCounts }) => [instances, failCounts]);
  const states = nodes.map(({ name, state }) => [name, state]);
  return {
    keys: {
      nodes: md5(JSON.stringify([configuration, states])),
      placement: md5(JSON.stringify([configuration, scores, places])),
    },
    states: Object.fromEntries(states),
  };
}

/** What the nodes have shown in the last check, however old it is. That is good enough for a warning. */
export async function lastFindings(): Promise<Finding[]> {
  return readSaved()?.findings.lasting ?? [];
}

/** The check runs agents and reads keys. A sandbox belongs to whoever has started it. */
export function mayCheck(): boolean {
  return process.getuid?.() === 0 || rootPrefix() !== "";
}

export function ageOf(atMs: number): number {
  return Math.abs(Date.now() - atMs);
}

export function hasRecentAnswers(saved: Saved | null): saved is Saved {
  return saved !== null && ageOf(saved.askedMs) < ANSWERS_MS;
}

function hasLinkReturned({ lackedLink = false }: Saved, { ring }: Facts): boolean {
  return lackedLink && ring !== null && brokenLinks(ring).length === 0;
}

function describes(saved: Saved, facts: Facts): boolean {
  if (hasLinkReturned(saved, facts)) return false;
  const { keys } = keysOf(facts);
  return saved.keys.nodes === keys.nodes && saved.keys.placement === keys.placement;
}

/** Whether a new check would be of no use. */
export function isCurrent(saved: Saved | null, facts: Facts): boolean {
  if (!hasRecentAnswers(saved) || !describes(saved, facts)) return false;
  if ((saved.cibVersion ?? facts.cibVersion) !== facts.cibVersion) return false;
  const faults = counting(faultsIn(saved.findings.lasting), facts);
  // More questions would only add to the load of a slow node.
  const isSilent = faults.some(({ kind, trait }) => trait === "incomplete" && kind !== "node-slow");
  const leastMs = isSilent ? SILENCE_MS : REPAIR.leastMs;
  const pauseMs = Math.max(leastMs, REPAIR.shareOfAge * (saved.faultsAgeMs ?? 0));
  return faults.length === 0 || ageOf(saved.endedMs) < pauseMs;
}

function faultsIn(findings: Finding[]): Finding[] {
  return findings.filter(({ severity, basis }) => severity !== "notice" && basis === "observed");
}

/** For how long the nodes and devices have shown no new fault, if a check now has these findings. */
export function faultsAge(saved: Saved | null, findings: Finding[]): number {
  const known = saved?.findings.lasting.map(({ id }) => id) ?? [];
  const isSame = saved !== null && faultsIn(findings).every(({ id }) => known.includes(id));
  return isSame ? (saved.faultsAgeMs ?? 0) + ageOf(saved.endedMs) : 0;
}

/** Without those that are acknowledged. */
function counting(findings: Finding[], facts: Facts): Finding[] {
  return findings.filter((each) => acknowledgementOf(each, facts) === null);
}

/**
 * Until the next check ends, the findings that a change does not affect stay, with a notice. The verdict
 * is unknown only if the result is missing or very old, or if a critical finding may or may not be over.
 */
export function savedFindings(facts: Facts): Finding[] {
  if (facts.engine !== "running") return [];
  const saved = readSaved();
  const unknown = finding("unchecked", facts.seenFrom);
  if (saved === null) return [unknown];
  const all = [...saved.findings.ofFailures, ...saved.findings.lasting];
  if (ageOf(saved.askedMs) > OUTDATED_MS) return [unknown, ...unaffected(all, saved, facts)];
  if (describes(saved, facts)) return all;
  const kept = unaffected(all, saved, facts);
  const dropped = all.filter((each) => each.severity === "critical" && !kept.includes(each));
  const { trait: _, ...notice } = unknown;
  return [...kept, dropped.length > 0 && counting(dropped, facts).length > 0 ? unknown : notice];
}

function unaffected(findings: Finding[], saved: Saved, facts: Facts): Finding[] {
  if (describes(saved, facts)) return findings;
  const [before, now] = [saved.states ?? {}, keysOf(facts).states ?? {}];
  const changed = Object.keys({ ...before, ...now }).filter((name) => before[name] !== now[name]);
  const ids = new Set([
    ...facts.resources.flatMap(({ id, parents }) => [id, ...parents]),
    ...facts.invalid,
  ]);
  return findings.filter(({ severity, trait, nodes, resources }) => {
    if (resources.length > 0 && !resources.some((id) => ids.has(id))) return false;
    // Its sentence and its command would name a node that has been removed.
    if (nodes.some((node) => node in before && !(node in now))) return false;
    // What the loss of one node would do depends on all the others, and on where everything runs.
    if (trait === "one-failure") return changed.length === 0 && severity !== "critical";
    if (trait !== "incomplete") return true;
    return !hasLinkReturned(saved, facts) && !nodes.some((node) => changed.includes(node));
  });
}
