/** Reads the words of muster's own commands. citty parses them, but lets unknown options pass; this does not. */
import { type BooleanArgDef, parseArgs, type StringArgDef } from "citty";
import { parseDurationMs, timeoutSeconds } from "../../foundations/base/mod.ts";

/** A mistake in the command line. The message names it, without the command's name. */
export class UsageError extends Error {
  override name = "UsageError";
}

/** An option as citty defines it, with what citty lacks. */
export type Option = (BooleanArgDef | StringArgDef) & {
  /** It may be given several times, and its value is a list. */
  multiple?: boolean;
  /** Its value is a number that may be left out, and is then this one. */
  bare?: string;
};
export type Options = Record<string, Option>;

type ValueOf<T extends Option> = T extends { type: "boolean" }
  ? boolean | undefined
  : T extends { multiple: true }
    ? string[] | undefined
    : T extends { default: string }
      ? string
      : string | undefined;

/** The value of each option, and in `_` the arguments. */
export type Given<T extends Options> = { -readonly [K in keyof T]: ValueOf<T[K]> } & {
  _: string[];
};

/** Whether the words ask for the usage. */
export function asksForHelp(words: readonly string[]): boolean {
  return hasOption(words, "--help", "-h");
}

/** Whether one of these options stands before `--`. It also works for words that cannot be parsed. */
export function hasOption(words: readonly string[], ...spellings: string[]): boolean {
  return words.slice(0, endOfOptions(words)).some((word) => spellings.includes(word));
}

/** The options and arguments in `words`. Throws a {@link UsageError} for words that do not fit. */
export function parseWords<const T extends Options>(words: string[], definition: T): Given<T> {
  const plain: string[] = [];
  // citty keeps only one value of a repeated option, and takes `--no-fencing` for the opposite of `--fencing`.
  const own: Record<string, string[] | true> = {};
  const end = endOfOptions(words);
  for (let at = 0; at < end; at += 1) {
    const word = words[at]!;
    if (!isOption(word)) {
      plain.push(word);
      continue;
    }
    const [spelling, attached] = splitOption(word);
    const [name, option] = optionSpelled(definition, spelling) ?? [];
    if (name === undefined || option === undefined)
      throw new UsageError(`unknown option '${spelling}'; see --help`);
    if (option.type === "boolean") {
      // citty would take `--prune=no` for yes.
      if (attached !== undefined)
        throw new UsageError(`option '${spelling}' takes no value; see --help`);
      if (name.startsWith("no-")) own[name] = true;
      else plain.push(`--${name}`);
      continue;
    }
    const next = at + 1 < end ? words[at + 1] : undefined;
    const value = attached ?? (takesAsValue(option, next) ? words[++at] : option.bare);
    if (value === undefined) throw new UsageError(`option '${spelling}' needs a value; see --help`);
    if (option.multiple) own[name] = [...((own[name] as string[] | undefined) ?? []), value];
    else plain.push(`--${name}=${option.valueHint === "SECONDS" ? inSeconds(value) : value}`);
  }
  return { ...parseArgs([...plain, ...words.slice(end)], definition), ...own } as Given<T>;
}

/** Where the arguments stand among the words. An unknown option is taken to have no value. */
export function argumentPlaces(words: readonly string[], definition: Options): number[] {
  const places: number[] = [];
  const end = endOfOptions(words);
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!;
    if (at > end || !isOption(word)) places.push(at);
    else if (takesAsValue(optionSpelled(definition, word)?.[1], words[at + 1])) at += 1;
  }
  return places;
}

export function optionSpelled(definition: Options, word: string): [string, Option] | undefined {
  return Object.entries(definition).find(
    ([name, { alias }]) => word === `--${name}` || (alias !== undefined && word === `-${alias}`),
  );
}

/** In `--wait 60 FILE` the number is the value, and in `--wait FILE` there is none. */
function takesAsValue(option: Option | undefined, next: string | undefined): boolean {
  if (option?.type !== "string" || next === undefined) return false;
  return option.bare === undefined || !Number.isNaN(Number(inSeconds(next)));
}

/** `2min` becomes `120`. What is no time stays as it is, for the command to complain of. */
function inSeconds(text: string): string {
  const ms = parseDurationMs(text);
  return ms === null ? text : String(timeoutSeconds(ms));
}

function isOption(word: string): boolean {
  return word.startsWith("-") && word !== "-";
}

function splitOption(word: string): [string, string | undefined] {
  const at = word.indexOf("=");
  return at < 0 ? [word, undefined] : [word.slice(0, at), word.slice(at + 1)];
}

function endOfOptions(words: readonly string[]): number {
  return words.includes("--") ? words.indexOf("--") : words.length;
}
