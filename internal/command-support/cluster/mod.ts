/** Reads the state of the running cluster from the engine and the ring. */
export { now, PATIENT, readCib, readCibText, readOverview, required } from "./cluster.ts";
export { callersReadAccess } from "./read-access.ts";
export { PATIENCE_MS, readRing } from "./ring.ts";
export {
  hasCurrentSurvey,
  isCurrent,
  keysOf,
  mayCheck,
  QUICK_MS,
  RESULT_FILE,
  readSaved,
  type Saved,
  SURVEY_FILE,
  savedFindings,
} from "./saved-check.ts";
export { showingProgress } from "./wait-progress.ts";
export { edit, look } from "./work.ts";
