/** What `muster init`, `muster node` and the proof of a watchdog do to other machines. */
export { proveWatchdog, watchdogOf } from "./prove.ts";
export { machineOf, passwordOf, refuse, runSteps, show } from "./steps.ts";
export { type Survey, survey } from "./survey.ts";
