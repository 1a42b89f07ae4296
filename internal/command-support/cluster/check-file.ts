/** The file with the last result of `muster check`. The check writes it on its own node, and the engines on all others. */
import {
  chmodSync,
  chownSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { clusterOwner, Paths, rootPrefix, underRoot } from "../../host/os/mod.ts";
import type { Finding } from "../../reports/status/mod.ts";

const RESULT_FILE = `${Paths.runFolder}/check.json`;

export interface Saved {
  /** Tell whether the cluster is still the one that was checked. */
  keys: { nodes: string; placement: string };
  /** The state of each node at that time. */
  states?: Record<string, string>;
  /** When all agents and fence devices were last asked, and when the check ended. */
  askedMs: number;
  endedMs: number;
  tookMs: number;
  /** Its processor time, which leaves out the wait for a silent node. */
  workedMs?: number;
  /** For how long the nodes and devices had then shown no new fault. */
  faultsAgeMs?: number;
  /** In seconds, from SBD's disks and settings. */
  msgwait?: number | undefined;
  watchdog?: number | undefined;
  /** A link was down, so some nodes and devices may not have been reached. */
  lackedLink?: boolean;
  /** Set while an agent is missing. The probe that finds it again changes nothing but this version. */
  cibVersion?: string | undefined;
  /** The second list is from the simulation of single failures. */
  findings: { lasting: Finding[]; ofFailures: Finding[] };
}

let kept: { stamp: string; saved: Saved } | null = null;

/** Null if there is none, or the caller may not read it. Its times are by this node's clock. */
export function readSaved(): Saved | null {
  try {
    const path = underRoot(RESULT_FILE);
    const { ino, mtimeMs: endedMs } = statSync(path);
    const stamp = `${ino} ${endedMs}`;
    if (kept?.stamp !== stamp) {
      const saved: Saved = JSON.parse(readFileSync(path, "utf8"));
      const askedMs = endedMs - (saved.endedMs - saved.askedMs);
      kept = { stamp, saved: { ...saved, askedMs, endedMs } };
    }
    return kept.saved;
  } catch {
    return null;
  }
}

/**
 * Root stays the owner, because it follows the advice in this file. The group haclient may read it, as it may
 * read the scheduler's inputs; commands show it only to those who may read the whole CIB.
 */
export function storeCheck(result: string, agoMs = 0): void {
  const path = underRoot(RESULT_FILE);
  const aside = `${path}.${process.pid}`;
  const group = process.getuid?.() === 0 && rootPrefix() === "" ? clusterOwner()?.gid : undefined;
  const ended = new Date(Date.now() - agoMs);
  try {
    rmSync(aside, { force: true });
    writeFileSync(aside, result, { flag: "wx", mode: 0o600 });
    if (group !== undefined) chownSync(aside, 0, group);
    chmodSync(aside, 0o640);
    utimesSync(aside, ended, ended);
    renameSync(aside, path);
  } catch {
    // With a full /run, the status says that the cluster has not been checked.
  }
}
