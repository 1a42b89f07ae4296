import { existsSync, readdirSync } from "node:fs";
import {
  namedWatchdog,
  type SbdVariables,
  splitDevices,
  type WatchdogProof,
} from "../../internal/engine/sbd/mod.ts";
import { parseDurationMs } from "../../internal/foundations/base/mod.ts";
import type { Log } from "../../internal/foundations/ports/mod.ts";
import { spawn } from "../../internal/host/agents/mod.ts";
import { stayResident, WatchdogDevice } from "../../internal/host/daemon/mod.ts";
import type { EngineWatchdog } from "../../internal/host/engine/mod.ts";
import { Paths, readDefaults, rootPrefix, underRoot } from "../../internal/host/os/mod.ts";
import {
  configuredWatchdogProof,
  releaseWatchdog,
  settleWatchdogOwner,
  WatcherLink,
  watchdogProof,
} from "../../internal/host/sbd/mod.ts";

/** Seconds, when SBD_WATCHDOG_TIMEOUT does not say. */
const TIMEOUT = "5";
const SYSTEMCTL_MS = 3_000;

/** Settles who feeds this machine's watchdog, and gives the engine what it needs for its part. */
export async function engineWatchdog(log: Log): Promise<EngineWatchdog> {
  const settings: SbdVariables = { ...readDefaults(Paths.sbdDefaults), ...process.env };
  const path = namedWatchdog(settings["SBD_WATCHDOG_DEV"]);
  const owner = await settleWatchdogOwner(path !== null, log);
  if (typeof owner === "object") {
    log.write("notice", "SBD feeds the watchdog, and pacemakerd reports this node's health to SBD");
    return { owner: "watcher", status: owner, link: new WatcherLink(log) };
  }
  if (splitDevices(settings["SBD_DEVICE"]).length > 0) {
    log.write(
      "warning",
      "SBD_DEVICE is set, but SBD is not running, so no poison pill can fence this node. " +
        "Run 'systemctl enable sbd', then restart the cluster on this node",
    );
  }
  const open = (): WatchdogDevice | null => {
    const device = path === null ? null : openDevice(path, settings, log);
    if (device === null) releaseWatchdog();
    return device;
  };
  return { owner: "engine", open };
}

/** Null if the device cannot be used: the log says why. */
function openDevice(path: string, settings: SbdVariables, log: Log): WatchdogDevice | null {
  const text = settings["SBD_WATCHDOG_TIMEOUT"] ?? TIMEOUT;
  const timeoutMs = parseDurationMs(text) ?? 0;
  if (timeoutMs <= 0) {
    log.write(
      "error",
      `SBD_WATCHDOG_TIMEOUT: "${text}" is not a number of seconds, so the watchdog is not used`,
    );
    return null;
  }
  try {
    // Sandboxes reset no machine, and need not take its memory.
    if (rootPrefix() === "" && !stayResident()) {
      log.write(
        "warning",
        "pacemakerd could not be locked in memory, so it may hang when a disk stalls",
      );
    }
    const device = WatchdogDevice.open(underRoot(path), timeoutMs);
    if (device.timeoutMs !== timeoutMs) {
      const advice =
        "stonith-watchdog-timeout must be longer than the timeout that the watchdog really uses";
      log.write(
        "warning",
        `Watchdog ${path} uses a timeout of ${device.timeoutMs}ms instead of the requested ${timeoutMs}ms: ${advice}`,
      );
    }
    log.write(
      "notice",
      `Watchdog ${path} resets this machine within ${device.timeoutMs}ms if not fed`,
    );
    return device;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    log.write("error", `Watchdog ${path} cannot be used: ${why}`);
    return null;
  }
}

/** A watcher may run with other settings than the file has now. */
export function proofOfWatchdog(watchdog: EngineWatchdog): WatchdogProof | null {
  if (watchdog.owner === "engine") return configuredWatchdogProof();
  const { watchdog: path, timeouts } = watchdog.status;
  return path === null ? null : watchdogProof(path, 1000 * timeouts.watchdog);
}

/** dlm_controld runs, or the kernel has a lockspace. */
export function usesDlm(): boolean {
  return ["/sys/kernel/config/dlm", "/sys/kernel/dlm"]
    .map((folder) => underRoot(folder))
    .some((folder) => existsSync(folder) && readdirSync(folder).length > 0);
}

/** Whether systemd is going to stop the ring after this engine, as it does at a shutdown of the machine. */
export function isRingStopping(): Promise<boolean> {
  if (rootPrefix() !== "") return Promise.resolve(false);
  const argv = ["systemctl", "list-jobs", "--no-legend", "corosync.service"];
  return new Promise((answer) =>
    spawn.run({ argv, env: { PATH: "/usr/bin:/bin" }, timeoutMs: SYSTEMCTL_MS }, ({ stdout }) =>
      answer(/corosync\.service\s+(stop|restart)\s/.test(stdout)),
    ),
  );
}
