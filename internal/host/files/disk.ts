import {
  closeSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  unlinkSync,
  writeSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { type Disk, DiskError } from "../../foundations/ports/mod.ts";

/** The file system. Every failure but "not there" is a {@link DiskError} with the errno's name. */
export const disk: Disk = { read, writeAtomic, remove, rename, list };

let asideCounter = 0;

function read(path: string): Uint8Array | null {
  try {
    return readFileSync(path);
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return null;
    throw diskError("read", path, error);
  }
}

/**
 * Writes aside, syncs, renames and syncs the folder. The name aside starts with a dot and holds our
 * pid, so that two writers never share one and a leftover of a crash is never taken for content.
 * `prepare` gets the new file while it is still empty.
 */
export function writeAtomic(
  path: string,
  content: Uint8Array | string,
  mode = 0o600,
  prepare?: (fd: number) => void,
): void {
  const folder = dirname(path);
  asideCounter += 1;
  const aside = join(folder, `.${basename(path)}.${process.pid}.${asideCounter}`);
  try {
    mkdirSync(folder, { recursive: true });
    writeAndSync(aside, content, mode, prepare);
    renameSync(aside, path);
    syncFolder(folder);
  } catch (error) {
    try {
      unlinkSync(aside);
    } catch {
      // It was never made, or was renamed already.
    }
    throw diskError("write", path, error);
  }
}

/** As {@link writeAtomic}, but a file that is there keeps its owner and mode. */
export function writeKeepingAccess(path: string, content: Uint8Array | string, mode: number): void {
  const old = statSync(path, { throwIfNoEntry: false });
  if (old === undefined) writeAtomic(path, content, mode);
  else
    writeAtomic(path, content, old.mode & 0o777, (fd) => {
      if (process.getuid?.() === 0) fchownSync(fd, old.uid, old.gid);
    });
}

function writeAndSync(
  path: string,
  content: Uint8Array | string,
  mode: number,
  prepare?: (fd: number) => void,
): void {
  const fd = openSync(path, "wx", mode);
  try {
    // The mode is what was asked for, whatever the umask of this process.
    fchmodSync(fd, mode);
    prepare?.(fd);
    let bytes = typeof content === "string" ? Buffer.from(content, "utf8") : content;
    while (bytes.length > 0) bytes = bytes.subarray(writeSync(fd, bytes));
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

/** A rename is durable only once its folder is. */
function syncFolder(folder: string): void {
  const fd = openSync(folder, "r");
  try {
    fsyncSync(fd);
  } finally {
    closeSync(fd);
  }
}

function remove(path: string): void {
  try {
    unlinkSync(path);
    syncFolder(dirname(path));
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return;
    throw diskError("remove", path, error);
  }
}

function rename(from: string, to: string): void {
  try {
    renameSync(from, to);
    syncFolder(dirname(to));
    if (dirname(from) !== dirname(to)) syncFolder(dirname(from));
  } catch (error) {
    throw diskError("rename", from, error);
  }
}

/** Names in a folder, sorted; empty when the folder does not exist. */
function list(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return [];
    throw diskError("list", folder, error);
  }
}

function errnoOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? "UNKNOWN";
}

function diskError(verb: string, path: string, error: unknown): DiskError {
  const code = errnoOf(error);
  return new DiskError(`could not ${verb} ${path}: ${code}`, code);
}
