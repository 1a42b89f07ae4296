/** Only the engine's log tells of all outages. The other records may reach further back. */

import { type Message, say } from "../../foundations/messages/mod.ts";
import type { Facts } from "./facts.ts";
import { is } from "./line.ts";
import { stamp } from "./text.ts";

/** The ring starts before the engine. */
const LEEWAY_MS = 60_000;

/** `beginMs`: the first event that is shown. */
export function coverageRemarks({ lines, clock }: Facts, beginMs: number = Infinity): Message[] {
  const at = (ms: number): string => stamp(ms, clock).slice(0, 16);
  const remarks = lines
    .filter((line) => is(line, "gap") && line.atMs >= beginMs)
    .map(({ node, atMs }) => say("events-dropped", { node, time: at(atMs) }));
  const first = lines.find(({ ofRing }) => !ofRing);
  if (first !== undefined && beginMs < first.atMs - LEEWAY_MS)
    remarks.push(say("short-log", { time: at(first.atMs) }));
  return remarks;
}
