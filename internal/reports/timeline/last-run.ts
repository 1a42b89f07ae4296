/** How a node's engine ended before its latest start. */
import type { Facts } from "./facts.ts";
import { is } from "./line.ts";
import { isOfEngine } from "./stored-times.ts";

export interface LastRun {
  /** Its last record; 0 if there is none. */
  endedMs: number;
  /** A reset, a power cut or a crash has ended it. */
  wasCutOff: boolean;
  /** When the engine that runs now has started. */
  nextMs: number;
}

/** `facts` are those of one node. Null if they do not reach back to the latest start. */
export function lastRunOf({ lines }: Facts): LastRun | null {
  const own = lines.filter((line) => isOfEngine(line) && !line.ofRing);
  const at = own.findLastIndex((line) => is(line, "engine-started"));
  if (at < 0) return null;
  const edge = own.slice(0, at).findLast((line) => is(line, "engine-started", "engine-stopped"));
  return {
    endedMs: own[at - 1]?.atMs ?? 0,
    wasCutOff: at > 0 && edge?.event?.kind !== "engine-stopped",
    nextMs: own[at]!.atMs,
  };
}
