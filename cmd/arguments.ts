import { readFileSync } from "node:fs";

/**
 * The complaint about the first argument that is no UTF-8; null when all are. The runtime has put
 * replacement characters into it by now, and only the kernel still knows what was typed.
 */
export function undecodedArgument(argv: readonly string[]): string | null {
  const at = argv.findIndex(
    (word, i) => word.includes("\ufffd") && !wasTypedSo(word, argv.length - i),
  );
  if (at < 0) return null;
  // The value may be a password.
  const name = /^[\w.-]+=/.exec(argv[at]!)?.[0];
  const which = `argument ${at + 1}${name === undefined ? "" : ` (${name}...)`}`;
  return `${which} is not proper UTF-8: set the terminal to UTF-8, or convert the script with iconv`;
}

function wasTypedSo(word: string, fromEnd: number): boolean {
  try {
    const typed = readFileSync("/proc/self/cmdline", "latin1").split("\0").slice(0, -1);
    return typed.at(-fromEnd) === Buffer.from(word).toString("latin1");
  } catch {
    return false;
  }
}

/** Pacemaker's tools answer a bad command line with 64, all others with 1. */
export function usageCode(face: string): number {
  return /^(crm|cibadmin|attrd_|stonith_|iso8601|pacemaker)/.test(face) ? 64 : 1;
}
