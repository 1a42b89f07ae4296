/** The record of how available the services were: its files, its upkeep, and its exchange between the nodes. */
export { ownRecord } from "./exchange.ts";
export { recordInPassing } from "./in-passing.ts";
export { keepRecord } from "./keep.ts";
export { quickLanes } from "./own.ts";
export { readAvailability, readHistory } from "./read.ts";
