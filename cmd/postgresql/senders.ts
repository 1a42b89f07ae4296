/** A primary's shutdown waits until each receiver of its log has all of it. This ends the connections that would hold it up. */
import { ROLE } from "./access.ts";
import { hasNote, type Instance, notified } from "./instance.ts";
import { lacksQuorum, until } from "./processes.ts";
import { literal, sql } from "./programs.ts";

const FAR_BEHIND_BYTES = 16 * 2 ** 20;
const SILENCE_MS = 3_000;
/** A standby gives up its connection after 5 s, and then needs 3 s for each link that is down. */
const RECONNECTION_MS = 8_000;
const POLL_MS = 200;

async function hasSender(db: Instance, condition: string): Promise<boolean> {
  return (await sql(db, `select pid from pg_stat_replication where ${condition}`)) !== "";
}

/** Terminates the senders that meet the condition. Returns whether there were any. */
async function endSenders(db: Instance, condition: string): Promise<boolean> {
  const statement = `select pg_terminate_backend(pid) from pg_stat_replication where ${condition}`;
  return (await sql(db, statement)) !== "";
}

/** After this, the shutdown has little to write, and does not wait for a standby that is gone or far behind. */
export async function beforeDemotion(db: Instance): Promise<void> {
  if (!hasNote(db, "promoted")) return;
  const [successor = ""] = notified("promote");
  const active = notified("active").map(literal);
  await sql(db, "checkpoint");
  // If this node stops too, no election can fall back on its log, so the shutdown has to wait for the successor.
  if (successor !== "" && !notified("stop").includes(db.node)) await reachSuccessor(db, successor);
  await endSenders(
    db,
    `application_name <> ${literal(successor)} and pid <> pg_backend_pid()
      and ((select max(flush_lsn) from pg_stat_replication where usename = '${ROLE}') - flush_lsn > ${FAR_BEHIND_BYTES}
        or usename = '${ROLE}' and application_name <> all (array[${active.join(", ")}]::text[]))`,
  );
}

/**
 * If the successor is silent, the network to it is probably lost, and PostgreSQL would wait a minute for every receiver there.
 * The dead connection of a standby also holds its slot, and so keeps it from connecting over another link.
 */
async function reachSuccessor(db: Instance, successor: string): Promise<void> {
  const progress = "pid || ' ' || write_lsn";
  const behind = await sql(
    db,
    `select array_agg(${progress}) from pg_stat_replication where write_lsn < pg_current_wal_flush_lsn()`,
  );
  if (behind === "") return;
  const silent = `${progress} = any (${literal(behind)})`;
  const ofSuccessor = `application_name = ${literal(successor)} and write_lsn is not null`;
  // A node without quorum has no time to wait, and stops its server by force anyway.
  const waitFor = (isSo: () => Promise<boolean>, limitMs: number): Promise<boolean> =>
    until(async () => (await isSo()) || lacksQuorum(), limitMs, POLL_MS);
  if (await waitFor(async () => !(await hasSender(db, `${ofSuccessor} and ${silent}`)), SILENCE_MS))
    return;
  // A sender whose socket is full needs a second signal.
  const isBack = async (): Promise<boolean> =>
    !(await endSenders(db, silent)) && hasSender(db, ofSuccessor);
  await waitFor(isBack, RECONNECTION_MS);
}
