import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import type { FolderEntry, TextStore } from "../../administration/pcs/mod.ts";
import { decodeSettings, err, ok, type Result } from "../../foundations/base/mod.ts";
import { withFileHistory } from "../../host/daemon/mod.ts";
import { disk } from "../../host/files/mod.ts";
import { author, fileErrorText, fileKind, readUserFile, writeUserFile } from "../program/mod.ts";

/** A file that is written as a whole: not if it has become another since it was read. */
export function textFile(path: string, live: boolean): TextStore {
  let before: Result<string, string> | null = null;
  return {
    live,
    path,
    read: async () => {
      before = readText(path);
      return before;
    },
    write: async (text) => {
      const write = (): Result<null, string> =>
        attempt(() =>
          live
            ? withFileHistory(author(), () => disk.writeAtomic(path, text, 0o644))
            : writeUserFile(path, text),
        );
      if (fileKind(path) !== "regular") return write();
      const { withFileLock } = await import("../../host/files/mod.ts");
      const replace = (): Result<null, string> => {
        const now = readText(path);
        if (before?.ok === true && (!now.ok || now.value !== before.value)) {
          return err("another program has changed the file meanwhile: run the command again");
        }
        return write();
      };
      try {
        return withFileLock(path, replace);
      } catch (error) {
        return err(fileErrorText(error));
      }
    },
  };
}

export function readText(
  path: string,
  decode: (bytes: Buffer) => Result<string> = decodeSettings,
): Result<string, string> {
  try {
    return decode(readUserFile(path));
  } catch (error) {
    return err(fileErrorText(error));
  }
}

export function readBytes(path: string): Uint8Array | null {
  try {
    return readUserFile(path);
  } catch {
    return null;
  }
}

export function listFolder(path: string): Result<FolderEntry[], string> {
  try {
    const entries = readdirSync(path, { withFileTypes: true }).filter((entry) => entry.isFile());
    return ok(entries.map(({ name }) => ({ name, changedMs: statSync(join(path, name)).mtimeMs })));
  } catch (error) {
    return err(fileErrorText(error));
  }
}

/** Makes a result of a write that throws. */
export function attempt(write: () => void): Result<null, string> {
  try {
    write();
    return ok(null);
  } catch (error) {
    return err(fileErrorText(error));
  }
}
