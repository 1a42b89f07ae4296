/**
 * Replication slots. Each standby streams through a physical slot, so that the primary keeps the log which it still needs.
 * From version 17 on, PostgreSQL also copies each logical slot that has the option `failover` to such a standby.
 */
import { MD5 } from "bun";
import type { Standby } from "./holders.ts";

export interface Slot {
  name: string;
  isActive: boolean;
  /** It has the option `failover`. */
  follows: boolean;
  /** It was copied from a primary. It stays marked so after a promotion. */
  isCopy: boolean;
  /** It ends with its session. A copy is so until it could be used. */
  isTemporary: boolean;
  /** The log or the rows that it needs are gone. */
  isLost: boolean;
  /** How much log it holds back. */
  keptBytes: number;
}

const PREFIX = "muster_standby_";
/** An idle slot can also keep old rows from being vacuumed, so it ends even if it holds back little log. */
const MOST_IDLE_MS = 3_600_000;

/** The name of a slot has at most 63 lower-case letters, digits and underscores. */
export function slotName(node: string): string {
  const plain = node.toLowerCase().replace(/\W/g, "_").slice(0, 38);
  return PREFIX + (plain === node ? node : `${plain}_${MD5.hash(node, "hex").slice(0, 8)}`);
}

export function isOurs({ name }: Slot): boolean {
  return name.startsWith(PREFIX);
}

function namesOf(slots: readonly Slot[], test: (slot: Slot) => boolean): string[] {
  return slots
    .filter((slot) => !slot.isTemporary && !slot.isLost && test(slot))
    .map(({ name }) => name)
    .sort();
}

/** Those of a primary that the standbys are to copy. */
export function followingSlots(slots: readonly Slot[]): string[] {
  return namesOf(slots, ({ follows }) => follows);
}

/** Those of a primary that the next one will not have. */
export function stayingSlots(slots: readonly Slot[]): string[] {
  return namesOf(slots, (slot) => !slot.follows && !isOurs(slot));
}

/** Those of the primary's `following` slots that this standby could not offer after a promotion. */
export function missingSlots(slots: readonly Slot[], following: readonly string[]): string[] {
  const copies = namesOf(slots, ({ isCopy }) => isCopy);
  return following.filter((name) => !copies.includes(name));
}

/** What a former primary may drop: our slots, and the originals of slots that have moved on, which would block their copies. */
export function surplusOnStandby(slots: readonly Slot[], following: readonly string[]): string[] {
  const hasMoved = (slot: Slot): boolean =>
    slot.follows && !slot.isCopy && following.includes(slot.name);
  return slots.filter((slot) => isOurs(slot) || hasMoved(slot)).map(({ name }) => name);
}

/** Those that nobody reads, and that hold back more log than `leastBytes`. On a standby, also those that have failed to follow. */
export function unusedSlots(
  slots: readonly Slot[],
  leastBytes: number,
  isStandby: boolean,
): string[] {
  return namesOf(
    slots,
    (slot) =>
      !slot.isActive &&
      !isOurs(slot) &&
      (slot.keptBytes > leastBytes || (isStandby && slot.follows && !slot.isCopy)),
  );
}

/**
 * How much log the primary keeps for a standby: half of the room that the log could take. The other half is for the data that
 * the same statements write, and for the log until the next checkpoint. `before` stays while it is near, to spare reloads.
 */
export function slotBound(freeBytes: number, logBytes: number, before: number | null): number {
  const bound = (freeBytes + logBytes) / 2;
  return before !== null && Math.abs(before - bound) <= bound / 10 ? before : Math.floor(bound);
}

/** Those of our slots that the primary gives up. `idleMs` has the time since each idle one was last used. */
export function expiredSlots(
  slots: readonly Slot[],
  boundBytes: number,
  idleMs: (name: string) => number,
): string[] {
  return slots
    .filter(isOurs)
    .filter(
      (slot) => slot.isLost || slot.keptBytes > boundBytes || idleMs(slot.name) > MOST_IDLE_MS,
    )
    .map(({ name }) => name);
}

/**
 * The slots of the standbys that must have a change before a subscriber gets it. Else the subscriber could have changes that the
 * next primary lacks, and miss those that take their place in the log. Any holder will do, since the elected node has as much as
 * each that has voted. So a slow standby need not hold the subscribers up.
 */
export function awaitedSlots(
  slots: readonly Slot[],
  standbys: readonly Standby[],
  holders: readonly string[],
): string[] {
  const inSync = standbys.filter(({ isInSync }) => isInSync).map(({ node }) => slotName(node));
  if (inSync.length > 0)
    return namesOf(slots, (slot) => slot.isActive && inSync.includes(slot.name));
  return namesOf(slots, ({ name }) => holders.some((node) => slotName(node) === name));
}
