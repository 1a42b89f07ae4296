import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Log } from "../../foundations/ports/mod.ts";
import { disk } from "../files/disk.ts";

const ASIDE = "next";

/**
 * The engine's journal, a file in /run for each note. Never synced: it need not outlast the machine, and
 * the engine's loop must not wait. For root alone, since parameters may be passwords.
 */
export class EngineJournal {
  readonly #folder: string;
  readonly #log: Pick<Log, "write">;
  #warned = false;

  constructor(folder: string, log: Pick<Log, "write">) {
    this.#folder = folder;
    this.#log = log;
  }

  read(): Map<string, unknown> {
    const notes = new Map<string, unknown>();
    for (const name of disk.list(this.#folder).filter((each) => each !== ASIDE)) {
      this.#attempt(() => {
        const { key, value } = JSON.parse(readFileSync(join(this.#folder, name), "utf8"));
        notes.set(String(key), value);
      });
    }
    return notes;
  }

  /** Null deletes the note. So does a failure: an outdated note is worse than none. */
  write(key: string, value: unknown): void {
    const path = this.#pathOf(key);
    const written = value !== null && this.#attempt(() => this.#replace(path, { key, value }));
    if (!written) this.#attempt(() => rmSync(path, { force: true }));
  }

  has(key: string): boolean {
    return existsSync(this.#pathOf(key));
  }

  #pathOf(key: string): string {
    return join(this.#folder, createHash("sha256").update(key).digest("hex"));
  }

  clear(): void {
    this.#attempt(() => rmSync(this.#folder, { recursive: true, force: true }));
  }

  #replace(path: string, note: object): void {
    const aside = join(this.#folder, ASIDE);
    mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
    writeFileSync(aside, JSON.stringify(note), { mode: 0o600 });
    renameSync(aside, path);
  }

  /** The cluster goes on without its notes. */
  #attempt(work: () => void): boolean {
    try {
      work();
      return true;
    } catch (error) {
      const why = (error as NodeJS.ErrnoException).code ?? "damaged";
      if (!this.#warned) {
        this.#log.write(
          "warning",
          `Could not save the state that is needed after a crash (${why}): check ${this.#folder}`,
        );
      }
      this.#warned = true;
      return false;
    }
  }
}
