/** Operations on resources, each with the time at which its result was recorded. */

import { Ocf } from "../../foundations/base/mod.ts";
import type { EventOf } from "../../foundations/events/mod.ts";
import type { Line } from "./line.ts";
import { is } from "./line.ts";

export type Operation = EventOf<"operation"> & { atMs: number };

/** Promoted, but with a warning. */
const DEGRADED_PROMOTED = 191;

export function operationOf(line: Line): Operation | null {
  return is(line, "operation") ? { ...line.event, atMs: line.atMs } : null;
}

export function showsPromoted({ rc }: Operation): boolean {
  return rc === Ocf.promoted || rc === DEGRADED_PROMOTED;
}

const COMING_UP = new Set(["start", "promote", "migrate_from", "monitor"]);

/** Whether it shows that its resource runs on its node, or with `promoted`, that it has this role there. */
export function showsUp(operation: Operation, promoted: boolean): boolean {
  const { phase, task } = operation;
  if (phase !== "ended" || !COMING_UP.has(task) || confirmsStopped(operation)) return false;
  return !promoted || task === "promote" || showsPromoted(operation);
}

/** As a monitor of the stopped role does on every other node. */
export function confirmsStopped({ phase, rc }: Operation): boolean {
  return phase === "ended" && rc === Ocf.notRunning;
}
