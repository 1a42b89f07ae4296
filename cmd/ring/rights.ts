/** Who may do what on the ring's socket. */
import { groupNames, type Peer, userName } from "../../internal/host/peer.ts";

/** `read`: members of haclient. `manage`: root, hacluster, and the user that the ring runs as. */
export type RingRight = "read" | "manage";

export const ADMIN_GROUP = "haclient";
const CLUSTER_USER = "hacluster";
/** Whoever is in this process group speaks in the node's name. */
const ENGINE_GROUP = "muster";

/** Null: none at all. */
export function rightOf({ uid }: Peer): RingRight | null {
  if (uid === 0 || uid === process.getuid?.()) return "manage";
  const user = userName(uid);
  if (user === CLUSTER_USER) return "manage";
  return user !== null && groupNames(user).includes(ADMIN_GROUP) ? "read" : null;
}

export function rightToJoin(group: string): RingRight {
  return group === ENGINE_GROUP ? "manage" : "read";
}

export function covers(held: RingRight, needed: RingRight): boolean {
  return held === "manage" || needed === "read";
}
