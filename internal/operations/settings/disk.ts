/** This node's disk, as the search for settings sees it. */
import { lstatSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import { VERSION } from "../../foundations/base/mod.ts";
import { writeAtomic } from "../../host/files/mod.ts";
import { Paths, textOrEmpty, underRoot } from "../../host/os/mod.ts";
import {
  type Files,
  identityPattern,
  type Stat,
  type Summary,
  summaryOf,
} from "../../reports/settings/mod.ts";

const KEPT_FILE = `${Paths.runFolder}/settings.json`;
/** A file's times have the steps of the kernel's clock, so a second change within one would go unnoticed. */
const SETTLED_MS = 50;

type Kept = Record<string, { stamp: string; summary: Summary }>;

/** Reads a file only if it has changed since any process last did. */
export class Disk implements Files {
  readonly #identity: RegExp;
  /** What the summaries depend on besides the files. */
  readonly #edition: string;
  readonly #before: Kept;
  readonly #used: Kept = {};
  #hasRead = false;

  /** `identity`: this node's own names and addresses. */
  constructor(identity: readonly string[]) {
    this.#identity = identityPattern(identity);
    this.#edition = [VERSION, ...identity].join(" ");
    const kept = orNull(() => JSON.parse(textOrEmpty(underRoot(KEPT_FILE))));
    this.#before = kept?.edition === this.#edition ? kept.files : {};
  }

  stat(path: string): Stat | null {
    return orNull(() => {
      const stat = lstatSync(underRoot(path), { throwIfNoEntry: false });
      if (stat === undefined) return null;
      const isLink = stat.isSymbolicLink();
      return {
        kind: stat.isFile() ? "file" : stat.isDirectory() ? "folder" : isLink ? "link" : "other",
        size: stat.size,
        mode: stat.mode & 0o7777,
        uid: stat.uid,
        gid: stat.gid,
        modifiedMs: Math.floor(stat.mtimeMs),
        changedMs: Math.floor(stat.ctimeMs),
        ...(isLink && { link: readlinkSync(underRoot(path)) }),
      };
    });
  }

  names(folder: string): string[] | null {
    return orNull(() => readdirSync(underRoot(folder)));
  }

  summary(path: string, { size, modifiedMs, changedMs }: Stat): Summary | null {
    const stamp = `${size} ${modifiedMs} ${changedMs}`;
    const known = this.#used[path] ?? this.#before[path];
    if (known?.stamp === stamp) {
      this.#used[path] = known;
      return known.summary;
    }
    const isSettled = Math.abs(Date.now() - changedMs) > SETTLED_MS;
    const summary = orNull(() => summaryOf(readFileSync(underRoot(path)), this.#identity));
    if (summary !== null && isSettled) this.#used[path] = { stamp, summary };
    this.#hasRead = true;
    return summary;
  }

  /** Keeps the summaries that were asked for, and forgets the others. With a full /run, the files are read again. */
  save(): void {
    const text = (): string => JSON.stringify({ edition: this.#edition, files: this.#used });
    if (this.#hasRead) orNull(() => writeAtomic(underRoot(KEPT_FILE), text()));
  }
}

/** A file can vanish at any moment. */
function orNull<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
