import { fstatSync, readdirSync, readSync, statSync } from "node:fs";
import { join } from "node:path";
import { Paths } from "../../internal/host/paths.ts";
import { openToRead, readRegular, withDescriptor } from "../../internal/host/regular-file.ts";
import { readInput } from "../../internal/host/scheduler-inputs.ts";
import { localOffset } from "../../internal/host/time-zone.ts";
import type { Part, Saved } from "./file.ts";

const LOG_BYTES = 4 * 1024 * 1024;

/**
 * What the node whose files lie under `root` (empty: this machine) knows, secrets included.
 * A document is read when its text is asked for.
 */
export function collectPart(root: string, node: string): Part {
  const at = (path: string): string => join(root, path);
  return {
    node,
    cib: orNull(() => readRegular(at(Paths.cibFile)).toString()),
    history: documents(at(Paths.cibFolder), /^cib-\d+\.raw$/),
    inputs: documents(at(Paths.schedulerInputs), /^pe-(input|warn|error)-\d+\.(zst|bz2)$/),
    log: [
      ...logLines(at(join(Paths.logFolder, "pacemaker.log"))),
      ...logLines(at(join(Paths.corosyncLogFolder, "corosync.log"))),
    ],
  };
}

function documents(folder: string, name: RegExp): Saved[] {
  const files = (orNull(() => readdirSync(folder)) ?? []).filter((file) => name.test(file));
  const all = files.map((file) => ({
    file,
    savedMs: orNull(() => statSync(join(folder, file)).mtimeMs) ?? 0,
    get localOffset(): number {
      return localOffset(Math.floor(this.savedMs / 1000));
    },
    get xml(): string {
      return readInput(join(folder, file), readRegular);
    },
  }));
  return all.sort((a, b) => a.savedMs - b.savedMs || numberOf(a.file) - numberOf(b.file));
}

function numberOf(file: string): number {
  return Number(/\d+/.exec(file)?.[0] ?? 0);
}

/** The last lines of a log. */
function logLines(path: string): string[] {
  const tail = (fd: number): string[] => {
    const start = Math.max(0, fstatSync(fd).size - LOG_BYTES);
    const bytes = Buffer.alloc(LOG_BYTES);
    const lines = bytes.toString("utf8", 0, readSync(fd, bytes, 0, LOG_BYTES, start)).split("\n");
    // A line that lost its beginning may have lost the name that gives its secret away.
    return lines.slice(start > 0 ? 1 : 0).filter(Boolean);
  };
  return orNull(() => withDescriptor(openToRead(path), tail)) ?? [];
}

/** A file that cannot be read costs that file only. */
function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
