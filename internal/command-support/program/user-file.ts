/** Files that the user names. Each may be a link, a pipe or a device, and stays what it is. */

import {
  closeSync,
  constants,
  fchmodSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readFileSync,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { Limits } from "../../foundations/base/mod.ts";
import { lockForReading } from "../../host/files/mod.ts";
import { readToEnd } from "./io.ts";

/** What a path leads to, found out without opening it: a pipe would wait for its other end. */
export function fileKind(path: string): "none" | "regular" | "other" {
  try {
    return statSync(path).isFile() ? "regular" : "other";
  } catch {
    return "none";
  }
}

/** All of a file. Throws as the system does, and for one that is too large or has no end. */
export function readUserFile(path: string, limitBytes: number = Limits.xmlBytes): Buffer {
  const fd = openSync(path, "r");
  try {
    // A CIB file is written in place: without the lock, this could read half of a change.
    if (fstatSync(fd).isFile()) lockForReading(fd);
    const info = fstatSync(fd);
    const bytes =
      info.isFile() && info.size <= limitBytes ? readFileSync(fd) : readToEnd(fd, limitBytes);
    if (bytes === null) throw new RangeError(`it is larger than ${limitBytes} bytes`);
    return bytes;
  } finally {
    closeSync(fd);
  }
}

/**
 * Writes through to what the path leads to, as a shell's `>` does; makes no folder. A file that is
 * to hold secrets is given `secretMode` first. Throws as the system does.
 */
export function writeUserFile(
  path: string,
  content: string | Uint8Array,
  secretMode?: number,
): void {
  const fd = openSync(path, constants.O_WRONLY | constants.O_CREAT, secretMode ?? 0o666);
  try {
    const info = fstatSync(fd);
    if (info.isFile()) {
      if (secretMode !== undefined) fchmodSync(fd, secretMode);
      overwrite(fd, Buffer.from(content), info.size);
    } else writeFileSync(fd, content);
  } finally {
    closeSync(fd);
  }
}

/**
 * The file first grows by line breaks, so that a full disk leaves the old content whole. The new content
 * then goes in with one write, padded likewise: killed between two steps, we leave a text that is valid.
 */
function overwrite(fd: number, bytes: Buffer, oldSize: number): void {
  const put = (part: Buffer, position: number): void => {
    for (let at = 0; at < part.length; ) {
      at += writeSync(fd, part, at, part.length - at, position + at);
    }
  };
  const lineBreaks = (count: number): Buffer => Buffer.alloc(Math.max(count, 0), "\n");
  try {
    put(lineBreaks(bytes.length - oldSize), oldSize);
    // NFS reports a full disk only now.
    if (oldSize > 0 && bytes.length > oldSize) fsyncSync(fd);
  } catch (error) {
    ftruncateSync(fd, oldSize);
    throw error;
  }
  put(Buffer.concat([bytes, lineBreaks(oldSize - bytes.length)]), 0);
  ftruncateSync(fd, bytes.length);
  fsyncSync(fd);
}
