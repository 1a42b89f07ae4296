import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import {
  Failure,
  type Files,
  type NoteFiles,
  type Parameters,
} from "../../resource-agents/postgresql/mod.ts";
import { errnoOf } from "../os/mod.ts";
import { complaintIn, must } from "./run.ts";

function orElse<T>(otherwise: T, read: () => T): T {
  try {
    return read();
  } catch {
    return otherwise;
  }
}

export function textOf(path: string): string | null {
  return orElse(null, () => readFileSync(path, "utf8").replace(/\n$/, ""));
}

export function namesIn(folder: string): string[] {
  return orElse([], () => readdirSync(folder).sort());
}

export function targetOf(link: string): string | null {
  return orElse(null, () => readlinkSync(link));
}

export const NOTE_FILES: NoteFiles = {
  read: textOf,
  asRoot: {
    write(path, text) {
      writeFileSync(`${path}.${process.pid}`, `${text}\n`);
      renameSync(`${path}.${process.pid}`, path);
    },
    remove: (path) => rmSync(path, { recursive: true, force: true }),
  },
};

export function filesOf(db: Parameters): Files {
  return {
    read: textOf,
    list: namesIn,
    target: targetOf,
    status: (path) =>
      orElse(null, () => {
        const { uid, dev, mtimeMs } = statSync(path);
        return { uid, device: dev, changedMs: mtimeMs };
      }),
    space(folder) {
      const { bsize, blocks, bfree, bavail, files, ffree } = statfsSync(folder);
      return {
        device: statSync(folder).dev,
        freeBytes: bavail * bsize,
        usedBytes: (blocks - bfree) * bsize,
        usedInodes: files > 0 ? 1 - ffree / files : 0,
      };
    },
    isMountPoint: (folder) => Bun.spawnSync(["mountpoint", "-q", folder]).success,
    asRoot: rootsChanges(db),
    asOwner: ownersChanges(db),
  };
}

function mustAsRoot(words: string[]): void {
  const { success, stderr } = Bun.spawnSync(words);
  if (!success) throw new Failure(complaintIn(stderr.toString()));
}

function rootsChanges({ owner }: Parameters): Files["asRoot"] {
  return {
    ...NOTE_FILES.asRoot,
    writeSecret(path, text) {
      // The other notes are not for everybody either, since the administrator's settings can hold secrets.
      chownSync(dirname(path), process.getuid!(), owner.gid);
      chmodSync(dirname(path), 0o750);
      const fresh = `${path}.${process.pid}`;
      writeFileSync(fresh, `${text}\n`, { mode: 0o600 });
      chownSync(fresh, owner.uid, owner.gid);
      renameSync(fresh, path);
    },
    makeFolder: (path) => void mkdirSync(path, { recursive: true }),
    makeOwnersFolder(path) {
      const rights = ["-o", `${owner.uid}`, "-g", `${owner.gid}`, "-m", "700"];
      if (!existsSync(path)) mustAsRoot(["install", "-d", ...rights, path]);
    },
    moveFolder,
    sync: (folder) => void Bun.spawnSync(["sync", folder]),
  };
}

/** A folder that came with a container's image cannot be renamed, and is copied. */
function moveFolder(from: string, to: string): void {
  try {
    renameSync(from, to);
    Bun.spawnSync(["sync", dirname(from), dirname(to)]);
  } catch (error) {
    if (errnoOf(error) !== "EXDEV") throw error;
    // Only a complete copy gets its name. Without PG_VERSION, what an interrupted removal leaves is no longer taken for a database.
    const script = `rm -rf "$2" && cp -aT "$0" "$2" && sync -f "$2" && mv -T "$2" "$1" && sync -f "$1" &&
      rm -f "$0/PG_VERSION" && sync "$0" && rm -r "$0"`;
    mustAsRoot(["sh", "-c", script, from, to, join(dirname(to), "moving")]);
  }
}

function ownersChanges(db: Parameters): Files["asOwner"] {
  const call = async (...words: string[]): Promise<void> => void (await must(db, words));
  const script = async (lines: string, words: string[], input = ""): Promise<void> =>
    void (await must(db, ["sh", "-c", lines, ...words], { input, limitMs: null }));
  return {
    write: (path, text) =>
      script(
        'dd of="$0.new" conv=fsync status=none && mv "$0.new" "$0" && sync "$1"',
        [path, dirname(path)],
        `${text}\n`,
      ),
    touch: (path) => call("touch", path),
    remove: (path) => script('rm -rf "$0"', [path]),
    makeFolder: (path) => call("mkdir", "-p", "-m", "700", path),
    move: (from, to) =>
      script('mv -T "$0" "$1" && sync "$2" "$3"', [from, to, dirname(from), dirname(to)]),
    link: (path, target) =>
      script('ln -sfT "$1" "$2/../link.new" && mv -T "$2/../link.new" "$0" && sync "$2"', [
        path,
        target,
        dirname(path),
      ]),
    copy: (folder, names, to) =>
      script(
        'mkdir -p "$0" && cd "$1" && xargs -r cp -t "$0" && find "$0" -exec sync {} +',
        [to, folder],
        `${names.join("\n")}\n`,
      ),
    zero(path, offset, bytes) {
      const place = [`of=${path}`, "bs=1", `count=${bytes}`, `seek=${offset}`];
      return call("dd", "if=/dev/zero", ...place, "conv=notrunc,nocreat,fsync", "status=none");
    },
    prependLine: (path, line) => call("sed", "-i", "--follow-symlinks", `1i ${line}`, path),
    commentOut: (path, lines) => call("sed", "-Ei", `s/${lines.source}/#&/`, path),
    lastLines: (path) => must(db, ["tail", "-n", "50", path]),
  };
}
