import { dlopen } from "bun:ffi";
import { closeSync, constants, readSync, writeSync } from "node:fs";
import { Limits } from "../../foundations/base/mod.ts";
import { outputText } from "./output-text.ts";

const O_CLOEXEC = 0o2000000;
const F_SETFL = 4;
/** What a pipe holds. */
const PIPE_BYTES = 65_536;
const FEED_MS = 5;

let libc: ReturnType<typeof openLibc> | null = null;

function openLibc() {
  return dlopen("libc.so.6", {
    pipe2: { args: ["ptr", "i32"], returns: "i32" },
    fcntl: { args: ["i32", "i32", "i32"], returns: "i32" },
  }).symbols;
}

/** The end that stays with us does not block. */
function openPipe(ours: "outlet" | "inlet"): [outlet: number, inlet: number] {
  libc ??= openLibc();
  const ends = new Int32Array(2);
  if (libc.pipe2(ends, O_CLOEXEC) !== 0) {
    throw Object.assign(new Error("Too many open files"), { code: "EMFILE" });
  }
  libc.fcntl(ends[ours === "outlet" ? 0 : 1]!, F_SETFL, constants.O_NONBLOCK);
  return [ends[0]!, ends[1]!];
}

/**
 * Starts a process with a real pipe as its input. The runtime would give it a file in memory, which
 * SELinux takes away from a program of another domain, such as sendmail.
 */
export function withInputPipe<Child extends { exited: Promise<unknown> }>(
  input: string | Uint8Array,
  start: (stdin: number) => Child,
): Child {
  const [outlet, inlet] = openPipe("inlet");
  let rest = Buffer.from(input);
  let isWanted = true;
  const giveUp = (): void => {
    isWanted = false;
  };
  const feed = (): void => {
    try {
      while (isWanted && rest.length > 0) rest = rest.subarray(writeSync(inlet, rest));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EAGAIN") return void setTimeout(feed, FEED_MS);
    }
    closeSync(inlet);
  };
  // Before the start, so that a short input is whole even if we die.
  feed();
  try {
    const child = start(outlet);
    child.exited.then(giveUp, giveUp);
    return child;
  } finally {
    closeSync(outlet);
  }
}

/**
 * A real pipe for a process's output. The runtime would give it a socket, which cannot be opened as
 * /dev/stderr. All is read, since a full pipe would block the process; the beginning is kept.
 */
export class OutputPipe {
  /** The end to hand to the process. */
  readonly inlet: number;
  readonly #outlet: number;
  readonly #kept: Uint8Array[] = [];
  #size = 0;
  #reader: { cancel(): Promise<void> } | null = null;

  constructor() {
    [this.#outlet, this.inlet] = openPipe("outlet");
  }

  /** For when the process has its end. Settles at the end of the output. */
  async read(): Promise<void> {
    closeSync(this.inlet);
    const reader = Bun.file(this.#outlet).stream().getReader();
    this.#reader = reader;
    for (let next = await reader.read(); !next.done; next = await reader.read())
      this.#keep(next.value);
  }

  /** Gives what was kept. */
  close(): string {
    if (this.#reader === null) closeSync(this.inlet);
    else this.#reader.cancel().catch(() => undefined);
    try {
      // On a starved machine the reader may not have had its turn.
      const rest = Buffer.allocUnsafe(PIPE_BYTES);
      this.#keep(rest.subarray(0, readSync(this.#outlet, rest)));
    } catch {
      // It is empty, and a daemon that the process started keeps it open.
    }
    closeSync(this.#outlet);
    return outputText(Buffer.concat(this.#kept));
  }

  #keep(bytes: Uint8Array): void {
    const part = bytes.subarray(0, Limits.agentOutputBytes - this.#size);
    if (part.length > 0) this.#kept.push(part);
    this.#size += part.length;
  }
}
