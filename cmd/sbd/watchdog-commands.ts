import { readSync } from "node:fs";
import { isatty } from "node:tty";
import { out } from "../../internal/command-support/program/mod.ts";
import { TEST_STEP_MS, testLimitMs } from "../../internal/engine/sbd/mod.ts";
import { WatchdogDevice } from "../../internal/host/daemon/mod.ts";
import { rootPrefix, underRoot } from "../../internal/host/os/mod.ts";
import { listWatchdogs, lockWatchdog, WatchdogTestRecord } from "../../internal/host/sbd/mod.ts";
import { fail } from "./disk-commands.ts";
import type { SbdOptions } from "./options.ts";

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

/** Arms the watchdog, does not feed it, and records how long the machine lives. To return at all is a failure of the device. */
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
  if (rootPrefix() === "") await Bun.$`sync`.nothrow().quiet();
  const record = new WatchdogTestRecord(watchdog);
  let device: WatchdogDevice | undefined;
  let completed = false;
  try {
    device = WatchdogDevice.open(underRoot(watchdog), 1000 * watchdogTimeout);
    out(`${watchdog} is armed, and should reset this machine in ${device.timeoutMs / 1000} s.\n`);
    completed = await outlive(device, record);
    return fail(
      completed
        ? `${watchdog} did not reset this machine: do not use it for SBD`
        : "the test was cancelled",
    );
  } catch (error) {
    return fail(`watchdog ${watchdog} cannot be used: ${(error as Error).message}`);
  } finally {
    device?.disarm();
    record.end(completed);
  }
}

/** False if a signal has ended the test, so that an orderly reboot does not pass for a reset. */
async function outlive(device: WatchdogDevice, record: WatchdogTestRecord): Promise<boolean> {
  const signalled = new AbortController();
  for (const signal of ["SIGTERM", "SIGINT", "SIGHUP"]) process.on(signal, () => signalled.abort());
  const { askedMs, timeoutMs } = device;
  const fedMs = performance.now();
  device.feed();
  for (; !signalled.signal.aborted; await Bun.sleep(TEST_STEP_MS)) {
    const aliveMs = Math.ceil(performance.now() - fedMs);
    record.write({ askedMs, timeoutMs, aliveMs });
    if (aliveMs >= testLimitMs(timeoutMs)) return true;
  }
  return false;
}

function confirmed(): boolean {
  out(`This resets the machine without stopping anything. Type ${CONFIRMATION} to continue: `);
  const line = Buffer.alloc(64);
  return line.toString("utf8", 0, readSync(0, line)).trim() === CONFIRMATION;
}
