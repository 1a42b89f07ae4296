/** What every daemon needs: its log, lock, priority, threads and watchdog. */
export { cpuDeadline } from "./cpu-deadline.ts";
export { lockMachine } from "./daemon-lock.ts";
export { eventFile, LARGEST_STORE_BYTES } from "./event-store.ts";
export { noteFileChanges, withFileHistory } from "./file-history.ts";
export { keepHeapSmall } from "./garbage.ts";
export { descriptorSink, LineQueue } from "./line-queue.ts";
export { type DaemonLog, logStamp, openLog, toSyslog } from "./log.ts";
export { appendToLog, isDevice } from "./log-file.ts";
export { notifySupervisor, restartAtStandstill } from "./notify.ts";
export { panic } from "./panic.ts";
export { enterRealTime, leaveRealTime, lockMemory, moveToRootCgroup } from "./realtime.ts";
export { Repeats } from "./repeats.ts";
export { stayResident } from "./resident.ts";
export { stderrIsJournal, syslog } from "./syslog.ts";
export { serveJobs, Thread } from "./thread.ts";
export { unheededVariables } from "./unheeded-variables.ts";
export { WatchdogDevice } from "./watchdog-device.ts";
