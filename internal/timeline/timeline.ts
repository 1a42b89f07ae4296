import { blindRemarks } from "./blind-spells.ts";
import { eventsOf } from "./events.ts";
import type { Facts } from "./facts.ts";
import { outagesOf } from "./outages.ts";
import { twiceRemarks } from "./twice.ts";
import type { Timeline } from "./types.ts";

/** What happened from `sinceMs` on, with the outages that reach into that time. */
export function timelineOf(facts: Facts, sinceMs: number = -Infinity): Timeline {
  return {
    clock: facts.clock,
    outages: outagesOf(facts, sinceMs),
    events: eventsOf(facts).filter(({ atMs }) => atMs >= sinceMs),
    remarks: [...facts.remarks, ...blindRemarks(facts, sinceMs), ...twiceRemarks(facts, sinceMs)],
  };
}
