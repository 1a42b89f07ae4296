import { dlopen } from "bun:ffi";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { join } from "node:path";
import { type WatcherStatus, watchdogOwner } from "../../engine/sbd/mod.ts";
import type { Log } from "../../foundations/ports/mod.ts";
import { Paths, underRoot } from "../os/mod.ts";
import { watcherStatusFile } from "./records.ts";

const F_TLOCK = 2;
const F_TEST = 3;
const RETRY_MS = 250;

let lockFd: number | null = null;

function lockf(command: number): boolean {
  const folder = underRoot(Paths.runFolder);
  try {
    mkdirSync(folder, { recursive: true });
    lockFd ??= openSync(join(folder, "watchdog.lock"), "a", 0o600);
  } catch {
    // A full /run must not leave the machine without a watchdog, which itself opens only once.
    return true;
  }
  const { symbols } = dlopen("libc.so.6", {
    lockf: { args: ["i32", "i32", "i64"], returns: "i32" },
  });
  return symbols.lockf(lockFd, command, 0) === 0;
}

/** Takes the lock of the watchdog's owner until this process ends; false if another one has it. */
export function lockWatchdog(): boolean {
  return lockf(F_TLOCK);
}

export function releaseWatchdog(): void {
  if (lockFd !== null) closeSync(lockFd);
  lockFd = null;
}

export function isWatchdogLocked(): boolean {
  return !lockf(F_TEST);
}

/**
 * Settles who owns the watchdog, for a daemon that starts: the watcher (then its status), the daemon
 * itself (which keeps the lock until it ends), or nobody.
 */
export async function settleWatchdogOwner(
  configured: boolean,
  log: Log,
): Promise<WatcherStatus | "engine" | "nobody"> {
  for (let told = false; ; told = true) {
    const locked = !lockWatchdog();
    const status = watcherStatusFile.read();
    const owner = watchdogOwner({ status, locked, configured });
    if (owner !== "engine") releaseWatchdog();
    if (owner === "engine" || owner === "nobody") return owner;
    if (owner === "watcher") return status!;
    if (!told) log.write("notice", "Waiting for SBD to start");
    await Bun.sleep(RETRY_MS);
  }
}
