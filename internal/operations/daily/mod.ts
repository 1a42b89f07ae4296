/** The daily commands on the running cluster. */
export { reloadable, reloadHere } from "./reload.ts";
export { clusterNow, DECLARED, OPTIONS, print, result, runOrder, waitSeconds } from "./run.ts";
