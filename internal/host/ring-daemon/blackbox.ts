import { openSync, writeFileSync } from "node:fs";
import { constants, writeFile } from "node:fs/promises";
import { printable } from "../../foundations/base/mod.ts";
import { logStamp } from "../daemon/mod.ts";
import { withDescriptor } from "../files/mod.ts";
import { Paths, underRoot } from "../os/mod.ts";

const LINES = 2_000;
const LINE_CHARS = 300;
const { O_WRONLY, O_CREAT, O_TRUNC, O_NOFOLLOW } = constants;
const HOW = { mode: 0o600, flag: O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW };

export function blackboxFile(): string {
  return underRoot(`${Paths.corosyncState}/blackbox`);
}

/** The ring's last log lines of every level, whatever the logs are set to. */
export class Blackbox {
  readonly #lines: { atMs: number; text: string }[] = [];

  add(text: string): void {
    if (this.#lines.push({ atMs: Date.now(), text }) > LINES) this.#lines.shift();
  }

  text(): string {
    return this.#lines
      .map(({ atMs, text }) => `${logStamp(atMs)} ${printable(text, LINE_CHARS)}\n`)
      .join("");
  }

  save(): Promise<void> {
    return writeFile(blackboxFile(), this.text(), HOW).catch((error) => this.add(String(error)));
  }

  /** For a process that must not take another turn. */
  saveNow(): void {
    withDescriptor(openSync(blackboxFile(), HOW.flag, HOW.mode), (fd) =>
      writeFileSync(fd, this.text()),
    );
  }
}
