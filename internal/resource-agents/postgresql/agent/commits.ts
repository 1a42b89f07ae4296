/** For which standbys the primary's commits wait, and what the record says of that: the steps of `holders.ts` and of "The PostgreSQL pair" in internal/safety.md. */
import { alone, areAllTold, believed, hasStandby } from "../alone.ts";
import { acknowledgers, mayNarrow, narrowed, type Standby, widened } from "../holders.ts";
import type { Promotion } from "../record.ts";
import { published, publishFor, saveRecord, withdrawEverywhere } from "./attributes.ts";
import { type Instance, until } from "./instance.ts";
import type { Sender, Sending } from "./ports.ts";
import { changeSettings, standbyNames } from "./settings.ts";

const CATCH_UP_MS = 1_000;
/** So long may a standby be silent before the primary goes on alone. That covers a switch, and a stalled disk. */
const SILENCE_MS = 4_000;
const POLL_MS = 200;

/** Those of the standbys, with the furthest of each first. After a cut, an old connection can linger beside the new one. */
export function standbySenders({ senders }: Sending): (Sender & { flushed: number })[] {
  return senders.flatMap((sender) =>
    sender.isOurs && sender.name !== "pg_basebackup" && sender.flushed !== null
      ? { ...sender, flushed: sender.flushed }
      : [],
  );
}

/** `mayWait`: none of the administrator's settings keeps commits from waiting. Returns the record as it then is. */
export async function chooseStandbys(
  db: Instance,
  saved: Promotion,
  sending: Sending,
  standbys: Standby[],
  mayWait: boolean,
): Promise<Promotion> {
  if (db.synchronous !== "when-possible") return updateHolders(db, saved, standbys, mayWait);
  const vouched = await published(db, "vouched");
  const record = believed(saved, vouched.has(db.node));
  // A standby that is neither connected nor vouched for has been stopped, so there is no point in waiting for a sign of it.
  const mayBeThere = standbys.length > 0 || [...vouched.keys()].some((node) => node !== db.node);
  const isReceiving = record.mode === "sync" && mayBeThere && (await isAnyReceiving(db, sending));
  const isNeeded = mayWait && hasStandby(record, standbys, isReceiving);
  if (!isNeeded && (await goOnAlone(db, record))) return alone(record);
  return updateHolders(db, record, standbys, mayWait);
}

/** Whether a standby soon has all that the primary had, or at least more than before. A new connection alone shows nothing. */
async function isAnyReceiving(db: Instance, before: Sending): Promise<boolean> {
  const first = new Map<string, number>();
  const shows = (now: Sending): boolean =>
    standbySenders(now).some(
      ({ name, flushed }) =>
        flushed >= before.flushed || flushed > first.getOrInsert(name, flushed),
    );
  return (
    shows(before) || until(db, async () => shows(await db.local.sending()), SILENCE_MS, POLL_MS)
  );
}

/** Returns false while a node that is not known to be down cannot be told. */
async function goOnAlone(db: Instance, record: Promotion): Promise<boolean> {
  const canTellAll = async (): Promise<boolean> => areAllTold(await db.cluster.peers());
  if (!db.notes.get("alone")) {
    if (!(await canTellAll())) return false;
    await withdrawEverywhere(db, "vouched");
    // The wait for a node's confirmation also ends if that node is lost.
    if (!(await canTellAll()) || (await published(db, "vouched")).size > 0) return false;
  }
  await saveRecord(db, alone(record));
  await changeSettings(db, { alone: true, standbys: [] });
  return true;
}

async function updateHolders(
  db: Instance,
  before: Promotion,
  standbys: Standby[],
  mayWait: boolean,
): Promise<Promotion> {
  const commitsWait = mayWait && db.synchronous !== "never";
  const record = widened(before, standbys, commitsWait);
  await saveRecord(db, record);
  await changeSettings(db, { alone: false, standbys: acknowledgers(record, standbys) });
  if (!mayNarrow(record, standbys, commitsWait) || !(await hasAllCommits(db, record)))
    return record;
  const next = narrowed(record, standbys);
  await saveRecord(db, next);
  return next;
}

/** Whether a standby soon has all present commits, while only those that were just named can acknowledge any. */
async function hasAllCommits(db: Instance, { mode }: Promotion): Promise<boolean> {
  const areNamed = async (): Promise<boolean> =>
    (await db.local.sending()).names === standbyNames(db);
  if (!(await until(db, areNamed, CATCH_UP_MS))) return false;
  // Commits begin to wait only when the checkpointer has read the names, which a long checkpoint can put off for minutes.
  if (mode !== "sync" && !(await db.local.doCommitsWait())) return false;
  const mark = (await db.local.sending()).flushed;
  const hasArrived = async (): Promise<boolean> => {
    await db.machine.sleep(POLL_MS);
    const senders = standbySenders(await db.local.sending());
    return senders.some(({ acknowledges, flushed }) => acknowledges && flushed >= mark);
  };
  return until(db, hasArrived, CATCH_UP_MS);
}

/** This comes after all else, since it lets the standbys take over. */
export async function vouch(db: Instance, record: Promotion, standbys: Standby[]): Promise<void> {
  if (db.synchronous !== "when-possible" || record.mode !== "sync") return;
  const nodes = [db.node, ...standbys.map(({ node }) => node)];
  await publishFor(
    db,
    "vouched",
    nodes.map((node) => [node, "yes"]),
  );
}
