import type { WatcherStatus } from "./records.ts";

/** `undecided`: a watcher is starting, and the daemon has to wait for it. */
export type WatchdogOwner = "watcher" | "engine" | "undecided" | "nobody";

export interface OwnerFacts {
  status: WatcherStatus | null;
  /** Another process holds the lock that every owner of the watchdog takes first. */
  locked: boolean;
  /** The defaults file names a watchdog device. */
  configured: boolean;
}

/**
 * Who feeds the machine's watchdog, as a starting engine or remote daemon has to know. A watcher that
 * has died keeps it: its peers count on the reset, which a new feeder would prevent.
 */
export function watchdogOwner({ status, locked, configured }: OwnerFacts): WatchdogOwner {
  if (status?.phase === "watching") return "watcher";
  if (locked) return "undecided";
  return configured ? "engine" : "nobody";
}
