/** Reads the words of muster's own commands. citty parses them, but lets unknown options pass; this does not. */
import { type ArgsDef, type ParsedArgs, parseArgs } from "citty";

/** A mistake in the command line. The message names it, without the command's name. */
export class UsageError extends Error {
  override name = "UsageError";
}

/** Whether the words ask for the usage. */
export function asksForHelp(words: readonly string[]): boolean {
  return options(words).some((word) => word === "--help" || word === "-h");
}

/** The options and arguments in `words`. Throws a {@link UsageError} for words that do not fit. */
export function parseWords<const T extends ArgsDef>(words: string[], definition: T): ParsedArgs<T> {
  const spellings = new Map(
    Object.entries(definition).flatMap(([name, arg]) => {
      if (arg.type === "positional") return [];
      const aliases = "alias" in arg ? [arg.alias ?? []].flat() : [];
      return [`--${name}`, ...aliases.map((alias) => `-${alias}`)].map(
        (word) => [word, arg] as const,
      );
    }),
  );
  const given = options(words);
  for (let at = 0; at < given.length; at += 1) {
    const word = given[at]!;
    if (!word.startsWith("-") || word === "-") continue;
    const [name = "", value] = word.split("=");
    const arg = spellings.get(name);
    if (arg === undefined) throw new UsageError(`unknown option '${name}'; see --help`);
    // citty would take `--prune=no` for yes.
    if (arg.type === "boolean" && value !== undefined)
      throw new UsageError(`option '${name}' takes no value; see --help`);
    if (arg.type === "boolean" || value !== undefined) continue;
    at += 1;
    if (at === given.length) throw new UsageError(`option '${name}' needs a value; see --help`);
  }
  try {
    return parseArgs<T>(words, definition);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

/** The words before `--`. */
function options(words: readonly string[]): readonly string[] {
  return words.includes("--") ? words.slice(0, words.indexOf("--")) : words;
}
