/**
 * When may a primary acknowledge commits alone? With `synchronous: when-possible`, it does so while it has no standby.
 * "The PostgreSQL pair" in internal/safety.md says why no commit is lost by that.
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
