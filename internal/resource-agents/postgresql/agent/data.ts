/** What the folder of the data shows while no server need run: its timelines, and the agent's marks. */
import { MD5 } from "bun";
import type { Mark } from "../origin.ts";
import type { Instance } from "./instance.ts";

const MARK_FILE = "muster.origin";
const UNUSED_TIMELINE = "# This timeline is not an ancestor, or is unknown here.";
const MOST_SKIPPED = 100;

export function exists({ files }: Instance, path: string): boolean {
  return files.status(path) !== null;
}

export function hasData(db: Instance): boolean {
  return exists(db, `${db.datadir}/PG_VERSION`);
}

export function majorVersion(db: Instance, folder = db.datadir): number {
  return Number(db.files.read(`${folder}/PG_VERSION`));
}

export function timelineName(timeline: number): string {
  return timeline.toString(16).toUpperCase().padStart(8, "0");
}

export function historyFile({ datadir }: Instance, timeline: number): string {
  return `${datadir}/pg_wal/${timelineName(timeline)}.history`;
}

export function newestHistory({ datadir, files }: Instance): number {
  const newest = files.list(`${datadir}/pg_wal`).findLast((name) => /^\w{8}\.history$/.test(name));
  return Number.parseInt(newest ?? "1", 16);
}

/** PostgreSQL takes the first timeline that has no history file. An absent node may have begun that one just before it crashed. */
export async function skipTimelinesBefore(db: Instance, timeline: number): Promise<void> {
  for (let each = timeline - 1; each > Math.max(1, timeline - MOST_SKIPPED); each--)
    if (!exists(db, historyFile(db, each)))
      await db.files.asOwner.write(historyFile(db, each), UNUSED_TIMELINE);
}

/** A promotion that did not happen leaves its skipped timelines, and a standby would try to follow the last of them. */
export async function forgetSkippedTimelines(db: Instance): Promise<void> {
  const newest = (): string => historyFile(db, newestHistory(db));
  while (db.files.read(newest()) === UNUSED_TIMELINE) await db.files.asOwner.remove(newest());
}

/** Each unlogged relation has a file whose name ends in _init. */
export function hasUnloggedTables({ datadir, files }: Instance): boolean {
  const below = (folder: string): string[] => files.list(folder).map((name) => `${folder}/${name}`);
  const tablespaces = [`${datadir}/base`, ...below(`${datadir}/pg_tblspc`).flatMap(below)];
  return tablespaces
    .flatMap(below)
    .some((database) => files.list(database).some((name) => name.endsWith("_init")));
}

/** A digest of the backup_label in this folder of data. */
export function labelIn({ files }: Instance, folder: string): string | null {
  const text = files.read(`${folder}/backup_label`);
  return text ? MD5.hash(text, "hex") : null;
}

/** This node's own. */
export function readMark(db: Instance): Mark | null {
  const mark = readAnyMark(db);
  return mark?.node === db.node ? mark : null;
}

/** One that is damaged vouches for nothing. */
export function readAnyMark({ datadir, node, files }: Instance): Mark | null {
  const text = files.read(`${datadir}/${MARK_FILE}`);
  try {
    return text ? JSON.parse(text) : null;
  } catch {
    return { node, role: "outside", timeline: 0 };
  }
}

export async function writeMark(
  db: Instance,
  { role, timeline, label, resuming }: Omit<Mark, "node">,
  folder = db.datadir,
): Promise<void> {
  const path = `${folder}/${MARK_FILE}`;
  const text = JSON.stringify({ node: db.node, role, timeline, label, resuming });
  if (db.files.read(path) !== text) await db.files.asOwner.write(path, text);
}

/** Unlike a restored backup, these data have all that the node has ever acknowledged, as soon as the server opens. */
export function markAsOurs(db: Instance, timeline: number, folder: string): Promise<void> {
  return writeMark(db, { role: "follows", timeline, label: labelIn(db, folder) ?? "" }, folder);
}

/** See `Return.rewind`. It is beside the data, since a rewind replaces their files. */
export function rewindFile({ aside }: Instance): string {
  return `${aside}/rewind`;
}

export function rewindMark(db: Instance): string {
  return db.files.read(rewindFile(db)) ?? "";
}
