import type { ArgsDef, ParsedArgs } from "citty";
import { printable } from "../../internal/base/mod.ts";
import { remoteRefusal } from "../../internal/command-support/crm/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";

/** Prints lines on standard error. They may quote a file, so control characters are written out. */
export function complain(...lines: string[]): void {
  for (const line of lines.flatMap((text) => text.split("\n"))) errOut(`${printable(line)}\n`);
}

/** The parsed command line; null if the usage was asked for and has been printed. */
export function readArguments<const T extends ArgsDef>(
  usage: string,
  definition: T,
  argv: string[],
): ParsedArgs<T> | null {
  if (asksForHelp(argv)) {
    out(usage);
    return null;
  }
  const refusal = remoteRefusal();
  if (refusal !== null) throw new UsageError(refusal);
  return parseWords(argv, definition);
}
