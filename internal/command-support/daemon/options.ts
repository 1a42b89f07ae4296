import { PACEMAKER_VERSION } from "../../foundations/base/mod.ts";
import { errOut, out } from "../program/mod.ts";

const USAGE_ERROR = 64;

/**
 * The few options that the daemons have. Null: run; else the exit code, everything being said.
 * `ignored` are words that change nothing here, or that the caller reads.
 */
export function daemonOptions(
  name: string,
  argv: readonly string[],
  usage: string,
  ignored: readonly string[],
): number | null {
  const version = `Pacemaker ${PACEMAKER_VERSION}\nWritten for the muster project\n`;
  const said: Record<string, string> = {
    "-?": usage,
    "-h": usage,
    "--help": usage,
    "-$": version,
    "--version": version,
  };
  for (const word of argv) {
    if (Object.hasOwn(said, word)) {
      out(said[word]!);
      return 0;
    }
    if (ignored.includes(word)) continue;
    errOut(`${name}: Could not parse option: ${word}\n`);
    return USAGE_ERROR;
  }
  return null;
}
