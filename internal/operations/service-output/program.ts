/**
 * The lines of a program that ocf:muster:process runs. It writes straight to a file, so that it depends on no other
 * process. The lines are dated by the agent's marks: the file's size, the time of its last change, and the time of the mark.
 */
import { existsSync, fstatSync, readSync, statSync } from "node:fs";
import { openToRead, readRegular, withDescriptor } from "../../host/files/mod.ts";
import { underRoot } from "../../host/os/mod.ts";
import type { PrintedLine } from "../../reports/status/mod.ts";

const FOLDER = "/var/log/muster";
const TAIL_BYTES = 1024 * 1024;

interface Mark {
  size: number;
  changedMs: number;
  markedMs: number;
}

/** `logfile`: the resource's own file, if it names one. */
export function programLines(
  instance: string,
  logfile: string | undefined,
  toMs: number,
): PrintedLine[] {
  const base = underRoot(`${FOLDER}/${instance}`);
  const path = logfile ?? `${base}.log`;
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return [];
  const marks = readMarks(`${base}.marks`);
  return withDescriptor(openToRead(path), (fd) => {
    const { size, mtimeMs } = fstatSync(fd);
    const tail = Buffer.alloc(Math.min(size, TAIL_BYTES));
    const start = size - tail.length;
    const bytes = tail.subarray(0, readSync(fd, tail, 0, tail.length, start));
    return datedLines(
      bytes,
      start,
      [...marks, { size, changedMs: mtimeMs, markedMs: mtimeMs }],
      toMs,
    );
  });
}

function readMarks(path: string): Mark[] {
  const rows = existsSync(path) ? readRegular(path).toString().replaceAll(",", ".") : "";
  return [...rows.matchAll(/^(\d+) ([\d.]+) ([\d.]+)$/gm)].map(([, size, changed, marked]) => ({
    size: Number(size),
    changedMs: Number(changed) * 1000,
    markedMs: Number(marked) * 1000,
  }));
}

/** `bytes` begin at the offset `start`. Leaves out the lines that are known to be later than `toMs`. */
export function datedLines(
  bytes: Buffer,
  start: number,
  all: readonly Mark[],
  toMs: number,
): PrintedLine[] {
  // Marks from before a rotation describe another file.
  const marks = all.slice(
    all.findLastIndex(({ size }, at) => size < (all[at - 1]?.size ?? Infinity)),
  );
  const lines: PrintedLine[] = [];
  let at = 0;
  for (const { 0: raw, index } of bytes.toString("latin1").matchAll(/[^\r\n\0]+/g)) {
    // A line that lost its beginning may have lost the name that gives its secret away.
    if (start > 0 && index === 0) continue;
    while (marks[at]!.size <= start + index) at += 1;
    if ((marks[at - 1]?.markedMs ?? 0) > toMs) break;
    lines.push({
      id: String(start + index),
      atMs: Math.floor(marks[at]!.changedMs),
      text: bytes.toString("utf8", index, index + raw.length),
    });
  }
  return lines;
}
