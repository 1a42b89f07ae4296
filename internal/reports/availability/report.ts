/** The figures of a period, for the command, the page and the metrics. */
import { english, type Message, say } from "../../foundations/messages/mod.ts";
import type { Availability } from "../status/mod.ts";
import {
  clip,
  isDown,
  type Lane,
  type Lanes,
  laneKey,
  lengthOf,
  type Span,
  type State,
} from "./spans.ts";

type Figures = Availability["services"][number];
export type Outage = Figures["longest"][number];

const MOST_LONGEST = 5;

/** Oldest first. An outage lasts from one time of service to the next, and is unplanned if any part of it was. */
export function outagesIn(lane: Lane): (Outage & { spans: Span[] })[] {
  const runs: Span[][] = [];
  for (const span of lane.filter(isDown))
    if (runs.at(-1)?.at(-1)?.toMs === span.fromMs) runs.at(-1)!.push(span);
    else runs.push([span]);
  return runs.map((all) => {
    const spans = withoutGuesses(all);
    const faults = spans.filter(({ state }) => state === "unplanned");
    const told = (faults.length > 0 ? faults : spans).reduce((a, b) =>
      lengthOf(b) > lengthOf(a) ? b : a,
    );
    const message = causeOf(told);
    const [fromMs, toMs] = [spans[0]!.fromMs, spans.at(-1)!.toMs];
    return { fromMs, toMs, planned: faults.length === 0, cause: english(message), message, spans };
  });
}

/** Two nodes date an outage a little differently, so a sliver of one's guess can remain beside the other's knowledge. */
function withoutGuesses(spans: Span[]): Span[] {
  const known = spans.find(({ isGuess }) => !isGuess);
  return spans.map((span) =>
    known && span.isGuess && lengthOf(span) <= 1_000
      ? { ...known, fromMs: span.fromMs, toMs: span.toMs }
      : span,
  );
}

function causeOf({ cause, isGuess }: Span): Message {
  if (cause === undefined) return say("availability.cause-not-kept");
  return isGuess && !cause.code.startsWith("availability.") ? say("probably", { cause }) : cause;
}

export function figuresOf(name: string, lane: Lane): Figures {
  const outages = outagesIn(lane);
  const spans = [...lane.filter((span) => !isDown(span)), ...outages.flatMap((each) => each.spans)];
  const timeIn = (state: State): number =>
    spans.reduce((sum, span) => sum + (span.state === state ? lengthOf(span) : 0), 0);
  const recordedMs = spans.reduce((sum, span) => sum + lengthOf(span), 0);
  const longestFirst = (a: Outage, b: Outage): number => lengthOf(b) - lengthOf(a);
  const unplanned = outages.filter(({ planned }) => !planned).length;
  return {
    name,
    sinceMs: lane[0]?.fromMs ?? null,
    available: recordedMs === 0 ? null : timeIn("serving") / recordedMs,
    servingMs: timeIn("serving"),
    plannedMs: timeIn("planned"),
    unplannedMs: timeIn("unplanned"),
    unknownMs: timeIn("unknown"),
    plannedOutages: outages.length - unplanned,
    unplannedOutages: unplanned,
    longest: [false, true]
      .flatMap((isPlanned) =>
        outages
          .filter(({ planned }) => planned === isPlanned)
          .sort(longestFirst)
          .slice(0, MOST_LONGEST),
      )
      .sort(longestFirst)
      .map(({ fromMs, toMs, planned, cause, message }) => ({
        fromMs,
        toMs,
        planned,
        cause,
        message,
      })),
  };
}

export function reportOf(
  all: Lanes,
  names: readonly string[],
  period: { fromMs: number; toMs: number },
): Omit<Availability, "unanswered"> {
  const lanes = clip(all, period);
  const services = names.map((name) => figuresOf(name, lanes.get(laneKey("service", name)) ?? []));
  return { ...period, services };
}

/** A service's availability, and how much time it rests on. */
export interface Share {
  available: number | null;
  recordedMs: number;
  downMs: number;
}

export function shareOf(figures: Omit<Figures, "name">): Share {
  const { available, servingMs, unknownMs, plannedMs, unplannedMs } = figures;
  const downMs = plannedMs + unplannedMs;
  return { available, recordedMs: servingMs + unknownMs + downMs, downMs };
}

/** Rounded down, so that a single lost second never reads as 100 %. */
export function percentText(available: number): string {
  return available === 1 ? "100" : (Math.floor(available * 100_000) / 1000).toFixed(3);
}

const LETTERS: Record<State, string> = { serving: "s", unknown: "u", planned: "p", unplanned: "f" };
/** From the mildest to the worst. */
const RANKS = "-supf";

/** A letter for the worst state in each of some periods of equal length; `-` where there is no record. */
export function stripOf(lane: Lane, fromMs: number, stepMs: number, count: number): string {
  const ranks = Array.from({ length: count }, () => 0);
  const down = outagesIn(lane).flatMap((each) => each.spans);
  for (const span of [...lane.filter((each) => !isDown(each)), ...down]) {
    const last = Math.min(count, Math.ceil((span.toMs - fromMs) / stepMs));
    for (let at = Math.max(0, Math.floor((span.fromMs - fromMs) / stepMs)); at < last; at++)
      ranks[at] = Math.max(ranks[at]!, RANKS.indexOf(LETTERS[span.state]));
  }
  return ranks.map((rank) => RANKS[rank]).join("");
}
