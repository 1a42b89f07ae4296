/** The file of one month, by UTC. The nodes also exchange their records in this form. */
import { z } from "zod";
import {
  asMessage,
  english,
  isKnown,
  type Message,
  messageKey,
} from "../../foundations/messages/mod.ts";
import { clip, type Lane, type Lanes, lengthOf, type Span, STATES, STEP_MS } from "./spans.ts";

/** The present month and the twelve before it. */
export const MONTHS_KEPT = 13;
/** Together, these keep a month under one mebibyte. */
const MOST_SPANS = 20_000;
const MOST_CAUSE_BYTES = 400 * 1024;
const LONGEST_CAUSE = 500;

export const MonthName = z.string().regex(/^\d{4}-\d\d$/);

/** A later release may have codes that this one lacks. */
export const StoredCause = z.custom<Message>(isKnown);

const index = z.int().min(-1);
const Month = z.object({
  format: z.literal(1),
  nodes: z.array(z.string()),
  causes: z.array(z.object({ text: z.string(), message: z.unknown().optional() })),
  /** A span has its distance from the one before and its length in steps, its state, its node or cause, and 1 for a guess or 2 for `livedOn`. */
  lanes: z.array(
    z.tuple([
      z.string(),
      z.array(
        z.tuple([z.int().min(0), z.int().min(1), z.int().min(0).lt(STATES.length), index, z.int()]),
      ),
    ]),
  ),
});

export function monthOf(ms: number): string {
  return new Date(ms).toISOString().slice(0, 7);
}

export function periodOfMonth(name: string): { fromMs: number; toMs: number } {
  const [year, month] = name.split("-").map(Number);
  return { fromMs: Date.UTC(year!, month! - 1), toMs: Date.UTC(year!, month!) };
}

/** By the name of each month that they reach into, but no more than are kept. */
export function byMonth(lanes: Lanes): Map<string, Lanes> {
  const ends = [...lanes.values()].flatMap((lane) => lane.at(-1)?.toMs ?? []);
  const months = new Map<string, Lanes>();
  for (let ms = Math.max(0, ...ends), count = 0; ms > 0 && count < MONTHS_KEPT; count++) {
    const period = periodOfMonth(monthOf(ms - 1));
    const part = clip(lanes, period);
    if (part.size > 0) months.set(monthOf(period.fromMs), part);
    ms = period.fromMs;
  }
  return months;
}

export function printLanes(all: Lanes): string {
  const lanes = [...withinLimit(all)].sort(([a], [b]) => (a < b ? -1 : 1));
  const spans = lanes.flatMap(([, lane]) => lane);
  const nodes = [...new Set(spans.flatMap(({ node }) => node ?? []))];
  const causes = new Map<string, { at: number; text: string; message?: Message }>();
  let room = MOST_CAUSE_BYTES;
  // Where not all causes fit, those of the longest outages are kept.
  for (const { cause } of spans.toSorted((a, b) => lengthOf(b) - lengthOf(a))) {
    if (cause === undefined || causes.has(messageKey(cause))) continue;
    const text = english(cause);
    const entry =
      text.length > LONGEST_CAUSE
        ? { text: `${text.slice(0, LONGEST_CAUSE)}…` }
        : { text, message: cause };
    room -= new TextEncoder().encode(JSON.stringify(entry)).length;
    if (room < 0) break;
    causes.set(messageKey(cause), { at: causes.size, ...entry });
  }
  const row = (
    { fromMs, toMs, state, node, cause, isGuess, livedOn }: Span,
    at: number,
    lane: Lane,
  ): number[] => [
    (fromMs - (lane[at - 1]?.toMs ?? 0)) / STEP_MS,
    (toMs - fromMs) / STEP_MS,
    STATES.indexOf(state),
    cause ? (causes.get(messageKey(cause))?.at ?? -1) : nodes.indexOf(node ?? ""),
    livedOn ? 2 : Number(isGuess === true),
  ];
  return JSON.stringify({
    format: 1,
    nodes,
    causes: [...causes.values()].map(({ text, message }) => ({ text, message })),
    lanes: lanes.map(([key, lane]) => [key, lane.map(row)]),
  });
}

/** Null if the text is damaged, or has a later format. */
export function parseLanes(text: string): Lanes | null {
  let month: z.infer<typeof Month>;
  try {
    month = Month.parse(JSON.parse(text));
  } catch {
    return null;
  }
  const causes = month.causes.map(({ text, message }) =>
    isKnown(message) ? message : asMessage(text),
  );
  return new Map(
    month.lanes.map(([key, rows]) => {
      let toMs = 0;
      const lane = rows.map(([distance, length, number, about, guess]): Span => {
        const [fromMs, state] = [toMs + distance * STEP_MS, STATES[number]!];
        toMs = fromMs + length * STEP_MS;
        if (state === "serving")
          return {
            fromMs,
            toMs,
            state,
            node: month.nodes[about],
            livedOn: guess === 2 || undefined,
          };
        return { fromMs, toMs, state, cause: causes[about], isGuess: guess === 1 || undefined };
      });
      return [key, lane];
    }),
  );
}

/** The older half of the busiest lane becomes unknown, so that one flapping service costs the others nothing. */
function withinLimit(all: Lanes): Lanes {
  const lanes = new Map(all);
  for (;;) {
    const sorted = [...lanes].sort(([, a], [, b]) => b.length - a.length);
    const [key, lane] = sorted[0] ?? ["", []];
    if (sorted.reduce((sum, [, { length }]) => sum + length, 0) <= MOST_SPANS || lane.length < 4)
      return lanes;
    const half = lane.length >> 1;
    const blank: Span = { fromMs: lane[0]!.fromMs, toMs: lane[half - 1]!.toMs, state: "unknown" };
    lanes.set(key, [blank, ...lane.slice(half)]);
  }
}
