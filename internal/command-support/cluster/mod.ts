/** Reads the state of the running cluster from the engine and the ring. */

export { readSaved, type Saved, storeCheck } from "./check-file.ts";
export { now, PATIENT, readCib, readCibText, readOverview, required } from "./cluster.ts";
export { callersReadAccess } from "./read-access.ts";
export { PATIENCE_MS, readRing, readVotes } from "./ring.ts";
export {
  ageOf,
  faultsAge,
  hasRecentAnswers,
  isCurrent,
  keysOf,
  lastFindings,
  mayCheck,
  savedFindings,
} from "./saved-check.ts";
export { showingProgress } from "./wait-progress.ts";
export { edit, look } from "./work.ts";
