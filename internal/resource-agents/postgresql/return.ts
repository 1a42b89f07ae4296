/**
 * What must a node do before it may follow the primary?
 *
 * 1. It connects only once its log is known to be a part of the primary's. One that has diverged would acknowledge commits
 *    that it does not have. The histories show that only for a log that came from the cluster's primaries (`origin.ts`).
 * 2. Commits are undone without a question only if no client can have been told of them. That is so if every promotion since
 *    the node's timeline was proven, because each then began with all acknowledged commits.
 * 3. A database that somebody has used is replaced only by an order, if our own rewind has already spoilt it, or if it cannot
 *    advance (`stall.ts`) and the primary has all of its commits. An order always leads to a rewind or a copy.
 * 4. The exception is a server that was opened by hand, while every commit waits for a standby and no other comes. Its database
 *    is set aside whole. That needs a log that agrees with the primary's beyond the last unproven promotion, so that all it has
 *    in addition was written outside the cluster.
 */
import type { Mark } from "./origin.ts";
import type { Position } from "./position.ts";
import type { Promotion } from "./record.ts";

export interface Return {
  record: Promotion;
  own: Position;
  /** "begun" while a rewind changes the data, and then the primary's timeline until the server has caught up. */
  rewind: string;
  /** The last timeline that was begun on a log from outside, or 0. The primary's history says nothing sure of earlier ones. */
  adopted: number;
  /** The administrator has ordered it to rejoin. */
  isOrdered: boolean;
  /** Up to here the histories agree. */
  fork: number;
  /** Where the timeline of the last unproven promotion begins in the primary's log. */
  provenFrom: number;
  /** The primary's commits have waited for some time, because no standby is connected. */
  isNeeded: boolean;
  replayed: number;
  /** How many commits it has after the fork. Undefined before they are counted, and null if they cannot be. */
  commits?: number | null | undefined;
}

/**
 * wait: for the server to open. count: count the commits, and ask again. displace: copy, and tell the administrator.
 * foreign, diverged: wait for an order.
 */
type Step = "follow" | "rewind" | "copy" | "displace" | "wait" | "count" | "foreign" | "diverged";

export function stepOfReturn(facts: Return): Step {
  const { record, own, rewind, isOrdered, commits } = facts;
  if (own.kind === "empty" || own.kind === "unused") return "copy";
  if (own.kind !== "used") {
    if (isOrdered) return "copy";
    // A rewound server opens only once it has fetched what the primary wrote during the rewind.
    if (own.kind === "starting" && rewind === `${record.timeline}`) return "follow";
    return rewind === "" ? "wait" : "copy";
  }
  if (own.system !== record.system) return isOrdered ? "copy" : "foreign";
  if (own.origin === "outside" || own.timeline < facts.adopted) {
    if (isOrdered) return "copy";
    const hasOnlyOwnChanges = own.timeline > facts.adopted && facts.fork > facts.provenFrom;
    return facts.isNeeded && hasOnlyOwnChanges ? "displace" : "diverged";
  }
  if (facts.replayed <= facts.fork) return isOrdered ? "copy" : "follow";
  // The numbers alone can mislead, since an order on a node with an old record takes one that is in use.
  const isProven =
    own.timeline >= record.unproven &&
    own.timeline < record.timeline &&
    facts.fork > facts.provenFrom;
  if ((isProven && own.origin === "cluster") || commits === 0 || isOrdered) return "rewind";
  return commits === undefined ? "count" : "diverged";
}

/** Whether the primary has every commit of a server that does not open, as far as a client can have been told of it. */
export function mayReplace(
  record: Promotion,
  { system, mark, newestHistory }: { system: string; mark: Mark | null; newestHistory: number },
): boolean {
  if (system !== record.system || mark === null || mark.role === "outside") return false;
  // A promotion that has failed leaves a mark for a timeline that the log never reached.
  const timeline = Math.min(mark.timeline, newestHistory);
  return timeline >= record.unproven && mark.timeline <= record.timeline;
}
