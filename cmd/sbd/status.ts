import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { diskStateText, isWatching, type WatcherStatus } from "../../internal/engine/sbd/mod.ts";
import {
  isWatchdogLocked,
  machineClockMs,
  watcherStatusFile,
} from "../../internal/host/sbd/mod.ts";

const BASES = { disks: "fed", cluster: "fed while the cluster is healthy here" };

/** `sbd status`: exits with 0 while the watcher runs, whatever the state of its disks. */
export function statusCommand(json: boolean): number {
  const status = watcherStatusFile.read();
  const watcher = isWatching(status, machineClockMs()) ? status : null;
  const engineFeeds = status === null && isWatchdogLocked();
  if (json) out(`${JSON.stringify({ watcher, engineFeeds })}\n`);
  else if (watcher !== null) out(statusText(watcher));
  else if (engineFeeds)
    errOut("sbd: no watcher runs on this node; pacemakerd feeds the watchdog.\n");
  else
    errOut(
      "sbd: no watcher runs on this node, or it is still starting. See 'journalctl -u sbd'.\n",
    );
  return watcher === null ? 1 : 0;
}

function statusText(status: WatcherStatus): string {
  const { node, watchdog, timeouts, basis, longestGapMs, disks } = status;
  const fed = basis === null ? "NOT FED, the machine is about to be reset" : BASES[basis];
  const lines = [
    `Node: ${node}`,
    `Watchdog: ${watchdog ?? "none"}, timeout ${timeouts.watchdog} s, ${fed}`,
    `Longest gap between feedings: ${longestGapMs} ms`,
    ...disks.map((disk) => `Disk ${disk.path}: ${diskStateText(disk)}`),
  ];
  return `${lines.join("\n")}\n`;
}
