import { recorded, type StoredEvent } from "../../foundations/events/mod.ts";
import { byTime, type Line, type Remark } from "./line.ts";
import { linesOf } from "./log-lines.ts";
import { isSameProcess, storedLines } from "./stored-times.ts";
import type { NodeClock, NodeRecords } from "./types.ts";

/** An event and its line in the log are stamped one after the other. */
const STAMP_MS = 50;

export function recordsOf(
  { node, log, events = [] }: NodeRecords,
  clock: NodeClock,
  remark: Remark,
): Line[] {
  const stored = storedLines(node, events, remark);
  const knowsSteps = stored.some(({ setBackMs }) => setBackMs !== 0);
  const logged = linesOf(node, log, clock, knowsSteps ? () => {} : remark);
  const lives = livesOf(events);
  // Every status reads thousands of events, so only the sentences that may be needed are made.
  const unparsed = new Set(
    logged.flatMap((line) => (line.event ? [] : [momentOf(line), momentOf(line) - 1])),
  );
  const texts = new Set(
    stored.flatMap((line) => (unparsed.has(momentOf(line)) ? recorded(line.event!).message : [])),
  );
  const isStored = ({ pid, atMs, setBackMs = 0, event, text, ofRing }: Line): boolean =>
    !ofRing &&
    (event !== undefined || texts.has(text)) &&
    lives.some(
      (life) =>
        life.pid === pid &&
        life.fromMs <= atMs + setBackMs &&
        atMs + setBackMs <= life.toMs + STAMP_MS,
    );
  return [...logged.filter((line) => !isStored(line)), ...stored].sort(byTime);
}

/** In steps of {@link STAMP_MS}, by the uncorrected clock. */
function momentOf({ atMs, setBackMs = 0 }: Line): number {
  return Math.floor((atMs + setBackMs) / STAMP_MS);
}

/** The times in which the store has all events of a process, by the uncorrected clock. */
function livesOf(events: StoredEvent[]): { pid: number; fromMs: number; toMs: number }[] {
  const lives: ReturnType<typeof livesOf> = [];
  for (const [i, each] of events.entries()) {
    const { pid, atMs, event } = each;
    if (!isSameProcess(events[i - 1], each) || event.kind === "gap")
      lives.push({ pid, fromMs: atMs, toMs: atMs });
    const life = lives.at(-1)!;
    [life.fromMs, life.toMs] = [Math.min(life.fromMs, atMs), Math.max(life.toMs, atMs)];
  }
  return lives;
}
