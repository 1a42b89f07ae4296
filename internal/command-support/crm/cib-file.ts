import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  unlinkSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { diskDigest } from "../../foundations/cib/mod.ts";
import { parseXml } from "../../foundations/xml/mod.ts";
import { compressedFor, withFileLock } from "../../host/files/mod.ts";
import { errnoOf } from "../../host/os/mod.ts";
import { fileKind, writeUserFile } from "../program/mod.ts";
import { readXmlFile, textOrNull } from "./xml-input.ts";

/** The file's text; null when there is no such file, empty when it cannot be read as one. */
export function readCibText(path: string): string | null {
  try {
    if (statSync(path).isDirectory()) return "";
    return textOrNull(readXmlFile(path), path) ?? "";
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ENOENT" ? null : "";
  }
}

/**
 * Changes a CIB file. `change` gets the text as it is at that moment, under a lock that every writer
 * here takes, and returns the new one, or null to leave the file alone. A pipe or a device has no
 * text that could be read again, and is not locked.
 */
export function changeFile(
  path: string,
  change: (text: string | null) => string | null,
  newMode = 0o600,
): void {
  if (fileKind(path) === "other") {
    const text = change(null);
    if (text !== null) writeUserFile(path, text);
    return;
  }
  const target = resolveTarget(path);
  withFileLock(target, () => {
    const text = change(readCibText(target));
    if (text !== null) store(target, text, newMode);
  });
}

/**
 * Writes a file in place, so that a program that has it open sees the change. Two kinds appear at once
 * instead: a new file, and the CIB that a node has stored, which must survive a power cut.
 *
 * The engine takes a stored CIB for damaged when the digest beside it does not fit, but accepts one
 * without: so the digest stands aside until both are new.
 */
function store(path: string, text: string, newMode: number): void {
  const bytes = compressedFor(path, text);
  const [signature, aside] = [`${path}.sig`, `${path}.sig.old`];
  const isSigned = basename(path) === "cib.xml" && fileKind(signature) === "regular";
  const cib = isSigned ? parseXml(text) : null;
  if (cib?.ok !== true) {
    if (fileKind(path) === "none") storeAtOnce(path, bytes, newMode);
    else writeUserFile(path, bytes);
    return;
  }
  renameSync(signature, aside);
  try {
    storeAtOnce(path, bytes, newMode);
    writeUserFile(aside, diskDigest(cib.value));
  } finally {
    renameSync(aside, signature);
  }
}

/**
 * Why a file that may be written cannot be replaced: its folder, a mount on it, or its owner, whom a
 * container or the file system may not know.
 */
const NOT_REPLACEABLE = ["EACCES", "EPERM", "EROFS", "EBUSY", "EINVAL", "ENOTSUP", "ENOSYS"];

/** At once, so that a reader or a power cut finds the old or the new; else written through. */
function storeAtOnce(path: string, bytes: Buffer, newMode: number): void {
  const before = lstatSync(path, { throwIfNoEntry: false });
  if (before?.isFile() === true) accessSync(path, constants.W_OK);
  if (before === undefined || (before.isFile() && before.nlink === 1)) {
    try {
      replaceFile(path, bytes, before, newMode);
      return;
    } catch (error) {
      if (!NOT_REPLACEABLE.includes(errnoOf(error))) throw error;
    }
  }
  writeUserFile(path, bytes);
}

/** Where a symbolic link leads: the link itself stays. */
function resolveTarget(path: string): string {
  try {
    const target = realpathSync(path);
    // Below a folder whose name is not UTF-8, that path leads nowhere.
    accessSync(target);
    return target;
  } catch {
    return path;
  }
}

function replaceFile(
  path: string,
  bytes: Buffer,
  before: Stats | undefined,
  newMode: number,
): void {
  // One name for all writers, which take turns: what a killed one left is used up by the next.
  const aside = join(dirname(path), `.${basename(path)}.new`);
  rmSync(aside, { force: true });
  const fd = openSync(aside, "wx", before === undefined ? newMode : 0o600);
  try {
    if (before !== undefined) {
      fchownSync(fd, before.uid, before.gid);
      fchmodSync(fd, before.mode & 0o777);
    }
    writeFileSync(fd, bytes);
    fsyncSync(fd);
    renameSync(aside, path);
  } catch (error) {
    unlinkSync(aside);
    throw error;
  } finally {
    closeSync(fd);
  }
}
