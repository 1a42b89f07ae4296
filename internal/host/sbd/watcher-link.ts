import { type ClusterReport, type DiskStatus, isWatching } from "../../engine/sbd/mod.ts";
import type { Log } from "../../foundations/ports/mod.ts";
import { clusterReportFile, machineClockMs, watcherStatusFile } from "./records.ts";

/** The side of the engine or the remote daemon in the exchange with the SBD watcher. */
export class WatcherLink {
  readonly #log: Log;
  #failing = false;

  constructor(log: Log) {
    this.#log = log;
  }

  /** `ageMs`: so long ago the state was last known to hold. */
  report(report: Omit<ClusterReport, "atMs">, ageMs = 0): void {
    try {
      clusterReportFile.write({ ...report, atMs: machineClockMs() - ageMs });
      this.#failing = false;
    } catch (error) {
      if (!this.#failing)
        this.#log.write("error", `Cannot report to SBD: ${(error as Error).message}`);
      this.#failing = true;
    }
  }

  /** Null if the watcher has ended or stands still. */
  disks(): DiskStatus[] | null {
    const status = watcherStatusFile.read();
    return isWatching(status, machineClockMs()) ? status.disks : null;
  }
}
