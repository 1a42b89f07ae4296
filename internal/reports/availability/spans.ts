/** What was true of each service and node over time, and how the records of several nodes become one. */
import { type Message, messageKey } from "../../foundations/messages/mod.ts";

/** From the weakest to the strongest: what one node saw beats another's ignorance, and an outage beats its absence. */
export const STATES = ["unknown", "serving", "planned", "unplanned"] as const;
export type State = (typeof STATES)[number];

export interface Condition {
  /** For a node, `serving` means online. */
  state: State;
  /** Where a service served; absent for one that serves on several nodes. */
  node?: string | undefined;
  /** With `unknown`: a node without quorum took it to be down for this reason. See {@link settled}. */
  cause?: Message | undefined;
  /** Only the order of events speaks for the cause. */
  isGuess?: boolean | undefined;
  /** It served on the recording node, which the others had lost. That beats the outage that they saw. */
  livedOn?: boolean | undefined;
}

export interface Span extends Condition {
  fromMs: number;
  toMs: number;
}

/** Spans in the order of time, which do not overlap. Between them, there was no such service or nobody kept a record. */
export type Lane = Span[];

/** By {@link laneKey}. */
export type Lanes = Map<string, Lane>;

/** Times are rounded to this. */
export const STEP_MS = 100;

export function laneKey(kind: "service" | "node", name: string): string {
  return `${kind} ${name}`;
}

export function namesIn(lanes: Lanes, kind: "service" | "node"): string[] {
  const prefix = laneKey(kind, "");
  return [...lanes.keys()].flatMap((key) =>
    key.startsWith(prefix) ? key.slice(prefix.length) : [],
  );
}

export function isDown({ state }: Condition): boolean {
  return state === "planned" || state === "unplanned";
}

export function lengthOf({ fromMs, toMs }: { fromMs: number; toMs: number }): number {
  return toMs - fromMs;
}

export function rounded(ms: number): number {
  return Math.round(ms / STEP_MS) * STEP_MS;
}

/** Cuts the period at these moments, and asks what held from each of them on. */
export function laneFrom(
  moments: readonly number[],
  period: { fromMs: number; toMs: number },
  conditionAt: (atMs: number) => Condition | null,
): Lane {
  const inner = moments.filter((ms) => ms > period.fromMs && ms < period.toMs);
  const cuts = [...new Set([period.fromMs, ...inner, period.toMs])].sort((a, b) => a - b);
  const lane: Lane = [];
  for (const [at, fromMs] of cuts.slice(0, -1).entries())
    append(lane, conditionAt(fromMs), rounded(fromMs), rounded(cuts[at + 1]!));
  return lane;
}

function append(lane: Lane, condition: Condition | null, fromMs: number, toMs: number): void {
  if (condition === null || toMs <= fromMs) return;
  const last = lane.at(-1);
  if (last?.toMs === fromMs && compare(last, condition) === 0) last.toMs = toMs;
  else lane.push({ ...condition, fromMs, toMs });
}

/** A total order, so that the result of a merge depends neither on who merges nor on the sequence. */
function compare(a: Condition, b: Condition): number {
  const rank = (each: Condition): number =>
    each.livedOn
      ? 2 * STATES.length
      : STATES.indexOf(each.state) + (isDown(each) && !each.isGuess ? STATES.length : 0);
  if (rank(a) !== rank(b)) return rank(a) - rank(b);
  if (a.node === b.node && a.cause === b.cause) return 0;
  const textOf = ({ node = "", cause }: Condition): string =>
    node + (cause ? messageKey(cause) : "");
  return Number(textOf(a) > textOf(b)) - Number(textOf(a) < textOf(b));
}

export function strongest(conditions: readonly Condition[]): Condition | null {
  return conditions.reduce<Condition | null>((a, b) => (a && compare(a, b) >= 0 ? a : b), null);
}

function mergeLane(one: Lane, other: Lane): Lane {
  const moments = [...one, ...other].flatMap(({ fromMs, toMs }) => [fromMs, toMs]);
  const cuts = [...new Set(moments)].sort((a, b) => a - b);
  const readers = [one, other].map((lane) => {
    let next = 0;
    return (atMs: number): Span | [] => {
      while (next < lane.length && lane[next]!.toMs <= atMs) next += 1;
      return next < lane.length && lane[next]!.fromMs <= atMs ? lane[next]! : [];
    };
  });
  const lane: Lane = [];
  for (const [at, fromMs] of cuts.slice(0, -1).entries())
    append(lane, strongest(readers.flatMap((read) => read(fromMs))), fromMs, cuts[at + 1]!);
  return lane;
}

/** Merging the same record again changes nothing, so any node may pass on all that it has. */
export function merge(all: readonly Lanes[]): Lanes {
  const merged: Lanes = new Map();
  for (const [key, lane] of all.flatMap((lanes) => [...lanes])) {
    const known = merged.get(key);
    const last = known?.at(-1);
    if (known === undefined)
      merged.set(
        key,
        lane.map((span) => ({ ...span })),
      );
    else if (last !== undefined && last.toMs > (lane[0]?.fromMs ?? Infinity))
      merged.set(key, mergeLane(known, lane));
    else for (const span of lane) append(known, span, span.fromMs, span.toMs);
  }
  return merged;
}

/**
 * For the record of all nodes. What a node without quorum missed may have run elsewhere. But if no node has seen it
 * serve, and it was still down when the quorum returned, then it was down all the time. The same holds if its
 * node had lost the clients' network, although it then serves as soon as that is back.
 */
export function settled(lanes: Lanes): Lanes {
  const settle = (lane: Lane): Lane => {
    const spans = [...lane];
    for (let at = spans.length - 2; at >= 0; at--) {
      const [span, next] = [spans[at]!, spans[at + 1]!];
      if (span.state !== "unknown" || !span.cause || next.fromMs !== span.toMs) continue;
      const isReconnected = span.cause.code === "network-check-failed" && next.state === "serving";
      if (isDown(next) || isReconnected) spans[at] = { ...span, state: "unplanned" };
    }
    const joined: Lane = [];
    for (const span of spans) append(joined, span, span.fromMs, span.toMs);
    return joined;
  };
  return new Map([...lanes].map(([key, lane]) => [key, settle(lane)]));
}

export function clip(lanes: Lanes, { fromMs, toMs }: { fromMs: number; toMs: number }): Lanes {
  const clipped = [...lanes].map(([key, lane]): [string, Lane] => [
    key,
    lane
      .filter((span) => span.toMs > fromMs && span.fromMs < toMs)
      .map((span) => ({
        ...span,
        fromMs: Math.max(span.fromMs, fromMs),
        toMs: Math.min(span.toMs, toMs),
      })),
  ]);
  return new Map(clipped.filter(([, lane]) => lane.length > 0));
}
