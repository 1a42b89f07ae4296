import { parseBoolean, syslogFacility } from "../../foundations/base/mod.ts";
import type { LogLevel } from "../../foundations/ports/mod.ts";
import {
  type DaemonLog,
  eventFile,
  isDevice,
  LARGEST_STORE_BYTES,
  openLog,
} from "../../host/daemon/mod.ts";
import { logFile, type Settings } from "./environment.ts";
import { diskThread } from "./workers.ts";

/** A write to the log that takes longer is taken for a stall. */
const STALL_MS = 1_000;

const PRIORITIES = new Map<string | undefined, LogLevel>([
  ...["emerg", "alert", "crit", "err", "error"].map((name) => [name, "error"] as const),
  ...(["notice", "info", "debug"] as const).map((name) => [name, name] as const),
]);

export interface Logging {
  log: DaemonLog;
  /** Where `ocf_log` of an agent that starts now is to write. */
  agentVariables(): Record<string, string>;
}

/** The daemon's log, as the defaults file wants it. */
export function openLogging(program: string, settings: Settings): Logging {
  const path = logFile(settings);
  const octal = /^0*[0-7]{1,4}$/.exec(settings["PCMK_logfile_mode"] ?? "")?.[0] ?? "";
  const mode = Number.parseInt(octal, 8) & 0o666 || 0o660;
  const facility = settings["PCMK_logfacility"] || "daemon";
  const disk = diskThread<number>();
  /** Since when the file has taken nothing. Agents would wait for its disk, or follow a link. */
  let stuckMs = Infinity;
  const append = async (to: string, bytes: Uint8Array): Promise<number> => {
    stuckMs = Math.min(stuckMs, performance.now());
    try {
      const written = await disk.run({ type: "log", path: to, bytes, mode });
      stuckMs = Infinity;
      return written;
    } catch (error) {
      stuckMs = -Infinity;
      throw error;
    }
  };
  const usable = (file: string): boolean =>
    !isDevice(file) && performance.now() - stuckMs < STALL_MS;
  return {
    log: openLog({
      program,
      file: path === null ? null : (bytes) => append(path, bytes),
      events: (bytes) =>
        disk.run({
          type: "log",
          path: eventFile(program),
          bytes,
          mode,
          largestBytes: LARGEST_STORE_BYTES,
        }),
      fileLevel: parseBoolean(settings["PCMK_debug"] || "no") === false ? "info" : "debug",
      syslogFacility: syslogFacility(settings["PCMK_logfacility"] ?? ""),
      errorLevel:
        facility === "none" ? null : (PRIORITIES.get(settings["PCMK_logpriority"]) ?? "warning"),
      // Most of them are notices, which Pacemaker sends by default.
      passesPacemakerLines: facility !== "none" && !settings["PCMK_logpriority"],
    }),
    agentVariables: () => ({
      ...(facility === "none" ? {} : { HA_LOGFACILITY: facility }),
      ...(path !== null && usable(path) ? { HA_LOGFILE: path } : {}),
    }),
  };
}
