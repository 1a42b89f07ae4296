/** What a node's SBD watcher has logged about the reset of its machine. */

import { type Message, say } from "../../foundations/messages/mod.ts";
import type { Line } from "./line.ts";
import { is } from "./line.ts";

/** From the first sign to the reset, and from the reset to the peers' report, with long timeouts. */
const NEAR_MS = 180_000;

/**
 * Why SBD reset a node that its peers lost at `atMs`; null if its log does not say so. The last words
 * may not have reached the disk, but the end of the feeding is logged a whole timeout earlier. A pill
 * that is found after the boot proves nothing: it is written for every node that falls silent.
 */
export function sbdCause(
  { node, atMs, backMs }: { node: string; atMs: number; backMs: number | null },
  all: readonly Line[],
): Message | null {
  const own = all.filter((line) => line.node === node && line.event?.kind.startsWith("sbd-"));
  // A node that is cut off is reset only after its peers have lost it.
  const nextBoot = own.find((line) => line.atMs > atMs && is(line, "sbd-watching"));
  const endMs = Math.min(atMs + NEAR_MS, backMs ?? Infinity, nextBoot?.atMs ?? Infinity);
  const last = own.findLast((line) => line.atMs < endMs);
  if (last === undefined || atMs - last.atMs > NEAR_MS) return null;
  if (is(last, "sbd-pill")) return say("reset-by-pill", { sender: last.event.sender });
  return is(last, "sbd-starving", "sbd-timed-out")
    ? say("reset-by-watchdog", { reason: last.event.reason })
    : null;
}

export interface WatchdogReset {
  node: string;
  /** When the feeding ended, and when the next watcher began. */
  atMs: number;
  bootMs: number;
  reason: string;
}

/** A watcher has stopped feeding, and the next thing that its node tells of SBD is a new start. */
export function watchdogResetsOf(lines: readonly Line[]): WatchdogReset[] {
  const relevant = lines.filter(
    (line) => line.event?.kind.startsWith("sbd-") || is(line, "engine-stopped"),
  );
  return [...Map.groupBy(relevant, ({ node }) => node)].flatMap(([node, own]) =>
    own.flatMap((line, at) => {
      const next = own[at + 1];
      if (!is(line, "sbd-starving", "sbd-timed-out") || !is(next, "sbd-watching")) return [];
      return { node, atMs: line.atMs, bootMs: next.atMs, reason: line.event.reason };
    }),
  );
}
