/** Gives the lines of one node's logs their time: they are stamped in local time, and without a year. */

import { readableInterval } from "../../foundations/base/mod.ts";
import { ownTextOf } from "../../foundations/events/mod.ts";
import { say } from "../../foundations/messages/mod.ts";
import { byTime, is, type Line, type Remark } from "./line.ts";
import { eventOfLine } from "./old-logs.ts";
import type { NodeClock } from "./types.ts";

const STAMP = String.raw`^(\w{3}) +(\d+) (\d\d):(\d\d):(\d\d(?:\.\d+)?)`;
const ENGINE = new RegExp(String.raw`${STAMP} [^\s[]+ \S+ *\[(\d+)\] (?:\(\w+\)\s+)?(\w+): (.*)$`);
const RING = new RegExp(String.raw`${STAMP} \[(\d+)\] \S+ corosync (\w+) +\[[\w ]+\] (.*)$`);
const MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");
/** Processes that share a log write a little out of order. */
const DISORDER_MS = 2_000;
/** A line further ahead of the next one is of the year before. */
const LARGEST_STEP_MS = 31 * 86_400_000;

/** The engine's and the ring's lines in one order. `remark` is told of steps of the clock. */
export function linesOf(node: string, log: string[], clock: NodeClock, remark: Remark): Line[] {
  const read = (form: RegExp): RegExpExecArray[] =>
    log.map((line) => form.exec(line)).filter((match) => match !== null);
  const engine = dated(node, read(ENGINE), clock, remark);
  const ring = dated(node, read(RING), clock, () => {});
  for (const line of ring) line.ofRing = true;
  placeWithinSeconds(ring, engine);
  return [...ring, ...engine].sort(byTime);
}

/** Goes backwards, since only the end of a log has a known date. */
function dated(node: string, matches: RegExpExecArray[], clock: NodeClock, remark: Remark): Line[] {
  const lines: Line[] = [];
  let [nextMs, stepsMs] = [clock.nowMs, 0];
  for (const match of matches.toReversed()) {
    const ms = timeOf(match, nextMs, clock);
    if (ms > nextMs + DISORDER_MS && lines.length > 0) {
      stepsMs += ms - nextMs;
      remark(say("clock-set-back", { node, duration: readableInterval(ms - nextMs) }));
    }
    nextMs = ms;
    const [pid, level, text] = [Number(match[6]), match[7]!, ownTextOf(match[8]!.trimEnd())];
    if (text === "") continue;
    lines.push({
      atMs: ms - stepsMs,
      node,
      level,
      text,
      event: eventOfLine(text),
      pid,
      setBackMs: stepsMs,
    });
  }
  return lines.reverse();
}

/** The latest time that the stamp can mean before `nextMs`: an hour comes twice when summer time ends. */
function timeOf(stamp: RegExpExecArray, nextMs: number, { zone }: NodeClock): number {
  const [day, hour, minute, seconds] = stamp.slice(2, 6).map(Number);
  const inYear = (year: number): number =>
    Date.UTC(year, MONTHS.indexOf(stamp[1]!), day, hour, minute) + Math.round(seconds! * 1000);
  const limitMs = nextMs + LARGEST_STEP_MS;
  const year = new Date(limitMs).getUTCFullYear();
  const localMs = inYear(year) > limitMs ? inYear(year - 1) : inYear(year);
  const readings = zone.flatMap(({ sinceMs, offset }, i) => {
    const ms = localMs - offset * 1000;
    return ms >= sinceMs && ms < (zone[i - 1]?.sinceMs ?? Infinity) ? [ms] : [];
  });
  const fitting = readings.find((ms) => ms <= nextMs + DISORDER_MS);
  return fitting ?? readings.at(-1) ?? localMs - (zone[0]?.offset ?? 0) * 1000;
}

/** With `timestamp: on` the ring has whole seconds: its memberships go by what the engine made of them. */
function placeWithinSeconds(ring: Line[], engine: Line[]): void {
  const partings = Map.groupBy(
    engine.filter((line) => is(line, "node-lost", "engine-lost", "fencing-ended")),
    ({ atMs }) => atMs - (atMs % 1000),
  );
  let previousMs = -Infinity;
  for (const line of ring) {
    const near = partings.get(line.atMs);
    const { left = [], joined = [] } = is(line, "membership") ? line.event : {};
    if (near && left.length > 0) line.atMs = near[0]!.atMs;
    else if (near && joined.length > 0) line.atMs = near.at(-1)!.atMs + 1;
    // A node's silence is counted from this line, whose stamp is half a second early on average.
    else if (!near && line.atMs % 1000 === 0 && is(line, "token-late")) line.atMs += 500;
    line.atMs = Math.max(line.atMs, previousMs);
    previousMs = line.atMs;
  }
}
