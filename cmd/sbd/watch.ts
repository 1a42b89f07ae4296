/** `sbd watch`: the watcher of the sbd module, on this machine's disks and watchdog. */

import { rmSync, writeFileSync } from "node:fs";
import { openLogging } from "../../internal/command-support/daemon/mod.ts";
import {
  type Pill,
  Watcher,
  type WatcherPorts,
  type WatcherSettings,
} from "../../internal/engine/sbd/mod.ts";
import { err, ok } from "../../internal/foundations/base/mod.ts";
import type { DaemonLog } from "../../internal/host/daemon/mod.ts";
import {
  enterRealTime,
  leaveRealTime,
  lockMemory,
  moveToRootCgroup,
  notifySupervisor,
  stayResident,
  WatchdogDevice,
} from "../../internal/host/daemon/mod.ts";
import { clock, readDefaults, rootPrefix, underRoot, within } from "../../internal/host/os/mod.ts";
import {
  clusterReportFile,
  DiskProcess,
  lockWatchdog,
  machineClockMs,
  resetMachine,
  watcherStatusFile,
} from "../../internal/host/sbd/mod.ts";
import { tellStarter } from "./background.ts";
import { fail } from "./disk-commands.ts";
import type { SbdOptions } from "./options.ts";

/** Both together stay within the second that peers wait beyond the watchdog's timeout. */
const LAST_WORDS_MS = 150;
const SYNC_MS = 450;
const CLOSE_MS = 2_000;
const HIGHEST_NICE = -20;
/** An engine that settles who owns the watchdog holds the lock for a moment. */
const LOCK_ATTEMPTS = 5;
const LOCK_RETRY_MS = 100;

export async function watchCommand(options: SbdOptions): Promise<boolean> {
  const settings = options.watcherSettings();
  if (!settings.ok) return refuse(settings.error);
  if (settings.value.disks.length === 0 && settings.value.watchdogTimeout === 0)
    return refuse("SBD_WATCHDOG_TIMEOUT is 0: without disks, SBD needs a timeout of 1 s or more");
  for (let attempt = 1; !lockWatchdog(); attempt++) {
    if (attempt === LOCK_ATTEMPTS) {
      return refuse(
        "another sbd or pacemakerd is feeding this machine's watchdog. To hand it to SBD, " +
          "stop the cluster on this node and start it again",
      );
    }
    await Bun.sleep(LOCK_RETRY_MS);
  }
  const logSettings = { PCMK_logpriority: "notice", ...readDefaults(), ...process.env };
  const { log } = openLogging("sbd", logSettings);
  protectFromLoad(options, log);
  const failure = await new WatcherHost(options, settings.value, log).run();
  if (failure !== null) log.write("error", failure);
  await within(CLOSE_MS, log.flush());
  if (failure !== null) tellStarter(failure);
  return failure === null;
}

function refuse(reason: string): false {
  tellStarter(reason);
  return fail(reason);
}

function protectFromLoad(options: SbdOptions, log: DaemonLog): void {
  // A sandbox resets no machine, and need not take its memory or its processors.
  if (rootPrefix() !== "") return;
  if (!lockMemory() || !stayResident())
    log.write("warning", "SBD could not be locked in memory, so it may hang when a disk stalls");
  if (options.count("R") > 0) return;
  const move = options.variables["SBD_MOVE_TO_ROOT_CGROUP"] || "auto";
  if (move === "yes" && !moveToRootCgroup())
    log.write("warning", "SBD could not move to the root cgroup");
  if (enterRealTime() || (move === "auto" && moveToRootCgroup(enterRealTime))) return;
  leaveRealTime(HIGHEST_NICE);
  log.write(
    "warning",
    "SBD could not get real-time priority, so under heavy load it may feed the watchdog late",
  );
}

class WatcherHost {
  readonly #options: SbdOptions;
  readonly #settings: WatcherSettings;
  readonly #log: DaemonLog;
  readonly #disks: DiskProcess[] = [];
  readonly #ended = Promise.withResolvers<string | null>();
  #device: WatchdogDevice | null = null;
  #lastFailure = "";

  constructor(options: SbdOptions, settings: WatcherSettings, log: DaemonLog) {
    this.#options = options;
    this.#settings = settings;
    this.#log = log;
  }

  /** Resolves when the watcher has ended, with the reason if that is a failure. */
  async run(): Promise<string | null> {
    const pidFile = this.#options.text("p") ?? this.#options.variables["SBD_PIDFILE"];
    if (pidFile) this.#attempt(() => writeFileSync(underRoot(pidFile), `${process.pid}\n`));
    const watcher = new Watcher(this.#settings, this.#ports(), watcherStatusFile.read());
    for (const signal of ["SIGTERM", "SIGINT"]) process.on(signal, () => watcher.stop());
    for (const signal of ["SIGHUP", "SIGUSR1", "SIGUSR2"]) process.on(signal, () => {});
    watcher.start();
    const failure = await this.#ended.promise;
    for (const disk of this.#disks) disk.close();
    if (pidFile) rmSync(underRoot(pidFile), { force: true });
    return failure;
  }

  #ports(): WatcherPorts {
    return {
      clock: { ...clock, monotonicMs: machineClockMs },
      log: this.#log,
      disk: (path) => {
        const disk = new DiskProcess(path, rootPrefix() === "");
        this.#disks.push(disk);
        return disk;
      },
      clusterReport: () => clusterReportFile.read(),
      arm: (timeoutMs) => this.#arm(timeoutMs),
      feed: () => this.#attempt(() => this.#device?.feed()),
      disarm: () => this.#attempt(() => this.#device?.disarm()),
      reset: (action) => void this.#reset(action),
      publish: (status) =>
        this.#attempt(() =>
          status === null ? watcherStatusFile.remove() : watcherStatusFile.write(status),
        ),
      ready: () => {
        notifySupervisor("READY=1");
        tellStarter(null);
      },
      ended: this.#ended.resolve,
    };
  }

  #arm(timeoutMs: number): ReturnType<WatcherPorts["arm"]> {
    const { watchdog, keepDeviceTimeout } = this.#settings;
    if (watchdog === null) return ok(timeoutMs);
    try {
      this.#device = WatchdogDevice.open(underRoot(watchdog), timeoutMs, keepDeviceTimeout);
      return ok(this.#device.timeoutMs);
    } catch (error) {
      return err(
        `Watchdog ${watchdog} cannot be used: ${(error as Error).message}. ` +
          "'sbd query-watchdog' lists the devices for SBD_WATCHDOG_DEV",
      );
    }
  }

  /** The watchdog stays armed meanwhile, in case any of this hangs. */
  async #reset(wanted: Pill): Promise<void> {
    const debug = this.#options.count("Z");
    const action = debug === 1 ? "crashdump" : wanted;
    await within(LAST_WORDS_MS, this.#log.flush());
    if (debug > 1) {
      this.#attempt(() => this.#device?.disarm());
      watcherStatusFile.remove();
      return this.#ended.resolve("This machine was not reset, because of -Z -Z");
    }
    const { watchdog, flush } = this.#settings;
    if (watchdog !== null && WatchdogDevice.delegateReset(underRoot(watchdog), action))
      return this.#ended.resolve(
        `SBD has left the ${action} of this machine to the program that reads ${watchdog}`,
      );
    if (flush && rootPrefix() === "")
      await within(SYNC_MS, Promise.resolve(Bun.$`sync`.nothrow().quiet()));
    if (action === "crashdump")
      this.#attempt(() => this.#device?.allowCrashDump(this.#options.number("C") ?? 0));
    this.#ended.resolve(`SBD could not reset this machine: ${await resetMachine(action)}`);
  }

  /** A failure is logged once, and must not stop the watcher. */
  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      const { message } = error as Error;
      if (message !== this.#lastFailure) this.#log.write("error", `SBD: ${message}`);
      this.#lastFailure = message;
    }
  }
}
