/** All that one node knows of a period. */
import { z } from "zod";
import type { Facts as Present } from "../status/mod.ts";
import type { Facts } from "../timeline/mod.ts";
import type { Setup } from "./setups.ts";
import { STATES } from "./spans.ts";
import { StoredCause } from "./stored.ts";
import type { Watch } from "./watches.ts";

const Condition = z.object({
  state: z.enum(STATES),
  cause: StoredCause.optional(),
  isGuess: z.boolean().optional(),
});

/** What held at the end of the last period. The events that led to it may be gone by the next. */
export const Position = z.object({
  atMs: z.number(),
  isWatching: z.boolean(),
  /** By role; null for one that has yet to run for the first time. */
  down: z.array(z.tuple([z.string(), Condition.nullable()])),
  /** By service, where it served last. */
  places: z.array(z.tuple([z.string(), z.string()])),
  nodes: z.array(z.tuple([z.string(), Condition])),
});
export type Position = z.infer<typeof Position>;

export interface Scene {
  facts: Facts;
  period: { fromMs: number; toMs: number };
  before: Position;
  setups: Setup[];
  watches: Watch[];
  /** What the engine says now, if that is to correct the events. */
  present: Present | null;
}

export function isWatched({ watches }: Scene, atMs: number): boolean {
  return watches.some(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs);
}

export function setupAt({ setups }: Scene, atMs: number): Setup | undefined {
  return setups.findLast(({ fromMs }) => fromMs <= atMs);
}

/** The moments at which a watch or a configuration begins or ends. */
export function turnsOf({ watches, setups }: Scene): number[] {
  return [
    ...watches.flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
    ...setups.map(({ fromMs }) => fromMs),
  ];
}
