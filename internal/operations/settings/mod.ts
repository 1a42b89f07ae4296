/** The settings of services on this node's disk. */
export { Disk } from "./disk.ts";
export { noteMissed, stillMissed } from "./missed.ts";
export { reportSettings } from "./report.ts";
export { identityOf, sourcesOf } from "./sources.ts";
