/** Whether a resource has been started or tested on a node with the settings that are there now. */
import type { StoredEvent } from "../../foundations/events/mod.ts";
import type { Collected } from "./collect.ts";
import { exactDigest } from "./content.ts";

/** A unit counts as started before its program has read a line, so a failure this soon is that of the start. */
const SOON_MS = 60_000;

export interface Start {
  beganMs: number;
  endedMs?: number;
  hasFailed?: boolean;
}

/** The fingerprints of the settings with which it last worked. */
export interface Trials {
  start?: { beganMs: number; fingerprint: string };
  tested?: string;
}

/** By resource. The events are the node's own, so they have the clock of its files. */
export function lastStarts(events: readonly StoredEvent[], node: string): Map<string, Start> {
  const starts = new Map<string, Start>();
  for (const { atMs, event } of events) {
    if (event.kind !== "operation" || event.node !== node) continue;
    const { resource, task, phase } = event;
    const start = starts.get(resource);
    if (task === "start" && phase === "began") starts.set(resource, { beganMs: atMs });
    else if (start && task === "start" && phase === "ended") start.endedMs ??= atMs;
    else if (start && phase === "failed" && atMs < (start.endedMs ?? atMs) + SOON_MS)
      start.hasFailed = true;
  }
  return starts;
}

/** `isInUse`: its last start here has read today's settings. */
export function fitnessOf(
  { files, foldersChangedMs }: Collected,
  known: Trials,
  last: Start | undefined,
  hasPassed: boolean | undefined,
): { isFit: boolean; isInUse: boolean; trials: Trials } {
  const written = [...files].filter(([, { isGenerated }]) => !isGenerated);
  const fingerprint = exactDigest(
    written
      .map(([path, { digest, mode, uid, gid }]) => `${path} ${digest} ${mode} ${uid} ${gid}`)
      .sort()
      .join("\n"),
  );
  const changedMs = Math.max(foldersChangedMs, ...written.map(([, file]) => file.changedMs));
  let { start, tested } = known;
  const isOfToday = last !== undefined && last.beganMs > changedMs;
  if (isOfToday && last.endedMs !== undefined) start = { beganMs: last.beganMs, fingerprint };
  if (last?.hasFailed && (isOfToday || start?.beganMs === last.beganMs)) start = undefined;
  if (hasPassed !== undefined) tested = hasPassed ? fingerprint : undefined;
  const hasStarted = start?.fingerprint === fingerprint;
  // A test does not try everything, so a start that has failed outweighs it.
  const hasFailed = isOfToday && last.hasFailed === true && !hasPassed;
  return {
    isFit: files.size === 0 || hasStarted || (tested === fingerprint && !hasFailed),
    isInUse: hasStarted && start!.beganMs === last?.beganMs,
    trials: { ...(start && { start }), ...(tested && { tested }) },
  };
}
