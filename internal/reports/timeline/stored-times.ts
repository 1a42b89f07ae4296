/** Dates stored events. Each has the time of both clocks of its process, which shows where the wall clock was set. */

import { readableInterval } from "../../foundations/base/mod.ts";
import type { StoredEvent } from "../../foundations/events/mod.ts";
import { say } from "../../foundations/messages/mod.ts";
import type { Line, Remark } from "./line.ts";

/** Smaller differences between the two clocks are no step. */
const STEP_MS = 2_000;

export function isSameProcess(earlier: StoredEvent | undefined, later: StoredEvent): boolean {
  return (
    earlier?.pid === later.pid &&
    earlier.upMs <= later.upMs &&
    later.event.kind !== "engine-started"
  );
}

/**
 * For the last engine, the clock is taken to be right now. For each earlier one, it is taken to be right
 * as it was most of the time, or as it was at the end if it had been put back to that. Neither holds if
 * that engine would then have ended after the next began.
 */
export function storedLines(node: string, events: StoredEvent[], remark: Remark): Line[] {
  const corrections = new Map<StoredEvent, number>();
  const remarkStep = (backMs: number): void => {
    const duration = readableInterval(Math.round(Math.abs(backMs) / 1000) * 1000);
    remark(say(backMs > 0 ? "clock-set-back" : "clock-set-forward", { node, duration }));
  };
  let [nextMs, nextErrorMs] = [Infinity, 0];
  for (const life of runsOf(events.filter(isOfEngine), isSameProcess).reverse()) {
    const spans = runsOf(life, hasSameOffset);
    const wasPutBack = spans.slice(0, -1).some((span) => hasSameOffset(span[0]!, life.at(-1)!));
    const right = nextMs === Infinity || wasPutBack ? spans.at(-1)! : longest(spans);
    const errorOf = (span: StoredEvent[]): number => offsetOf(span[0]!) - offsetOf(right[0]!);
    const leastMs = Math.max(0, life.at(-1)!.atMs - errorOf(spans.at(-1)!) - nextMs);
    // The next engine's clock was ahead at first. If that explains the overlap, it was so before, too.
    const carriedMs = nextErrorMs - errorOf(spans.at(-1)!);
    const isCarried = leastMs > STEP_MS && carriedMs >= leastMs;
    const overlapMs = isCarried ? carriedMs : leastMs;
    if (overlapMs > STEP_MS && !isCarried) remarkStep(overlapMs);
    for (const [i, span] of spans.entries()) {
      if (i > 0) remarkStep(errorOf(spans[i - 1]!) - errorOf(span));
      const ms = errorOf(span) + overlapMs;
      if (ms !== 0) for (const each of span) corrections.set(each, ms);
    }
    nextErrorMs = errorOf(spans[0]!) + overlapMs;
    nextMs = life[0]!.atMs - nextErrorMs;
  }
  return events.map((each) => {
    const setBackMs = corrections.get(each) ?? 0;
    return {
      atMs: each.atMs - setBackMs,
      node,
      level: "",
      text: "",
      event: each.event,
      stored: true,
      setBackMs,
    };
  });
}

/** Only the engine records an event at each step of the clock. */
export function isOfEngine({ event }: Pick<Line, "event">): boolean {
  return (
    event !== undefined &&
    !event.kind.startsWith("sbd-") &&
    event.kind !== "file-changed" &&
    event.kind !== "gap"
  );
}

function offsetOf({ atMs, upMs }: StoredEvent): number {
  return atMs - upMs;
}

function hasSameOffset(a: StoredEvent, b: StoredEvent): boolean {
  return Math.abs(offsetOf(a) - offsetOf(b)) <= STEP_MS;
}

function runsOf(
  events: StoredEvent[],
  continues: (earlier: StoredEvent, later: StoredEvent) => boolean,
): StoredEvent[][] {
  const runs: StoredEvent[][] = [];
  for (const [i, each] of events.entries()) {
    if (i > 0 && continues(events[i - 1]!, each)) runs.at(-1)!.push(each);
    else runs.push([each]);
  }
  return runs;
}

function longest(spans: StoredEvent[][]): StoredEvent[] {
  const lengths = spans.map((span, i) => (spans[i + 1]?.[0] ?? span.at(-1)!).upMs - span[0]!.upMs);
  return spans[lengths.indexOf(Math.max(...lengths))]!;
}
