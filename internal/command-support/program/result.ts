/** `--json`, `--json-lines` and `--quiet`. A command prints as always, and this decides what becomes of its text. */
import { constants } from "node:os";
import { isComplaint } from "../../foundations/base/mod.ts";
import { divert, writeTo } from "./io.ts";

export type Style = "text" | "quiet" | "json" | "json-lines";

/** Of a job that prints more, the result has the last lines. */
const MOST_LINES = 10_000;

interface Pending {
  style: Style;
  /** What the command has printed for people. */
  lines: string[];
  /** The end of that text, which is not a whole line yet. */
  begun: string;
  /** What it has printed on standard error. Under `--quiet`, only what has been held back. */
  messages: string[];
  error: string | null;
  keys: object;
  /** Those that have been added since the last step. */
  newKeys: object;
  hasDocument: boolean;
}

let pending: Pending | null = null;

/** Prints a command's own JSON in place of the common one. */
export function printJson(document: object, indent?: number): void {
  if (pending !== null) pending.hasDocument = true;
  writeTo(1, `${JSON.stringify(document, null, indent)}\n`);
}

/** Adds keys to the common JSON, and to the next step of `--json-lines`. Without `--json` nothing is printed. */
export function addToResult(keys: object): void {
  if (pending === null) return;
  Object.assign(pending.keys, keys);
  Object.assign(pending.newKeys, keys);
}

export function noteError(why: string): void {
  if (pending !== null) pending.error = why.trimEnd();
}

export function printsJson(): boolean {
  return pending !== null && pending.style !== "quiet";
}

/** Shows the text that `--quiet` has held back, on standard error: nobody is to answer a question without its plan. */
export function showHeldText(): void {
  if (pending?.style !== "quiet") return;
  writeTo(2, textOf(pending));
  Object.assign(pending, { lines: [], begun: "" });
}

/** The result is printed however the command ends: also by a signal, or by an exception in a timer. */
export async function withStyle(style: Style, work: () => Promise<number>): Promise<number> {
  // A command that runs inside another one adds to the text of that one.
  if (style === "text" || pending !== null) return work();
  const own: Pending = {
    style,
    lines: [],
    begun: "",
    messages: [],
    error: null,
    keys: {},
    newKeys: {},
    hasDocument: false,
  };
  pending = own;
  divert({
    out: (text) => hold(own, text),
    err(text) {
      const isHeld = style === "quiet" && !isComplaint(text);
      if (!isHeld) writeTo(2, text);
      if (isHeld || style !== "quiet") keep(own.messages, text.trimEnd().split("\n"));
    },
    interrupted(signal) {
      own.error ??= `interrupted by ${signal}`;
      finish(128 + constants.signals[signal]);
    },
  });
  process.once("exit", finish);
  const code = await work();
  process.off("exit", finish);
  finish(code);
  return code;
}

function finish(code: number): void {
  const own = pending;
  if (own === null) return;
  pending = null;
  divert(null);
  if (own.style !== "quiet") finishJson(own, code);
  else if (code !== 0) {
    writeTo(2, own.messages.map((line) => `${line}\n`).join(""));
    writeTo(1, textOf(own));
  }
}

function textOf({ lines, begun }: Pending): string {
  return [...lines, begun].join("\n");
}

function keep(kept: string[], lines: string[]): void {
  for (const line of lines) kept.push(line);
  kept.splice(0, kept.length - MOST_LINES);
}

function hold(own: Pending, text: string): void {
  const lines = (own.begun + text).split("\n");
  own.begun = lines.pop()!;
  keep(own.lines, lines);
  if (own.style !== "json-lines") return;
  for (const step of lines.filter(Boolean)) {
    writeTo(1, `${JSON.stringify({ atMs: Date.now(), step, ...own.newKeys })}\n`);
    own.newKeys = {};
  }
}

function finishJson(own: Pending, exitCode: number): void {
  if (own.hasDocument) return;
  const [steps, messages] = [[...own.lines, own.begun], own.messages].map((lines) =>
    lines.filter(Boolean),
  );
  const error = exitCode === 0 ? null : (own.error ?? (messages!.join("\n") || steps!.join("\n")));
  printJson({ ok: exitCode === 0, exitCode, error, ...own.keys, steps, messages });
}
