/** The settings of services on this node's disk. */

export { baseFileOf } from "./base-file.ts";
export { Disk } from "./disk.ts";
export { noteMissed, stillMissed } from "./missed.ts";
export { reportSettings } from "./report.ts";
export { commandOfUnit, identityOf, sourcesOf } from "./sources.ts";
export { Tried } from "./tried.ts";
