import { errOut } from "../program/mod.ts";

/** Adds to an error whose whole text programs compare with the original's: only for people, or on request. */
export function hint(text: string | null, asked = false): void {
  if (text !== null && (asked || process.stderr.isTTY)) errOut(`Hint: ${text}\n`);
}
