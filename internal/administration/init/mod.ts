/** `muster init`: what keeps machines from becoming a cluster, and the pcs commands that make them one. Pure. */
export { addressesOf } from "./addresses.ts";
export {
  machineProblems,
  newNodeProblems,
  type Problem,
  portProblems,
  WORKING_WATCHDOG,
  wishProblems,
} from "./problems.ts";
export { type Attempt, attemptOf, type Stage, stageOf } from "./stage.ts";
export {
  arbitratorSteps,
  fencingNotes,
  type Step,
  setupOf,
  startOf,
  startStep,
  stepLine,
  stepsOf,
  UNPROVEN_NOTE,
  USUAL_PAUSE_S,
} from "./steps.ts";
export { survivalNote } from "./survival.ts";
export {
  devicesIn,
  type Fencing,
  MachineReport,
  type Machines,
  PORTS,
  PortReport,
  WatchdogReport,
  type Wishes,
} from "./types.ts";
