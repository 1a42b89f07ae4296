/** What `muster init`, `muster node` and the proof of a watchdog do to other machines. */

export { type NodeJob, runJob, runningCluster } from "./job.ts";
export { proveWatchdog, watchdogOf } from "./prove.ts";
export { commandUnit, setUpRemoteSbd } from "./remote.ts";
export { answering } from "./signs-of-life.ts";
export { machineOf, PASSWORD_OPTION, passwordOf, refuse, runSteps, show } from "./steps.ts";
export { type Survey, survey, surveyNewcomers, surveyRemote } from "./survey.ts";
