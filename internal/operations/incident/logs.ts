/** The last lines of a log, also from the files that logrotate made of it. */
import { createReadStream, fstatSync, lstatSync, readdirSync, statfsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { createGunzip, createZstdDecompress } from "node:zlib";
import { openToRead, readRegular } from "../../host/files/mod.ts";
import { IncidentError } from "./file.ts";

const LOG_BYTES = 8 * 1024 * 1024;
const MOST_FILES = 32;
const UNPACK_MS = 20_000;
/** `.1`, `.2.gz`, `-20261224.xz`. */
const ROTATED = /^[.-][\d-]+(\.(gz|zst|xz|bz2))?$/;

/** Oldest first. `leftOut` is told of files that cannot be read, or written. */
export async function logLines(
  path: string,
  leftOut: string[],
  room: number = LOG_BYTES,
): Promise<string[]> {
  let lines: string[] = [];
  let left = room;
  for (const file of newestFirst(path)) {
    const tail = new Tail(left);
    await readInto(tail, file).catch(() =>
      leftOut.push(`the parts of ${basename(file)} that cannot be read`),
    );
    const bytes = tail.bytes();
    left -= bytes.length;
    // A line that lost its beginning may have lost the name that gives its secret away.
    const own = bytes
      .toString()
      .replaceAll("\0", "")
      .split("\n")
      .slice(left > 0 ? 0 : 1);
    lines = own.filter(Boolean).concat(lines);
    if (left <= 0) break;
  }
  if (isOnFullDisk(path))
    leftOut.push(`the newest lines of ${basename(path)} may be missing: its disk is full`);
  return lines;
}

/** Its daemon then keeps the lines in memory. */
function isOnFullDisk(path: string): boolean {
  try {
    const { blocks, bavail } = statfsSync(path);
    return blocks > 0 && bavail === 0;
  } catch {
    return false;
  }
}

/** The names in a folder; none when it is missing. */
export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
    throw new IncidentError(`cannot read ${folder}: run this as root`);
  }
}

function newestFirst(path: string): string[] {
  const all = namesIn(dirname(path)).map((name) => join(dirname(path), name));
  const changedMs = (file: string): number =>
    lstatSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const rotated = all
    .filter((file) => file.startsWith(path) && ROTATED.test(file.slice(path.length)))
    .sort((a, b) => changedMs(b) - changedMs(a));
  return [...all.filter((file) => file === path), ...rotated].slice(0, MOST_FILES);
}

async function readInto(tail: Tail, file: string): Promise<void> {
  if (/\.(xz|bz2)$/.test(file)) {
    const words = [file.endsWith(".xz") ? "xz" : "bzip2", "-dc"];
    const child = Bun.spawn(words, {
      stdin: readRegular(file),
      stderr: "ignore",
      timeout: UNPACK_MS,
    });
    await tail.take(child.stdout);
    if ((await child.exited) !== 0) throw new Error(`${words[0]} failed`);
    return;
  }
  const fd = openToRead(file);
  if (!/\.(gz|zst)$/.test(file))
    return tail.take(
      createReadStream(file, { fd, start: Math.max(0, fstatSync(fd).size - tail.room) }),
    );
  const unpack = file.endsWith(".gz") ? createGunzip() : createZstdDecompress();
  const signal = AbortSignal.timeout(UNPACK_MS);
  await pipeline(createReadStream(file, { fd }), unpack, (chunks) => tail.take(chunks), { signal });
}

/** Keeps the last `room` bytes of a stream. */
class Tail {
  readonly room: number;
  readonly #chunks: Uint8Array[] = [];

  constructor(room: number) {
    this.room = room;
  }

  async take(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    let size = 0;
    for await (const chunk of chunks) {
      this.#chunks.push(chunk);
      size += chunk.length;
      while (size - this.#chunks[0]!.length >= this.room) size -= this.#chunks.shift()!.length;
    }
  }

  bytes(): Buffer {
    return Buffer.concat(this.#chunks).subarray(-this.room);
  }
}
