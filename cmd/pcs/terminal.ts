import { readSync } from "node:fs";
import { out } from "../io.ts";

/** The longest line that a terminal takes. */
const LINE_BYTES = 4096;

/** Whether somebody sees questions and can answer them. */
export function atTerminal(): boolean {
  return process.stdout.isTTY === true && process.stdin.isTTY === true;
}

/** Asks for a line; null when there is nobody to ask. */
export function ask(prompt: string): string | null {
  if (!atTerminal()) return null;
  out(prompt);
  const line = Buffer.alloc(LINE_BYTES);
  return line.toString("utf8", 0, readSync(0, line)).replace(/\n$/, "");
}
