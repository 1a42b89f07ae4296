import { readFileSync } from "node:fs";
import { decodeSettings } from "../base/mod.ts";
import { Paths, underRoot } from "./paths.ts";

/**
 * The variables of the first of `paths` that exists: shell assignments, quotes taken off, comments
 * ignored; as for systemd, spaces may stand around the equals sign.
 */
export function readDefaults(
  paths: readonly string[] = Paths.pacemakerDefaults,
): Record<string, string> {
  for (const path of paths) {
    const text = readIfThere(underRoot(path));
    if (text !== null) return parseDefaults(text);
  }
  return {};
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
    const bytes = readFileSync(path);
    const text = decodeSettings(bytes);
    // One odd character must not cost a daemon all its settings, the watchdog among them.
    return text.ok ? text.value : bytes.toString("latin1");
  } catch {
    return null;
  }
}
