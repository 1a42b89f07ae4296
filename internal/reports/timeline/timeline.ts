import { english } from "../../foundations/messages/mod.ts";
import { blindRemarks } from "./blind-spells.ts";
import { coverageRemarks } from "./coverage.ts";
import { eventsOf } from "./events.ts";
import type { Facts } from "./facts.ts";
import { outagesOf } from "./outages.ts";
import { twiceRemarks } from "./twice.ts";
import type { Timeline } from "./types.ts";

/** What happened from `sinceMs` on, with the outages that reach into that time. */
export function timelineOf(facts: Facts, sinceMs: number = -Infinity): Timeline {
  const events = eventsOf(facts).filter(({ atMs }) => atMs >= sinceMs);
  const remarks = [
    ...facts.remarks,
    ...coverageRemarks(facts, events[0]?.atMs),
    ...blindRemarks(facts, sinceMs),
    ...twiceRemarks(facts, sinceMs),
  ];
  return {
    clock: facts.clock,
    outages: outagesOf(facts, sinceMs),
    events,
    remarks: remarks.map(english),
    messages: { remarks },
  };
}
