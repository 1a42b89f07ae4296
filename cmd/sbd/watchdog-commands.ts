import { readSync } from "node:fs";
import { isatty } from "node:tty";
import { out } from "../../internal/command-support/program/mod.ts";
import { WatchdogDevice } from "../../internal/host/daemon/mod.ts";
import { underRoot } from "../../internal/host/os/mod.ts";
import { listWatchdogs, lockWatchdog } from "../../internal/host/sbd/mod.ts";
import { fail } from "./disk-commands.ts";
import type { SbdOptions } from "./options.ts";

/** How long after its timeout a watchdog under test is given up. */
const GRACE_MS = 2_000;
const CONFIRMATION = "RESET";

export function queryWatchdogCommand(): boolean {
  const found = listWatchdogs();
  out(`\nDiscovered ${found.length} watchdog devices:\n`);
  for (const [at, { path, identity, driver }] of found.entries()) {
    out(`\n[${at + 1}] ${path}\nIdentity: ${identity}\nDriver: ${driver}\n`);
    if (driver === "softdog") out("CAUTION: Not recommended for use with sbd.\n");
  }
  return true;
}

/** Arms the watchdog and does not feed it. To return at all is a failure of the device. */
export async function testWatchdogCommand(options: SbdOptions): Promise<boolean> {
  const settings = options.watcherSettings();
  if (!settings.ok) return fail(settings.error);
  const { watchdog, watchdogTimeout } = settings.value;
  if (watchdog === null) {
    out("\nWatchdog is disabled - aborting test!!!\n");
    return true;
  }
  if (!lockWatchdog())
    return fail("the cluster is using the watchdog: stop the cluster on this node first");
  if (isatty(0) && !confirmed()) return fail("the test was cancelled");
  let device: WatchdogDevice;
  try {
    device = WatchdogDevice.open(underRoot(watchdog), 1000 * watchdogTimeout);
  } catch (error) {
    return fail(`watchdog ${watchdog} cannot be used: ${(error as Error).message}`);
  }
  out(`${watchdog} is armed, and should reset this machine in ${device.timeoutMs / 1000} s.\n`);
  await Bun.sleep(device.timeoutMs + GRACE_MS);
  device.disarm();
  return fail(`${watchdog} did not reset this machine: do not use it for SBD`);
}

function confirmed(): boolean {
  out(`This resets the machine without stopping anything. Type ${CONFIRMATION} to continue: `);
  const line = Buffer.alloc(64);
  return line.toString("utf8", 0, readSync(0, line)).trim() === CONFIRMATION;
}
