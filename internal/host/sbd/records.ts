/** The files in /run through which the watcher and the cluster's daemon inform each other. */
import { dlopen, FFIType } from "bun:ffi";
import { constants, mkdirSync, openSync, readFileSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { ZodType } from "zod";
import { ClusterReport, WatcherStatus } from "../../engine/sbd/mod.ts";
import { Paths, underRoot } from "../os/mod.ts";

const CLOCK_MONOTONIC = 1;
/** Records are overwritten in place and never grow, so a full /run cannot stop them. */
const RECORD_BYTES = 4096;
const READ_ATTEMPTS = 3;

const libc = dlopen("libc.so.6", {
  clock_gettime: { args: [FFIType.i32, FFIType.ptr], returns: FFIType.i32 },
}).symbols;
const timespec = new BigInt64Array(2);

/** A monotonic clock that is the same for all processes; `performance.now()` begins with each. */
export function machineClockMs(): number {
  libc.clock_gettime(CLOCK_MONOTONIC, timespec);
  return Number(timespec[0]) * 1000 + Number(timespec[1]) / 1e6;
}

class RecordFile<T> {
  readonly #name: string;
  readonly #schema: ZodType<T>;
  #fd: number | null = null;

  constructor(name: string, schema: ZodType<T>) {
    this.#name = name;
    this.#schema = schema;
  }

  get #path(): string {
    return underRoot(join(Paths.runFolder, this.#name));
  }

  /** Null if there is none. */
  read(): T | null {
    try {
      // A read that overlaps a write can mix two records; two equal reads do not.
      let text = readFileSync(this.#path, "utf8");
      for (let attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
        const again = readFileSync(this.#path, "utf8");
        if (again === text) break;
        text = again;
      }
      return this.#schema.parse(JSON.parse(text));
    } catch {
      return null;
    }
  }

  write(record: T): void {
    if (this.#fd === null) {
      mkdirSync(underRoot(Paths.runFolder), { recursive: true });
      this.#fd = openSync(this.#path, constants.O_WRONLY | constants.O_CREAT, 0o644);
    }
    writeSync(this.#fd, JSON.stringify(record).padEnd(RECORD_BYTES), 0);
  }

  remove(): void {
    rmSync(this.#path, { force: true });
  }
}

export const watcherStatusFile = new RecordFile("sbd-watcher.json", WatcherStatus);
export const clusterReportFile = new RecordFile("sbd-cluster.json", ClusterReport);
