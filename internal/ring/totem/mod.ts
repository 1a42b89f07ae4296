/** Totem single ring: membership and total order. Pure: packets and time in, effects out. */
export { byNodeAndPid, type GroupChange, type GroupMember } from "./group-types.ts";
export * from "./groups.ts";
export type { RingMembers } from "./library-groups.ts";
export { STORED_RING_SEQ_MAX } from "./plausible.ts";
export * from "./sets.ts";
export { SHORTEST_SHARE as QUICK_DETECTION_SHARE } from "./signs-of-life.ts";
export * from "./stack.ts";
export { Totem } from "./totem.ts";
export * from "./types.ts";
