/** Fencing through shared disks and a watchdog (SBD): the disk's format and the watcher's decisions. */
export { deliver } from "./deliver.ts";
export { REPORT_VALID_MS } from "./feeding.ts";
export {
  type Header,
  isPill,
  MESSAGES,
  type Message,
  type Pill,
  sameName,
  type Timeouts,
} from "./format.ts";
export { allocate, create, open, ping, readSlots, type Slot } from "./operations.ts";
export { type WatchdogOwner, watchdogOwner } from "./owner.ts";
export {
  type DiskProgram,
  type OpenMode,
  type ProgramPorts,
  runProgram,
  type SectorPort,
  type SectorRequest,
} from "./program.ts";
export {
  LEASE_ATTRIBUTE,
  PROOF_ATTRIBUTE,
  proofIn,
  proofOf,
  TEST_STEP_MS,
  type TestedWatchdog,
  testLimitMs,
  WatchdogProof,
  WatchdogTest,
  waitAfterLossMs,
} from "./proof.ts";
export { ClusterReport, DiskStatus, diskStateText, isWatching, WatcherStatus } from "./records.ts";
export {
  DEFAULT_WATCHDOG,
  devicesProblem,
  isSbdAgent,
  MOST_DISKS,
  namedWatchdog,
  nodeNameProblem,
  readSettings,
  type SbdVariables,
  splitDevices,
  type WatcherSettings,
  withoutDevices,
} from "./settings.ts";
export { proposeTimeouts, type SbdSetup, type SetupProblem, setupProblems } from "./setup.ts";
export {
  completeTimeouts,
  DEFAULT_IO_TIMEOUT,
  DEFAULT_TIMEOUTS,
  deliveryWaitMs,
  disksToRead,
  disksToWrite,
  leaseMs,
  quorumTrust,
  resetWithinMs,
  sameTimeouts,
  timeoutsInDump,
  timeoutsProblem,
} from "./timeouts.ts";
export { Watcher, type WatcherPorts } from "./watcher.ts";
