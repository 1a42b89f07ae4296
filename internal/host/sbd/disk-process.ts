/**
 * Each SBD disk is read and written by a process of its own. A request to a dead disk can hang for
 * minutes and cannot be interrupted; a process with such a thread could not even exit. Requests and
 * answers are lines of JSON on the process's standard input and output, one at a time.
 */
import { readSync, writeFileSync } from "node:fs";
import type { Subprocess } from "bun";
import type { SectorPort, SectorRequest } from "../../engine/sbd/mod.ts";
import { err, type Result } from "../../foundations/base/mod.ts";
import { ownCommand } from "../agents/mod.ts";
import { BlockDevice } from "./block-device.ts";

/** The argument of `sbd` that makes it such a process. */
export const DISK_PROCESS = "--disk-process";
const CHUNK_BYTES = 64 * 1024;

type Child = Subprocess<"pipe", "pipe", "ignore">;

export class DiskProcess implements SectorPort {
  readonly #arguments: string[];
  #child: Child | null = null;
  #waiting: ((result: Result<Uint8Array>) => void) | null = null;

  /** `resident`: the process locks its memory. */
  constructor(path: string, resident = false) {
    this.#arguments = [DISK_PROCESS, path, ...(resident ? ["resident"] : [])];
  }

  request(request: SectorRequest, done: (result: Result<Uint8Array>) => void): void {
    this.#waiting = done;
    this.#send(request).catch(({ message }: Error) =>
      this.#answer(err(`cannot be read, because its reader process did not start: ${message}`)),
    );
  }

  /** Does not wait: the process ends when its disk lets it. */
  close(): void {
    this.#waiting = null;
    this.#child?.kill("SIGKILL");
  }

  async #send(request: SectorRequest): Promise<void> {
    if (this.#child === null) {
      // Whoever reads our standard error must not wait for a process that hangs.
      const command = [...ownCommand(), "sbd", ...this.#arguments];
      this.#child = Bun.spawn(command, { stdio: ["pipe", "pipe", "ignore"] });
      void this.#listen(this.#child);
    }
    const { stdin } = this.#child;
    await stdin.write(encode(request));
    await stdin.flush();
  }

  async #listen(child: Child): Promise<void> {
    let line = "";
    for await (const chunk of child.stdout) {
      line += Buffer.from(chunk).toString();
      if (!line.endsWith("\n")) continue;
      const result = decode(line) as Result<Uint8Array>;
      line = "";
      this.#answer(result);
    }
    this.#child = null;
    this.#answer(err("cannot be read, because its reader process has exited"));
  }

  #answer(result: Result<Uint8Array>): void {
    const waiting = this.#waiting;
    this.#waiting = null;
    waiting?.(result);
  }
}

/** The other side of a {@link DiskProcess}: answers requests until its parent is gone. */
export function serveDisk(path: string): void {
  const device = new BlockDevice(path);
  const chunk = Buffer.alloc(CHUNK_BYTES);
  let line = "";
  for (let length = readSync(0, chunk); length > 0; length = readSync(0, chunk)) {
    line += chunk.toString("latin1", 0, length);
    if (!line.endsWith("\n")) continue;
    writeFileSync(1, encode(device.perform(decode(line) as SectorRequest)));
    line = "";
  }
}

/** Only a request's `bytes` and a result's `value` hold sectors. */
const SECTOR_FIELDS = ["bytes", "value"];

function encode(message: SectorRequest | Result<Uint8Array>): string {
  const fields = Object.entries(message).map(([name, value]) => [
    name,
    value instanceof Uint8Array ? value.toBase64() : value,
  ]);
  return `${JSON.stringify(Object.fromEntries(fields))}\n`;
}

function decode(line: string): unknown {
  return JSON.parse(line, (name, value) =>
    SECTOR_FIELDS.includes(name) ? Uint8Array.fromBase64(value as string) : value,
  );
}
