/** This node's copy of the record: one file for each month, and one that says how far its own events are in them. */
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { inClusterFolder, readRegular, writeAtomic } from "../../host/files/mod.ts";
import { giveToCluster, Paths, underRoot } from "../../host/os/mod.ts";
import {
  byMonth,
  clip,
  type Lanes,
  MONTHS_KEPT,
  MonthName,
  merge,
  Position,
  parseLanes,
  periodOfMonth,
  printLanes,
  rounded,
} from "../../reports/availability/mod.ts";

const POSITION = "position";
const ANSWERS = "answers";
const LATEST = "latest";

/** What the nodes have last told the status. It is never added to the months, since its last minutes may be revised. */
const Answers = z.object({ atMs: z.number(), unanswered: z.array(z.string()), lanes: z.string() });
type Answers = z.infer<typeof Answers>;

/** What this node has seen and not stored yet, and the state of its events at that time. */
const Latest = z.object({ events: z.string(), lanes: z.string() });
type Latest = z.infer<typeof Latest>;

export interface Period {
  fromMs: number;
  toMs: number;
}

function folder(): string {
  return underRoot(Paths.availabilityFolder);
}

/** Null if there is no such file. A file that may not be read is an error, and no empty record. */
function read(name: string): string | null {
  try {
    return readRegular(join(folder(), `${name}.json`)).toString();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}

function write(name: string, text: string): void {
  inClusterFolder(folder(), (at) => writeAtomic(at(`${name}.json`), text, 0o640, giveToCluster));
}

/** Oldest first. */
function monthNames(): string[] {
  try {
    const names = readdirSync(folder()).map((name) => name.replace(/\.json$/, ""));
    return names.filter((name) => MonthName.safeParse(name).success).sort();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
    throw error;
  }
}

/** The text of each month that reaches into the period. */
export function readMonths({ fromMs, toMs }: Period): Map<string, string> {
  const wanted = monthNames().filter((name) => {
    const month = periodOfMonth(name);
    return month.toMs > fromMs && month.fromMs < toMs;
  });
  return new Map(wanted.map((name) => [name, read(name) ?? ""]));
}

/** A damaged month counts as empty, and so comes back from the other nodes. */
export function lanesIn(texts: Iterable<string>): Lanes {
  return merge([...texts].flatMap((text) => parseLanes(text) ?? []));
}

/**
 * A clock that was ahead must cost no record. So what lies ahead in the present month is dropped, later months do not
 * count among those that are kept, and only one month goes at a time.
 */
export function addToMonths(lanes: Lanes, nowMs: number): void {
  const past = { fromMs: 0, toMs: rounded(nowMs) };
  for (const [name, part] of byMonth(clip(lanes, past))) {
    const old = read(name) ?? "";
    const text = printLanes(merge([clip(lanesIn([old]), past), part]));
    if (text !== old) write(name, text);
  }
  const [oldest] = monthNames()
    .filter((name) => periodOfMonth(name).fromMs <= nowMs)
    .slice(0, -MONTHS_KEPT);
  if (oldest !== undefined) rmSync(join(folder(), `${oldest}.json`));
}

function readAs<T>(name: string, schema: z.ZodType<T>): T | null {
  try {
    return schema.parse(JSON.parse(read(name) ?? ""));
  } catch {
    return null;
  }
}

/** For what can be found out again. The caller may only read, or the disk may be full. */
function tryToWrite(name: string, value: object): void {
  try {
    write(name, JSON.stringify(value));
  } catch {
    // The next caller does the work again.
  }
}

export function readPosition(): Position | null {
  return readAs(POSITION, Position);
}

export function writePosition(position: Position): void {
  write(POSITION, JSON.stringify(position));
}

export function readAnswers(): Answers | null {
  return readAs(ANSWERS, Answers);
}

export function keepAnswers(answers: Answers): void {
  tryToWrite(ANSWERS, answers);
}

export function readLatest(): Latest | null {
  return readAs(LATEST, Latest);
}

export function keepLatest(latest: Latest): void {
  tryToWrite(LATEST, latest);
}
