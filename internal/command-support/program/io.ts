import { AsyncLocalStorage } from "node:async_hooks";
import { fstatSync, readSync, writeSync } from "node:fs";
import type { AGENT_VARIABLES } from "./warm-queries.ts";

/** Text for standard output and standard error of a command that runs inside another one. */
export interface Captured {
  stdout: string;
  stderr: string;
  /** What it reads as standard input. */
  stdin?: string;
  /** What it reads with {@link callerVariable}, in place of this process's environment. */
  variables?: Readonly<Record<string, string>>;
}

const capture = new AsyncLocalStorage<Captured>();

/** Runs a command's work with what it prints kept in `captured` instead of written. */
export function capturing<T>(captured: Captured, work: () => Promise<T>): Promise<T> {
  return capture.run(captured, work);
}

/** Whether the command runs inside another one, which waits for its end. */
export function isCaptured(): boolean {
  return capture.getStore() !== undefined;
}

/** A variable of the agent that has called the command. */
export function callerVariable(name: (typeof AGENT_VARIABLES)[number]): string | undefined {
  return (capture.getStore()?.variables ?? process.env)[name];
}

/**
 * Output and input of the commands. `process.stdout` and `process.stdin` cost 11 ms at start-up, so the
 * file descriptors are used directly. A reader that went away ends the program, as SIGPIPE would.
 */
export function out(text: string): void {
  if (diversion === null || isCaptured()) writeTo(1, text);
  else diversion.out(text);
}

export function errOut(text: string): void {
  if (diversion === null || isCaptured()) writeTo(2, text);
  else diversion.err(text);
}

/** Gets the text in place of standard output and standard error. */
interface Diversion {
  out(text: string): void;
  err(text: string): void;
  /** Prints what it has held back. */
  interrupted(signal: NodeJS.Signals): void;
}

let diversion: Diversion | null = null;

export function divert(to: Diversion | null): void {
  diversion = to;
  listen(to !== null);
}

function listen(isOn: boolean): void {
  for (const signal of ["SIGINT", "SIGTERM"]) process[isOn ? "on" : "off"](signal, onSignal);
}

/** A command that listens itself decides when it ends. */
function onSignal(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) === 1) endBySignal(signal);
}

/** Ends by the signal and not by an exit code, so that the calling script stops too. */
export function endBySignal(signal: NodeJS.Signals): void {
  diversion?.interrupted(signal);
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

/** No listener runs while a read blocks, so meanwhile a signal has its default effect. */
export function readBlocking(fd: number, buffer: Buffer): number {
  if (diversion === null) return readSync(fd, buffer);
  listen(false);
  try {
    return readSync(fd, buffer);
  } finally {
    listen(true);
  }
}

/** Prints a question where the user sees it, also while standard output is kept for a result. */
export function promptOut(text: string): void {
  writeTo(diversion === null ? 1 : 2, text);
}

/** Prints without regard to a diversion. */
export function writeTo(fd: 1 | 2, text: string): void {
  const kept = capture.getStore();
  if (kept === undefined) writeAll(fd, text);
  else kept[fd === 1 ? "stdout" : "stderr"] += text;
}

function writeAll(fd: number, text: string): void {
  let bytes = Buffer.from(text, "utf8");
  while (bytes.length > 0) {
    try {
      bytes = bytes.subarray(writeSync(fd, bytes));
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code;
      if (code === "EAGAIN") {
        Bun.sleepSync(1);
        continue;
      }
      if (code === "EPIPE") process.exit(141);
      throw error;
    }
  }
}

/** Everything on standard input, at most `limitBytes`; null when there is more. */
export function readStdin(limitBytes: number): string | null {
  return readStdinBytes(limitBytes)?.toString("utf8") ?? null;
}

/** As {@link readStdin}, before it is taken for text. */
export function readStdinBytes(limitBytes: number): Buffer | null {
  const given = capture.getStore()?.stdin;
  return given === undefined ? readToEnd(0, limitBytes) : Buffer.from(given);
}

/** All that comes from a file descriptor; null when it is more than `limitBytes`. */
export function readToEnd(fd: number, limitBytes: number): Buffer | null {
  const info = fstatSync(fd);
  if (info.isFile() && info.size > limitBytes) return null;
  const chunks: Buffer[] = [];
  let total = 0;
  const buffer = Buffer.alloc(65536);
  for (;;) {
    let count = 0;
    try {
      count = readBlocking(fd, buffer);
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code;
      if (code === "EAGAIN") {
        Bun.sleepSync(1);
        continue;
      }
      if (code === "EOF") break;
      throw error;
    }
    if (count === 0) break;
    total += count;
    if (total > limitBytes) return null;
    chunks.push(Buffer.from(buffer.subarray(0, count)));
  }
  return Buffer.concat(chunks);
}
