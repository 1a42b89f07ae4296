import { getopt } from "../../internal/command-support/corosync/mod.ts";
import { errOut, out } from "../../internal/command-support/program/mod.ts";

/** The options by letter, or the exit code after the usage or a mistake has been printed. */
export function readOptions(
  name: string,
  argv: string[],
  spec: string,
  usage: string,
): Map<string, string> | number {
  const parsed = getopt(name, argv, `h${spec}`, { help: "h" });
  if (!parsed.ok) return usageError(parsed.message + usage);
  if (parsed.rest.length > 0)
    return usageError(`${name}: unexpected argument '${parsed.rest[0]}'\n${usage}`);
  const given = new Map(parsed.options.map(({ letter, argument }) => [letter, argument]));
  if (!given.has("h")) return given;
  out(usage);
  return 0;
}

export function usageError(text: string): number {
  errOut(text);
  return 1;
}
