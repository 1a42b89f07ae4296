/** Keeps the slots through which the standbys stream, and through which logical slots follow the primary. `../slots.ts` has the rules. */
import type { Standby } from "../holders.ts";
import {
  awaitedSlots,
  expiredSlots,
  followingSlots,
  isOurs,
  missingSlots,
  type Slot,
  slotBound,
  slotName,
  surplusOnStandby,
} from "../slots.ts";
import { connectionTo } from "./access.ts";
import { publish, published } from "./attributes.ts";
import { majorVersion } from "./data.ts";
import type { Instance } from "./instance.ts";
import type { Survey } from "./ports.ts";
import { changeSettings } from "./settings.ts";

const FOLLOWING_SINCE_VERSION = 17;

/**
 * Before a promotion, whose first checkpoint would remove log that the others need, the former primary among them.
 * And no subscriber gets ahead of the standbys even at first.
 */
export async function prepareSlots(db: Instance, holders: string[]): Promise<void> {
  const names = holders.filter((node) => node !== db.node).map(slotName);
  const mayFollow = majorVersion(db) >= FOLLOWING_SINCE_VERSION;
  const missing = (await published(db, "slots-missing")).get(db.node);
  db.notes.set("lost-slots", missing?.split(",") ?? []);
  const [slots] = await Promise.all([
    mayFollow ? db.local.slots() : [],
    names.length > 0 && db.local.createSlots(names),
  ]);
  const following = followingSlots(slots);
  if (following.length === 0) return;
  await publish(db, "following-slots", following.join(","));
  await changeSettings(db, { "awaited-slots": names });
}

/** Those that this node had not copied by its promotion, until they are created anew. A rewind leaves no other trace of them. */
export function lostSlots({ notes }: Instance, slots: Slot[]): string[] {
  const lost = notes.get("lost-slots").filter((name) => !slots.some((slot) => slot.name === name));
  notes.set("lost-slots", lost);
  return lost;
}

/** At each monitor of the primary. */
export async function leadSlots(
  db: Instance,
  { slots, logBytes, usualLogBytes }: Survey,
  standbys: Standby[],
  holders: string[],
): Promise<void> {
  const following = followingSlots(slots);
  await publish(db, "following-slots", following.join(","));
  // An asynchronous primary goes on alone, and so do its subscribers.
  const awaited =
    following.length === 0
      ? []
      : awaitedSlots(slots, standbys, db.synchronous === "never" ? [] : holders);
  const { freeBytes } = db.files.space(`${db.datadir}/pg_wal`);
  const bound = slotBound(freeBytes, logBytes, db.notes.get("slot-bound"));
  // PostgreSQL keeps to the bound even while no monitor runs. But it would give up the administrator's slots too.
  const isForAll = slots.every((slot) => isOurs(slot) || slot.isTemporary);
  await changeSettings(db, { "awaited-slots": awaited, "slot-bound": isForAll ? bound : null });
  const unawaited = slots.filter(({ name }) => !awaited.includes(name));
  // Giving up a slot frees none of the log that the server keeps anyway.
  const expired = expiredSlots(unawaited, Math.max(bound, usualLogBytes), idleTimes(db, slots));
  if (expired.length > 0) {
    await db.local.dropSlots(expired);
    // Only a checkpoint removes the log.
    db.local.beginCheckpoint();
  }
  // A copy becomes usable once its original has passed one of these records, which PostgreSQL writes only every 15 s.
  if (following.length > 0 && (await published(db, "slots-missing")).size > 0)
    await db.local.logSnapshot();
}

function idleTimes({ notes, machine }: Instance, slots: Slot[]): (name: string) => number {
  const [before, nowMs] = [notes.get("idle-since"), machine.nowMs()];
  const idle = slots.filter((slot) => isOurs(slot) && !slot.isActive);
  const since = Object.fromEntries(idle.map(({ name }) => [name, before[name] ?? nowMs]));
  notes.set("idle-since", since);
  return (name) => nowMs - (since[name] ?? nowMs);
}

/**
 * This standby's slot, which then exists on the primary. Replication goes before the slot, so it is "" if the primary has no
 * room for another, or if a connection that hangs still has it.
 */
export async function slotToUse(db: Instance, primary: string): Promise<string> {
  const name = slotName(db.node);
  const isFree = await db.remote.reserveSlot(connectionTo(db, primary), name).catch(() => false);
  return isFree ? name : "";
}

/** For a standby that streams. Returns the slots that it keeps, and those of the primary that it lacks. */
export async function followSlots(
  db: Instance,
  { slots, logLevel }: Survey,
  primary: string,
): Promise<{ slots: Slot[]; missing: string[] }> {
  const following = (await published(db, "following-slots")).get(primary)?.split(",") ?? [];
  const surplus = surplusOnStandby(slots, following);
  if (surplus.length > 0) await db.local.dropSlots(surplus);
  // Only the copying itself can drop a copy, so it goes on while there is one.
  const isNeeded = following.length > 0 || slots.some(({ isCopy }) => isCopy);
  await changeSettings(db, {
    slot: db.notes.get("slot") || (await slotToUse(db, primary)),
    "copies-slots": isNeeded && logLevel === "logical",
  });
  return {
    slots: slots.filter(({ name }) => !surplus.includes(name)),
    missing: missingSlots(slots, following),
  };
}
