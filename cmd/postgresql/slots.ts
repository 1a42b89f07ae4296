/** Keeps the physical slots through which logical slots follow the primary. `internal/postgresql/slots.ts` has the rules. */
import {
  awaitedSlots,
  followingSlots,
  isOurs,
  missingSlots,
  type Slot,
  type Standby,
  slotName,
  surplusOnStandby,
} from "../../internal/postgresql/mod.ts";
import { connectionTo } from "./access.ts";
import { publish, published } from "./cluster.ts";
import { type Instance, logError, note, noted } from "./instance.ts";
import { ask, sql } from "./programs.ts";
import { changeSettings, majorVersion } from "./settings.ts";

const FIRST_VERSION = 17;
const REMOTE_MS = 10_000;

/** An array of `Slot`. Older versions lack some columns, so those are read by name. */
export const SLOTS = `(select coalesce(jsonb_agg(jsonb_build_object('name', slot_name, 'isActive', active, 'isTemporary', temporary,
    'follows', to_jsonb(s) @> '{"failover": true}', 'isCopy', to_jsonb(s) @> '{"synced": true}',
    'isLost', wal_status is not distinct from 'lost' or to_jsonb(s) ->> 'invalidation_reason' is not null,
    'keptBytes', coalesce(case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end - restart_lsn, 0))), '[]')
  from pg_replication_slots s)`;

function creation(name: string): string {
  return `select pg_create_physical_replication_slot('${name}', true)
    where not exists (select from pg_replication_slots where slot_name = '${name}')`;
}

async function drop(db: Instance, names: string[]): Promise<void> {
  if (names.length === 0) return;
  await sql(
    db,
    `select pg_drop_replication_slot(slot_name) from pg_replication_slots
      where slot_name in ('${names.join("', '")}') and not active`,
  );
}

/** Before a promotion, so that no subscriber gets ahead of the standbys even at first. A slot is no reason for it to fail. */
export async function prepareSlots(db: Instance, holders: string[]): Promise<void> {
  if (majorVersion(db) < FIRST_VERSION) return;
  try {
    note(db, "lost-slots", (await published(db, "slots-missing")).get(db.node) ?? "");
    const following = followingSlots(JSON.parse(await sql(db, `select ${SLOTS}`)));
    if (following.length === 0) return;
    await publish(db, "following-slots", following.join(","));
    const names = holders.filter((node) => node !== db.node).map(slotName);
    if (names.length > 0) await sql(db, ...names.map(creation));
    await changeSettings(db, { "awaited-slots": names.join(",") });
  } catch (error) {
    logError(error);
  }
}

/** Those that this node had not copied by its promotion, until they are created anew. A rewind leaves no other trace of them. */
export function lostSlots(db: Instance, slots: Slot[]): string {
  const isLost = (name: string): boolean => !slots.some((slot) => slot.name === name);
  const lost = noted(db, "lost-slots").split(",").filter(isLost).join(",");
  if (lost !== noted(db, "lost-slots")) note(db, "lost-slots", lost);
  return lost;
}

/** At each monitor of the primary. A standby that returns creates its slot anew, so an absent one holds no log back. */
export async function leadSlots(
  db: Instance,
  slots: Slot[],
  standbys: Standby[],
  holders: string[],
): Promise<void> {
  const following = followingSlots(slots);
  await publish(db, "following-slots", following.join(","));
  // An asynchronous primary goes on alone, and so do its subscribers.
  const awaited =
    following.length === 0 ? [] : awaitedSlots(slots, standbys, db.synchronous ? holders : []);
  await changeSettings(db, { "awaited-slots": awaited.join(",") });
  const idle = slots.flatMap((slot) =>
    isOurs(slot) && !slot.isActive && !awaited.includes(slot.name) ? slot.name : [],
  );
  // A standby creates its slot shortly before it connects, so only one that was idle at the last monitor too is dropped.
  const before = noted(db, "idle-slots").split(",");
  note(db, "idle-slots", idle.join(","));
  await drop(
    db,
    idle.filter((name) => before.includes(name)),
  );
  // A copy becomes usable once its original has passed one of these records, which PostgreSQL writes only every 15 s.
  if (following.length > 0 && (await published(db, "slots-missing")).size > 0)
    await sql(db, "select pg_log_standby_snapshot()");
}

async function followingOf(db: Instance, primary: string): Promise<string[]> {
  return (await published(db, "following-slots")).get(primary)?.split(",") ?? [];
}

/**
 * The slot through which this standby is to stream, which then exists on the primary; or "" for none. Replication goes before
 * the slots, so it is none if the primary has no room for another.
 */
export async function slotToUse(db: Instance, primary: string, hasCopies = false): Promise<string> {
  if (!hasCopies && (await followingOf(db, primary)).length === 0) return "";
  if ((await sql(db, "show wal_level").catch(() => "")) !== "logical") return "";
  const [name, connection] = [slotName(db.node), `${connectionTo(db, primary)} dbname=postgres`];
  const { code } = await ask(db, connection, [creation(name)], { timeoutMs: REMOTE_MS });
  return code === 0 ? name : "";
}

/** For a standby that streams. Returns the slots that it keeps, and those of the primary that it lacks. */
export async function followSlots(
  db: Instance,
  slots: Slot[],
  primary: string,
): Promise<{ slots: Slot[]; missing: string[] }> {
  const following = await followingOf(db, primary);
  const surplus = surplusOnStandby(slots, following);
  await drop(db, surplus);
  // Only the copying itself can drop a copy, so it goes on while there is one.
  const hasCopies = slots.some(({ isCopy }) => isCopy);
  const isNeeded = hasCopies || following.length > 0;
  if (isNeeded !== (noted(db, "slot") !== ""))
    await changeSettings(db, { slot: isNeeded ? await slotToUse(db, primary, hasCopies) : "" });
  return {
    slots: slots.filter(({ name }) => !surplus.includes(name)),
    missing: missingSlots(slots, following),
  };
}
