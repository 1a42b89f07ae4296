/** When a node could see the cluster: its engine ran, had quorum, and had learned what runs where. */
import type { EventOf } from "../../foundations/events/mod.ts";
import { type Facts, instancesFound, is, isOfEngine, type Line } from "../timeline/mod.ts";

export interface Watch {
  fromMs: number;
  toMs: number;
  /** What the node found when the watch began. Null if it began before the period, or if the node has met nobody who could tell. */
  found: Omit<EventOf<"snapshot">, "kind" | "oldestMs"> | null;
}

interface Period {
  fromMs: number;
  toMs: number;
  wasWatching: boolean;
  /** When the node's engine was last known to run. */
  aliveMs: number;
  ignoresQuorum: boolean;
}

/** The ring reports quorum up to this long before the engines of its members have met. */
export const MEETING_MS = 10_000;
/** The losing side of a split has learned that within this time, or has been fenced. */
export const DOUBT_MS = 120_000;

/** A watch may end after the period. `facts` are those of one node. */
export function watchesOf(facts: Facts, period: Period): Watch[] {
  const lines = facts.lines.filter((line) => line.stored && (isOfEngine(line) || is(line, "gap")));
  const watches: Watch[] = [];
  let open: Omit<Watch, "toMs"> | null = period.wasWatching
    ? { fromMs: period.fromMs, found: null }
    : null;
  const close = (toMs: number): void => {
    if (open !== null && toMs > open.fromMs) watches.push({ ...open, toMs });
    open = null;
  };
  let [isQuorate, snapshot] = [period.wasWatching, -1];
  // A snapshot from before the loss of the quorum does not show what has stopped since.
  let isOutdated = false;
  for (const [at, line] of lines.entries()) {
    if (is(line, "engine-started", "engine-stopped", "ring-lost"))
      [isQuorate, snapshot] = [false, -1];
    if (is(line, "snapshot")) [snapshot, isOutdated] = [at, false];
    if (is(line, "quorum")) {
      isOutdated ||= isQuorate && !line.event.quorate;
      isQuorate = line.event.quorate;
    }
    if (line.atMs < period.fromMs) continue;
    const previousMs = lines[at - 1]?.atMs ?? period.fromMs;
    if (is(line, "engine-stopped")) close(line.atMs);
    else if (is(line, "gap")) close(previousMs);
    else if (is(line, "engine-started")) {
      const aliveMs = Math.min(line.atMs, Math.max(previousMs, line.event.lastAliveMs ?? 0));
      close(beforeDoubt(aliveMs, facts));
    } else if (is(line, "ring-lost") || !(isQuorate || period.ignoresQuorum))
      close(beforeDoubt(line.atMs, facts));
    else if (open === null && snapshot >= 0 && opens(lines, at))
      open = { fromMs: line.atMs, found: isOutdated ? null : foundAt(lines, snapshot) };
  }
  const lastMs = Math.max(period.aliveMs, lines.at(-1)?.atMs ?? 0);
  close(period.aliveMs >= period.toMs ? lastMs + 1 : beforeDoubt(lastMs, facts));
  return watches.filter(({ fromMs }) => fromMs < period.toMs);
}

/** Quorum can also come without a new member, as from a quorum device. */
function opens(lines: Line[], at: number): boolean {
  const line = lines[at]!;
  if (!is(line, "quorum")) return is(line, "snapshot");
  const meeting = lines.find((each, i) => i > at && is(each, "snapshot"));
  return meeting === undefined || meeting.atMs - line.atMs > MEETING_MS;
}

function foundAt(lines: Line[], at: number): Watch["found"] {
  const line = lines[at];
  return is(line, "snapshot")
    ? { members: line.event.members, instances: instancesFound(lines, at) }
    : null;
}

/** A node that is cut off takes the others for lost, although their services go on. */
function beforeDoubt(endMs: number, { losses }: Facts): number {
  const doubtful = losses.filter(
    ({ atMs, fenced, remote }) =>
      !fenced && !remote && atMs > endMs - DOUBT_MS && atMs < endMs + 1_000,
  );
  return Math.min(endMs, ...doubtful.map(({ silentMs }) => silentMs));
}
