/** Which sequences of events are tried: all ordered pairs, all short sequences around a cut, and samples of longer ones. */
import type { SeededRandom } from "../random.ts";
import { type ClusterName, namesOf } from "./clusters.ts";
import { EVENTS } from "./events.ts";

/** An event with its node, such as `cut:node2`, and when it begins and ends, in seconds. */
export interface Occurrence {
  what: string;
  from: number;
  /** Null for a momentary event. */
  until: number | null;
}

export interface Sequence {
  cluster: ClusterName;
  seed: number;
  events: Occurrence[];
}

/** The database begins here, because a split goes to the lowest node if nothing else decides it. */
export const FIRST_PRIMARY = "node2";
/** Longer than a failover. */
const HOLD_S = 40;
/** By then a node that is cut off has lost its quorum, and is not yet reset. */
const EMPTYING_S = 10;

type Phase = [secondBegins: number, firstEnds: number, secondEnds: number];
const overlapping = (from: number): Phase => [from, from + HOLD_S, from + 2 * HOLD_S];
/** The second event begins after the failover, and outlasts the first. */
const AFTER_THE_FAILOVER = overlapping(HOLD_S);
const PHASES = [AFTER_THE_FAILOVER, overlapping(EMPTYING_S)];
/** Before the first is noticed; wholly within the first; and while the cluster recovers from it. */
const FURTHER_PHASES: Phase[] = [
  overlapping(0.3),
  [HOLD_S, 3 * HOLD_S, 2 * HOLD_S],
  [HOLD_S + 3, HOLD_S, 2 * HOLD_S],
];

export function partsOf(what: string): { name: string; node: string } {
  const [name = "", node = ""] = what.split(":");
  return { name, node };
}

/** Such as `pair 1 cut:node2@0-80 power-loss:node1@40-120`, which `enumerate.ts` takes as its arguments. */
export function printSequence({ cluster, seed, events }: Sequence): string {
  const words = events.map(
    ({ what, from, until }) => `${what}@${from}${until === null ? "" : `-${until}`}`,
  );
  return [cluster, seed, ...words].join(" ");
}

export function parseSequence([cluster, seed, ...words]: string[]): Sequence {
  const events = words.map((word) => {
    const [, what = "", from, until] = /^(.*)@([\d.]+)(?:-([\d.]+))?$/.exec(word) ?? [];
    if (!Object.hasOwn(EVENTS, partsOf(what).name))
      throw new Error(
        `'${word}' is not EVENT[:NODE]@SECOND[-SECOND]; the events are ${Object.keys(EVENTS).join(", ")}`,
      );
    return { what, from: Number(from), until: until === undefined ? null : Number(until) };
  });
  return { cluster: cluster as ClusterName, seed: Number(seed), events };
}

function occurrence(what: string, from: number, until: number): Occurrence {
  return { what, from, until: EVENTS[partsOf(what).name]!.isMomentary ? null : until };
}

/** The events of that cluster, each on these nodes. */
function eventsOn(cluster: ClusterName, nodes: string[], withSteps = false): string[] {
  return Object.entries(EVENTS)
    .filter(([, { fits, isStep }]) => (fits?.(cluster) ?? true) && (withSteps || !isStep))
    .flatMap(([name, { strikes }]) =>
      strikes.flatMap((kind) =>
        kind === "cluster"
          ? name
          : (kind === "all" ? ["all"] : nodes).map((node) => `${name}:${node}`),
      ),
    );
}

/**
 * Each event alone, and each ordered pair in each phase. The third of three nodes is like the first, so no event strikes it.
 * `isQuick` leaves only the common events, in one phase.
 */
export function* pairs(cluster: ClusterName, isQuick: boolean): Generator<Occurrence[]> {
  const isCommon = (what: string): boolean => EVENTS[partsOf(what).name]!.isCommon === true;
  const all = eventsOn(cluster, ["node1", FIRST_PRIMARY]);
  for (const what of all) yield [occurrence(what, 0, HOLD_S)];
  for (const first of all)
    for (const second of all) {
      const areCommon = isCommon(first) && isCommon(second);
      if (isQuick && !areCommon) continue;
      const phases = isQuick
        ? [AFTER_THE_FAILOVER]
        : [...PHASES, ...(areCommon ? FURTHER_PHASES : [])];
      for (const [from, firstEnd, secondEnd] of phases) {
        const one = occurrence(first, 0, firstEnd);
        if (first !== second || (one.until ?? 0) < from)
          yield [one, occurrence(second, from, secondEnd)];
      }
    }
}

/**
 * Up to three stops, starts, crashes and beginnings of maintenance on the node with the shop, after it has been cut off.
 * Before that it may be in maintenance, or have a stop that lies. `isQuick` leaves up to two, once the node knows of the cut.
 */
export function* aroundACut(_: ClusterName, isQuick: boolean): Generator<Occurrence[]> {
  const on = (name: string): string => `${name}:node1`;
  const steps = ["stop-engine", "stop-cluster", "start-engine", "kill-engine", "maintenance"].map(
    on,
  );
  const before = ["maintenance", ...["maintenance", "lying-stop", "leaving-stop"].map(on)];
  const cut = occurrence(on("cut"), 2, 2 * HOLD_S);
  for (const state of [[], ...before.map((what) => [occurrence(what, 0, HOLD_S)])])
    for (const from of isQuick ? [EMPTYING_S] : [3, EMPTYING_S])
      for (const chosen of choices(steps, isQuick ? 2 : 3))
        yield [
          ...state,
          cut,
          ...chosen.map((what, at) => occurrence(what, from + 1.5 * at, 2 * HOLD_S)),
        ];
}

/** The lists of one to `most` of these, without the same one twice in a row. */
function* choices(all: string[], most: number, begun: string[] = []): Generator<string[]> {
  for (const next of all.filter((each) => each !== begun.at(-1))) {
    yield [...begun, next];
    if (most > 1) yield* choices(all, most - 1, [...begun, next]);
  }
}

/** A longer sequence on any nodes, in which events overlap by chance. */
export function sample(cluster: ClusterName, random: SeededRandom): Occurrence[] {
  const all = eventsOn(cluster, namesOf(cluster), true);
  const events: Occurrence[] = [];
  for (let [left, from] = [random.between(3, 12), 0]; left > 0; left--) {
    const what = random.pick(all);
    const isFree = events.every((each) => each.what !== what || (each.until ?? 0) < from);
    if (isFree) events.push(occurrence(what, from, from + random.pick([3, 12, 25, 60, 120])));
    from += random.pick([0.5, 3, 8, 15, 30, 60, 120]);
  }
  return events;
}
