/** The times in which each resource ran nowhere. The timeline knows those that it saw begin; the others are added here. */
import { isUnreached } from "../../engine/health/mod.ts";
import { say } from "../../foundations/messages/mod.ts";
import { takesNoWrites } from "../status/mod.ts";
import {
  type Downtime,
  downtimesOf,
  is,
  type Line,
  type Operation,
  showsUp,
  unreachedTimes,
} from "../timeline/mod.ts";
import type { Scene } from "./scene.ts";
import { type Role, roleKey } from "./setups.ts";
import type { Condition } from "./spans.ts";
import { MEETING_MS, type Watch } from "./watches.ts";

export interface Hole {
  fromMs: number;
  /** Infinite while it lasts. */
  toMs: number;
  /** Null for a resource that has yet to run for the first time. */
  condition: Condition | null;
}

/** A monitor that fails sooner has got an answer. */
const SLOW_MS = 1_000;
const UNKNOWN: Condition = { state: "unknown" };
const FOUND_DOWN: Condition = {
  state: "unplanned",
  cause: say("availability.found-down"),
  isGuess: true,
};

/** By role. */
export function holesOf(scene: Scene): Map<string, Hole[]> {
  const { facts, period, before, setups } = scene;
  const downtimes = Map.groupBy(downtimesOf(facts, period.fromMs), roleKey);
  const operations = Map.groupBy(
    facts.operations.filter(({ atMs }) => atMs >= period.fromMs),
    ({ resource }) => resource,
  );
  const doubts = Map.groupBy(unreachedTimes(facts, "doubted"), roleKey);
  const carried = new Map(before.down);
  const holes = new Map<string, Hole[]>();
  for (const { services, fromMs: bornMs } of setups)
    for (const role of [...services.values()].flatMap(({ roles }) => roles)) {
      const key = roleKey(role);
      if (holes.has(key)) continue;
      const own = operations.get(role.resource) ?? [];
      const seen = seenHoles(role, downtimes.get(key) ?? [], carried.has(key), scene);
      // The events still tell of the outage that was carried over, and so of its end, which need not be an operation.
      const isTold = seen.some(
        ({ fromMs, toMs }) => fromMs <= period.fromMs && period.fromMs < toMs && toMs < Infinity,
      );
      const all = [
        ...seen,
        ...(doubts.get(key) ?? []).map(({ fromMs, toMs }) => ({
          fromMs,
          toMs: toMs ?? Infinity,
          condition: UNKNOWN,
        })),
        ...failingHoles(downtimes.get(key) ?? [], own),
        ...unseenHoles(
          role,
          own,
          { bornMs, carried: isTold ? undefined : carried.get(key) },
          scene,
        ),
      ];
      holes.set(key, corrected(role, all, own, scene));
    }
  return holes;
}

function finds({ found }: Watch, { resource, promoted }: Role): boolean {
  return (
    found?.instances.some((each) => each.resource === resource && (each.promoted || !promoted)) ===
    true
  );
}

/** When the node came back and found it running. */
function foundMs(role: Role, sinceMs: number, { watches }: Scene): number {
  return watches.find((watch) => watch.fromMs > sinceMs && finds(watch, role))?.fromMs ?? Infinity;
}

/** No operation shows the end of a database's wait for a standby, nor that an address is reached again. */
function servesAgainMs({ resource }: Role, sinceMs: number, { facts }: Scene): number {
  const isEnd = (line: Line): boolean =>
    is(line, "commits-changed", "reach-changed") &&
    line.event.resource === resource &&
    line.event.state !== "waiting";
  return facts.lines.find((line) => line.atMs >= sinceMs && isEnd(line))?.atMs ?? Infinity;
}

function seenHoles(role: Role, downtimes: Downtime[], isCarried: boolean, scene: Scene): Hole[] {
  // An older one that was not carried over has been corrected.
  const counts = ({ fromMs }: Downtime): boolean =>
    isCarried || !scene.before.isWatching || fromMs >= scene.period.fromMs;
  return downtimes.filter(counts).map(({ fromMs, toMs, isPlanned, cause, isGuess }) => ({
    fromMs,
    toMs: Math.min(toMs ?? Infinity, foundMs(role, fromMs, scene)),
    condition: { state: isPlanned ? "planned" : "unplanned", cause, isGuess },
  }));
}

/** While a monitor waited in vain, the service may have hung, or only have been too busy for it. */
function failingHoles(downtimes: Downtime[], operations: Operation[]): Hole[] {
  return operations
    .filter(
      ({ atMs, ranMs = 0 }) => ranMs >= SLOW_MS && downtimes.some((each) => each.fromMs === atMs),
    )
    .map(({ atMs, ranMs = 0 }) => ({ fromMs: atMs - ranMs, toMs: atMs, condition: UNKNOWN }));
}

/** It was down when the period began, is new, or was down when the node came back. */
function unseenHoles(
  role: Role,
  operations: Operation[],
  { bornMs, carried }: { bornMs: number; carried: Condition | null | undefined },
  scene: Scene,
): Hole[] {
  const untilUp = (fromMs: number, condition: Condition | null, leadMs = 0): Hole => {
    const up = operations.find((each) => each.atMs >= fromMs && showsUp(each, role.promoted));
    // A new engine knows of nothing until its probes have answered.
    const upMs =
      up?.task === "monitor" && condition === FOUND_DOWN ? fromMs : (up?.atMs ?? Infinity);
    const toMs = Math.min(
      upMs,
      foundMs(role, fromMs - leadMs, scene),
      servesAgainMs(role, fromMs, scene),
    );
    return { fromMs, toMs, condition };
  };
  const holes = carried === undefined ? [] : [untilUp(scene.period.fromMs, carried)];
  // A node that returns saves the new configuration a little after it has seen what runs.
  if (Number.isFinite(bornMs)) holes.push(untilUp(bornMs, null, MEETING_MS));
  for (const watch of scene.watches) {
    const isNew = holes.some(({ toMs, condition }) => condition === null && toMs > watch.fromMs);
    if (watch.found !== null && !finds(watch, role) && !isNew)
      holes.push(untilUp(watch.fromMs, FOUND_DOWN));
  }
  return holes;
}

/** Where the events and the engine disagree, the engine is right from now on, and the period is unknown. */
function corrected(role: Role, holes: Hole[], operations: Operation[], scene: Scene): Hole[] {
  const { facts, period, present } = scene;
  const state = present?.resources.find(({ id }) => id === role.resource);
  const isChanging =
    (operations.at(-1)?.atMs ?? 0) >= period.toMs ||
    holes.some(({ fromMs, toMs }) => (Number.isFinite(toMs) ? toMs : fromMs) > period.toMs) ||
    facts.lines.findLast(
      (line) =>
        line.atMs >= period.toMs &&
        is(line, "check-changed", "commits-changed", "reach-changed", "node-lost"),
    );
  if (state === undefined || isChanging) return holes;
  const isUp =
    state.promotable && !role.promoted
      ? state.instances.length > 0
      : state.serving && !takesNoWrites(state) && !isUnreached(state.reach);
  const over = holes.filter(({ toMs }) => Number.isFinite(toMs));
  if (isUp === (over.length === holes.length)) return holes;
  const unknown: Hole = { ...period, condition: UNKNOWN };
  const condition = state.reach?.state === "doubted" ? UNKNOWN : FOUND_DOWN;
  const fromNow = isUp ? [] : [{ fromMs: period.toMs, toMs: Infinity, condition }];
  return [...over, unknown, ...fromNow];
}
