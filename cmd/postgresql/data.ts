/** What the folder of the data shows while no server need run: its control file, its timelines, and the agent's marks. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { lsnNumber, type Mark } from "../../internal/postgresql/mod.ts";
import { type Instance, namesIn, textOf } from "./instance.ts";
import { must, program, writeDurably } from "./programs.ts";

const MARK_FILE = "muster.origin";
const UNUSED_TIMELINE = "# This timeline is not an ancestor, or is unknown here.";
const MOST_SKIPPED = 100;

export function hasData({ datadir }: Instance): boolean {
  return existsSync(join(datadir, "PG_VERSION"));
}

export interface Control {
  system: string;
  /** Such as "shut down", "in production" or "shut down in recovery". */
  state: string;
  /** Where the latest checkpoint's record begins, and its timeline. */
  checkpoint: number;
  timeline: number;
  /** The data need the log up to here. */
  leastEnd: number;
  pageBytes: number;
  segmentBytes: number;
  /** Settings that a standby needs at least as high as its primary had them. */
  limits: [name: string, least: number][];
}

export async function readControl(db: Instance): Promise<Control> {
  const text = await must(db, [program(db, "pg_controldata"), db.datadir]);
  const fields = new Map(
    [...text.matchAll(/^(.+?): *(.*)$/gm)].map(([, name, value]) => [name, value]),
  );
  const field = (name: string): string => fields.get(name) ?? "";
  return {
    system: field("Database system identifier"),
    state: field("Database cluster state"),
    checkpoint: lsnNumber(field("Latest checkpoint location")),
    timeline: Number(field("Latest checkpoint's TimeLineID")),
    leastEnd: lsnNumber(field("Minimum recovery ending location")),
    pageBytes: Number(field("WAL block size")),
    segmentBytes: Number(field("Bytes per WAL segment")),
    limits: [...text.matchAll(/^(max_\w+) setting: *(\d+)/gm)].map(([, name, least]) => [
      name!.replace("_xact", "_transaction"),
      Number(least),
    ]),
  };
}

export function timelineName(timeline: number): string {
  return timeline.toString(16).toUpperCase().padStart(8, "0");
}

export function historyFile({ datadir }: Instance, timeline: number): string {
  return join(datadir, "pg_wal", `${timelineName(timeline)}.history`);
}

export function newestHistory({ datadir }: Instance): number {
  const newest = namesIn(join(datadir, "pg_wal")).findLast((name) => /^\w{8}\.history$/.test(name));
  return Number.parseInt(newest ?? "1", 16);
}

/** PostgreSQL takes the first timeline that has no history file. An absent node may have begun that one just before it crashed. */
export async function skipTimelinesBefore(db: Instance, timeline: number): Promise<void> {
  for (let each = timeline - 1; each > Math.max(1, timeline - MOST_SKIPPED); each--)
    if (!existsSync(historyFile(db, each)))
      await writeDurably(db, historyFile(db, each), UNUSED_TIMELINE);
}

/** A promotion that did not happen leaves its skipped timelines, and a standby would try to follow the last of them. */
export async function forgetSkippedTimelines(db: Instance): Promise<void> {
  const newest = (): string => historyFile(db, newestHistory(db));
  while (textOf(newest()) === UNUSED_TIMELINE) await must(db, ["rm", newest()]);
}

/** Each unlogged relation has a file whose name ends in _init. */
export function hasUnloggedTables({ datadir }: Instance): boolean {
  const below = (folder: string): string[] => namesIn(folder).map((name) => join(folder, name));
  const tablespaces = [join(datadir, "base"), ...below(join(datadir, "pg_tblspc")).flatMap(below)];
  return tablespaces
    .flatMap(below)
    .some((database) => namesIn(database).some((name) => name.endsWith("_init")));
}

/** A digest of the backup_label in this folder of data. */
export function labelIn(folder: string): string | null {
  const text = textOf(join(folder, "backup_label"));
  return text === "" ? null : Bun.MD5.hash(text, "hex");
}

/** This node's own. */
export function readMark(db: Instance): Mark | null {
  const mark = readAnyMark(db);
  return mark?.node === db.node ? mark : null;
}

/** One that is damaged vouches for nothing. */
export function readAnyMark({ datadir, node }: Instance): Mark | null {
  const text = textOf(join(datadir, MARK_FILE));
  try {
    return text === "" ? null : JSON.parse(text);
  } catch {
    return { node, role: "outside", timeline: 0 };
  }
}

export async function writeMark(
  db: Instance,
  mark: Omit<Mark, "node">,
  folder = db.datadir,
): Promise<void> {
  const { role, timeline, label, resuming } = mark;
  const [path, text] = [
    join(folder, MARK_FILE),
    JSON.stringify({ node: db.node, role, timeline, label, resuming }),
  ];
  if (textOf(path) !== text) await writeDurably(db, path, text);
}

/** See `Return.rewind`. It is beside the data, since a rewind replaces their files. */
export function rewindMark({ aside }: Instance): string {
  return textOf(join(aside, "rewind"));
}
