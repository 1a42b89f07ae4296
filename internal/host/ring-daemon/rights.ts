/** Who may do what on the ring's socket. */
import type { Admitted } from "./admitted.ts";

/** `read`: haclient, and whom `uidgid` names. `manage`: root, hacluster, and the ring's own user. */
export type RingRight = "read" | "manage";

/** Whoever is in this process group speaks in the node's name. */
export const ENGINE_GROUP = "muster";

/** Null: none at all. */
export function rightOf(uid: number, gids: number[], admitted: Admitted): RingRight | null {
  if (uid === 0 || uid === process.getuid?.() || uid === admitted.clusterUid) return "manage";
  const byGroup = gids.some((gid) => gid === admitted.clientGid || admitted.gid.includes(gid));
  return byGroup || admitted.uid.includes(uid) ? "read" : null;
}

export function rightToJoin(group: string): RingRight {
  return group === ENGINE_GROUP ? "manage" : "read";
}

export function covers(held: RingRight, needed: RingRight): boolean {
  return held === "manage" || needed === "read";
}
