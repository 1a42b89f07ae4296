import { readFileSync } from "node:fs";
import { settingsText } from "../../foundations/base/mod.ts";
import { Paths, underRoot } from "./paths.ts";

/**
 * The variables of `paths`: shell assignments, quotes taken off, comments ignored. As for systemd,
 * a later file wins, and spaces may stand around the equals sign.
 */
export function readDefaults(
  paths: readonly string[] = Paths.pacemakerDefaults,
): Record<string, string> {
  return parseDefaults(paths.map((path) => readIfThere(underRoot(path)) ?? "").join("\n"));
}

export function parseDefaults(text: string): Record<string, string> {
  const found: Record<string, string> = {};
  for (const line of text.split("\n")) {
    const match =
      /^\s*(?:export\s+)?([A-Za-z_]\w*)\s*=\s*(?:"([^"]*)"|'([^']*)'|(?:(?<=\s)#|(\S*)))/.exec(
        line,
      );
    if (match !== null) found[match[1]!] = match[2] ?? match[3] ?? match[4] ?? "";
  }
  return found;
}

function readIfThere(path: string): string | null {
  try {
    return settingsText(readFileSync(path));
  } catch {
    return null;
  }
}
