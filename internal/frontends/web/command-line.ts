import { shell } from "../../foundations/base/mod.ts";
import { Problem } from "../../reports/status/mod.ts";

const WORD = /(?:[^\s'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")+/gs;
const QUOTED = /\\(.)|'([^']*)'|"((?:[^"\\]|\\.)*)"/gs;

export function commandLine(words: string[]): string {
  return shell`pcs ${words}`;
}

/** The words after `pcs`. Quotes work as in a shell; nothing is expanded. */
export function commandWords(line: string): string[] {
  if (line.replace(WORD, "").trim() !== "")
    throw new Problem(400, "request", "A quote is not closed", "Close it, and try again.");
  const words = (line.match(WORD) ?? []).map((word) =>
    word.replace(
      QUOTED,
      (_, escaped, single, double) => escaped ?? single ?? double.replace(/\\(["\\$`])/g, "$1"),
    ),
  );
  return words[0] === "pcs" ? words.slice(1) : words;
}
