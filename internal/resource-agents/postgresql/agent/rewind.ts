/** Undoes the end of this node's log, which the primary lacks. Each step can be killed at any moment, and what it undoes is kept. */
import { lsnText, segmentOf } from "../log.ts";
import { majorVersion, markAsOurs, rewindFile, timelineName } from "./data.ts";
import { type Instance, parentOf } from "./instance.ts";
import { REPAIR_STOP_MS, stopServer } from "./processes.ts";
import type { Primary } from "./source.ts";

/** A part of this node's log. */
interface Range {
  timeline: number;
  from: number;
  to: number;
}

async function keepLog(db: Instance, { timeline, from, to }: Range): Promise<void> {
  const { files } = db;
  const { segmentBytes } = await db.programs.control();
  const [first, last] = [segmentOf(from, segmentBytes), segmentOf(to, segmentBytes)];
  const isNeeded = (name: string): boolean =>
    name.endsWith(".history") ||
    (/^[\dA-F]{24}$/.test(name) && name.slice(8) >= first && name.slice(8) <= last);
  const log = `${db.datadir}/pg_wal`;
  const kept = `${db.aside}/log-${timeline}-${lsnText(from).replace("/", "-")}`;
  files.asRoot.makeOwnersFolder(db.aside);
  await files.asOwner.copy(log, files.list(log).filter(isNeeded), kept);
}

/** If it fails or is interrupted, its mark leads to a copy. */
export async function rewind(db: Instance, primary: Primary, undone: Range): Promise<void> {
  const { files } = db;
  await stopServer(db, REPAIR_STOP_MS);
  await keepLog(db, undone);
  await files.asOwner.write(rewindFile(db), "begun");
  files.asRoot.sync(parentOf(db.aside));
  const syncsWholeDisk = majorVersion(db) >= 17 && db.machine.canSyncWholeDisk();
  await db.programs.rewind(primary.connection, syncsWholeDisk);
  await markAsOurs(db, primary.timeline, db.datadir);
  await files.asOwner.write(rewindFile(db), `${primary.timeline}`);
}

/**
 * The log ends with the beginning of a record that the old primary never completed. If that reaches into the next file,
 * PostgreSQL waits for its rest, and pg_rewind sees nothing to undo. A length of zero makes it the end of the log.
 */
export async function cutTornRecord(db: Instance, timeline: number, fork: number): Promise<void> {
  await stopServer(db, REPAIR_STOP_MS);
  await keepLog(db, { timeline, from: fork, to: fork });
  const { leastEnd, segmentBytes } = await db.programs.control();
  if (leastEnd > fork) return;
  const file = `${db.datadir}/pg_wal/${timelineName(timeline)}${segmentOf(fork, segmentBytes)}`;
  await db.files.asOwner.zero(file, fork % segmentBytes, 4);
}
