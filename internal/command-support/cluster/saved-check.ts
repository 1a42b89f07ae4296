/** The result of the last check on this node, so that the page and `muster top` need not wait for one. */
import { readFileSync, statSync } from "node:fs";
import { md5 } from "../../base/mod.ts";
import { Paths, rootPrefix, underRoot } from "../../host/os/mod.ts";
import { type Facts, type Finding, finding } from "../../status/mod.ts";

/** What agents and fence devices have said counts for this long. */
const SURVEY_MS = 10 * 60_000;

/** An older result is not trusted, although nothing in the CIB has changed. */
const OUTDATED_MS = 3 * SURVEY_MS;

/** A command that prints the overview once waits this long for a check. */
export const QUICK_MS = 8_000;

export const RESULT_FILE = `${Paths.runFolder}/check.json`;
export const SURVEY_FILE = `${Paths.runFolder}/check-nodes.json`;

export interface Saved {
  /** Tell whether the cluster is still the one that was checked. */
  keys: Keys;
  askedMs: number;
  endedMs: number;
  tookMs: number;
  /** In seconds, from SBD's disks and settings. */
  msgwait?: number | undefined;
  watchdog?: number | undefined;
  /** Set while an agent is missing. The probe that finds it again changes nothing but this version. */
  cibVersion?: string | undefined;
  /** Those of single failures hold only while everything runs where it did. */
  findings: { lasting: Finding[]; ofFailures: Finding[] };
}

interface Keys {
  nodes: string;
  placement: string;
}

export function keysOf({ cibVersion, nodes, resources }: Facts): Keys {
  const configuration = cibVersion.replace(/\.\d+$/, "");
  const scores = nodes.map(({ attributes }) =>
    Object.entries(attributes).filter(([name]) => name.startsWith("master-")),
  );
  const places = resources.map(({ instances, failCounts }) => [instances, failCounts]);
  return {
    nodes: md5(JSON.stringify([configuration, nodes.map(({ name, state }) => [name, state])])),
    placement: md5(JSON.stringify([configuration, scores, places])),
  };
}

/** The check runs agents and reads keys. A sandbox belongs to whoever has started it. */
export function mayCheck(): boolean {
  return process.getuid?.() === 0 || rootPrefix() !== "";
}

let kept: { stamp: string; saved: Saved } | null = null;

/** Null if there is none, or the caller may not read it. */
export function readSaved(): Saved | null {
  try {
    const path = underRoot(RESULT_FILE);
    const { ino, mtimeMs } = statSync(path);
    const stamp = `${ino} ${mtimeMs}`;
    if (kept?.stamp !== stamp) kept = { stamp, saved: JSON.parse(readFileSync(path, "utf8")) };
    return kept.saved;
  } catch {
    return null;
  }
}

export function hasCurrentSurvey(saved: Saved | null, facts: Facts): saved is Saved {
  if (saved?.keys.nodes !== keysOf(facts).nodes) return false;
  const { askedMs, cibVersion = facts.cibVersion } = saved;
  return cibVersion === facts.cibVersion && Math.abs(Date.now() - askedMs) < SURVEY_MS;
}

export function isCurrent(saved: Saved | null, facts: Facts): boolean {
  return hasCurrentSurvey(saved, facts) && saved.keys.placement === keysOf(facts).placement;
}

export function savedFindings(facts: Facts): Finding[] {
  if (facts.engine !== "running") return [];
  const saved = readSaved();
  if (saved === null) return [finding("unchecked", facts.seenFrom)];
  const { lasting, ofFailures } = saved.findings;
  const keys = keysOf(facts);
  const isBehind =
    saved.keys.nodes !== keys.nodes ||
    saved.keys.placement !== keys.placement ||
    Math.abs(Date.now() - saved.askedMs) > OUTDATED_MS;
  return [
    ...(saved.keys.placement === keys.placement ? ofFailures : []),
    ...lasting,
    ...(isBehind ? [finding("unchecked", facts.seenFrom)] : []),
  ];
}
