/**
 * When may a primary acknowledge commits alone? With `synchronous: when-possible`, it does so while it has no standby.
 *
 * What has to hold is this: **no standby is promoted without an order once the primary has acknowledged a commit alone.**
 * The record cannot ensure that, because a node that is off or cut off keeps its old record, and an arbitrator can give it
 * quorum later. So the primary also *vouches* for nodes, by an attribute, and the election takes no other (`election.ts`).
 *
 * 1. The primary vouches for itself and its standbys only while the record says sync. A node loses the attribute when it boots,
 *    and whenever its instance starts or stops.
 * 2. To go on alone, the primary first withdraws the attribute everywhere. That counts only if `areAllTold`, before and after.
 * 3. It then saves the `alone` record, and only then lets commits through. It is the only holder in that record, and no other
 *    node is elected from it. So it can return alone after a crash: while its disk has that record, nobody has replaced it.
 *    For a switch, it saves the `handedOver` record first.
 * 4. It returns to sync by the steps of `holders.ts`. A primary that is not vouched for does not believe a record that says
 *    sync, since that may be from an old copy of the configuration.
 */
import type { Standby } from "./holders.ts";
import { listOf, type Promotion } from "./record.ts";

/** When commits wait for a standby. The parameter `synchronous` has true for always, and false for never. */
export type Synchrony = "always" | "when-possible" | "never";

/** Earlier releases take `when-possible` for true, which loses no commit either. */
export function synchronyOf(value: string): { synchronous: Synchrony; unknownSynchrony?: string } {
  if (value === "when-possible") return { synchronous: value };
  if (/^(false|no|off|n|0)$/.test(value)) return { synchronous: "never" };
  const isKnown = /^(true|yes|on|y|1|)$/i.test(value);
  return { synchronous: "always", ...(!isKnown && { unknownSynchrony: value }) };
}

/** Another node of the cluster. */
export interface Peer {
  /** It confirms each change of an attribute. */
  isPresent: boolean;
  /** It was fenced, or has left in order. Its instance has to start before it can be promoted. */
  isDown: boolean;
}

/** A node that is merely silent may run on, and still be vouched for. */
export function areAllTold(peers: readonly Peer[]): boolean {
  return peers.every(({ isPresent, isDown }) => isPresent || isDown);
}

export function believed(record: Promotion, isVouched: boolean): Promotion {
  return isVouched ? record : { ...record, mode: "async" };
}

/**
 * Commits go on waiting for a standby that only falls behind, as it does during a large statement. They begin to wait only for
 * one that is in sync, or they would stand still until it has caught up.
 */
export function hasStandby(
  record: Promotion,
  standbys: readonly Standby[],
  isAnyReceiving: boolean,
): boolean {
  return record.mode === "sync" ? isAnyReceiving : standbys.some(({ isInSync }) => isInSync);
}

export function alone(record: Promotion): Promotion {
  return { ...record, mode: "async", holders: [record.primary] };
}

export function isAlone({ mode, holders, primary }: Promotion): boolean {
  return mode === "async" && holders.length === 1 && holders[0] === primary;
}

/** The record of a primary that has stopped, and that one of the `successors` may replace if it has the whole log. */
export function handedOver(record: Promotion, successors: readonly string[]): Promotion {
  if (!isAlone(record)) return record;
  return { ...record, holders: listOf([record.primary, ...successors]) };
}
