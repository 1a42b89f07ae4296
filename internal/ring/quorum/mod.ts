/** Votes and quorum. Pure. */

export * from "./tie.ts";
export * from "./types.ts";
export * from "./votequorum.ts";
