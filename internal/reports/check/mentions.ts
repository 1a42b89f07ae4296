import type { Facts } from "./types.ts";

/** The first line of each file that has the pattern outside a comment. */
export function mentions(files: Facts["monitoringFiles"], pattern: RegExp): string[] {
  return files.flatMap(({ path, text }) => {
    const lines = text.split("\n").map((line) => (/^\s*(#|;|\/\/)/.test(line) ? "" : line));
    const at = lines.findIndex((line) => pattern.test(line));
    return at < 0 ? [] : `Line ${at + 1} of ${path} names ${nameIn(pattern.exec(lines[at]!)!)}.`;
  });
}

/** A pattern with a group `name` keeps the rest of its match, which may be secret, out of the text. */
function nameIn(match: RegExpExecArray): string {
  return match.groups?.["name"] ?? match[0];
}
