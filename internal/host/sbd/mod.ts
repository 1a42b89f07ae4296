/** SBD on this machine: its disks, its records in /run, the owner of the watchdog, and the reset. */
export { DISK_PROCESS, DiskProcess, serveDisk } from "./disk-process.ts";
export { isWatchdogLocked, lockWatchdog, releaseWatchdog, settleWatchdogOwner } from "./owner.ts";
export { clusterReportFile, machineClockMs, watcherStatusFile } from "./records.ts";
export { resetMachine } from "./reset.ts";
export { listWatchdogs, watchdogHolder } from "./watchdog-list.ts";
export {
  configuredWatchdogProof,
  WatchdogTestRecord,
  watchdogFlaw,
  watchdogProof,
  watchdogTestState,
} from "./watchdog-test.ts";
export { WatcherLink } from "./watcher-link.ts";
