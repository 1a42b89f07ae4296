/** `muster complete`: the completion scripts of bash and zsh ask it what may stand at the cursor. */

import type { NameKind } from "../../internal/administration/pcs/mod.ts";
import {
  allOptions,
  argumentPlaces,
  argumentsOf,
  optionSpelled,
  out,
  visibleForms,
} from "../../internal/command-support/program/mod.ts";
import { declarationOf, ownNames } from "../commands.ts";
import { namesOf } from "./names.ts";

const USAGE = `Usage: muster complete PROGRAM [WORD...] BEGUN

Prints the words that may follow and that start with BEGUN. The shell's completion runs this.
`;

/** The names that an argument or an option's value stands for. */
const PLACEHOLDERS: Record<string, NameKind> = {
  SERVICE: "resource",
  NODE: "node",
  PEER: "node",
  AGENT: "agent",
};

const OPTION_VALUES: Record<string, NameKind> = {
  "--resource": "resource",
  "--node": "node",
};

/** The shell inserts a word as it is, so none may have a character that it would act on. */
const PLAIN_WORD = /^[\p{L}\p{N}_.:@+/-]+$/u;

export async function main(argv: string[]): Promise<number> {
  const [program = "", ...words] = argv;
  const begun = words.pop();
  if (begun === undefined) {
    out(USAGE);
    return program === "--help" ? 0 : 1;
  }
  const offered = new Set(await wordsAfter(program, words, begun));
  const fitting = [...offered].filter((word) => word.startsWith(begun) && PLAIN_WORD.test(word));
  out(
    fitting
      .sort()
      .map((word) => `${word}\n`)
      .join(""),
  );
  return 0;
}

async function wordsAfter(program: string, words: string[], begun: string): Promise<string[]> {
  if (program === "muster") return ownWords(words, begun);
  const option = words.at(-1) ?? "";
  if (Object.hasOwn(OPTION_VALUES, option)) return namesOf(OPTION_VALUES[option]!, begun);
  if (program === "pcs") {
    if (words[0] === "resource" && words.includes("meta") && words.length > 2)
      return (await import("../../internal/foundations/cib/mod.ts")).RESOURCE_META_NAMES;
    const { completionAt } = await import("../../internal/administration/pcs/mod.ts");
    const { verbs, kinds } = await completionAt(words);
    return [...verbs, ...(await Promise.all(kinds.map((kind) => namesOf(kind, begun)))).flat()];
  }
  return [];
}

async function ownWords([command, ...rest]: string[], begun: string): Promise<string[]> {
  if (command === undefined) return ["help", "--help", "--version", ...ownNames()];
  if (command === "help")
    return rest.length > 0
      ? []
      : ["all", ...Object.keys((await import("../../internal/command-support/help/mod.ts")).PAGES)];
  if (!ownNames().includes(command)) return wordsAfter(command, rest, begun);
  const declared = await declarationOf(command);
  const given = argumentPlaces(rest, allOptions(declared)).map((at) => rest[at]!);
  const forms = new Map(visibleForms(declared));
  const chosen = forms.get(forms.has("") ? "" : (given.shift() ?? ""));
  if (chosen === undefined) {
    if (begun.startsWith("-")) return ["--help"];
    // A verb fits where the next word would be the first argument.
    const [first] = argumentPlaces([...rest, "verb"], allOptions(declared));
    return first === rest.length ? [...forms.keys()] : [];
  }
  const { options = {}, choices = {} } = chosen;
  if (begun.startsWith("-")) {
    const explained = Object.keys(options).filter((name) => options[name]!.description);
    return ["help", ...explained].map((name) => `--${name}`);
  }
  const [, option] = optionSpelled(options, rest.at(-1) ?? "") ?? [];
  const wanted = argumentsOf(chosen);
  const next = wanted[given.length] ?? wanted.findLast(({ isRepeated }) => isRepeated);
  const isValue = option?.type === "string" && option.bare === undefined;
  const placeholder = (isValue ? option.valueHint : next?.name) ?? "";
  const offers = placeholder.split("|").map(async (each) => {
    if (Object.hasOwn(PLACEHOLDERS, each)) return namesOf(PLACEHOLDERS[each]!, begun);
    // A word in small letters stands for itself.
    return choices[each] ?? (/^[a-z]+$/.test(each) ? [each] : []);
  });
  return (await Promise.all(offers)).flat();
}
