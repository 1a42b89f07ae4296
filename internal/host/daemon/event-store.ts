/** Each program appends its events to a file of its own, as JSON lines. No decision depends on these files. */
import { join } from "node:path";
import { printable } from "../../foundations/base/mod.ts";
import type { ClusterEvent, StoredEvent } from "../../foundations/events/mod.ts";
import { withFreeText } from "../../foundations/messages/mod.ts";
import { Paths, underRoot } from "../os/paths.ts";

/** A larger file is renamed to FILE.1, which replaces the one before. */
export const LARGEST_STORE_BYTES = 8 * 1024 * 1024;
const LONGEST_TEXT = 4096;

export function eventFile(program: string): string {
  return underRoot(join(Paths.eventFolder, `${program}.jsonl`));
}

/** The line break comes first, so that a line which a power cut has torn does not spoil the next. */
export function eventLine(event: ClusterEvent): string {
  const stored: StoredEvent = {
    atMs: Date.now(),
    pid: process.pid,
    upMs: Math.round(performance.now()),
    event: withFreeText(event, (text) => printable(text, LONGEST_TEXT)),
  };
  return `\n${JSON.stringify(stored)}`;
}
