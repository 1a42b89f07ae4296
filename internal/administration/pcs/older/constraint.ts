import { parseScore } from "../../../foundations/base/mod.ts";
import { primaryRole } from "../cib/attributes.ts";
import { isOlderRole, isPair, lastWord, type OlderForms, withTodaysRole } from "./form.ts";
import type { OptionList } from "./options.ts";

function isScoreOrPair(word: string): boolean {
  return isPair(word) || parseScore(word) !== null;
}

/** `colocation add A B [SCORE]`, and the roles Master and Slave on either side of `with`. */
function colocation(args: string[], _options: OptionList, name: string[]): string[] | null {
  const end = args.findIndex((word, i) => i >= 2 && isScoreOrPair(word));
  const subjects = end < 0 ? [...args] : args.slice(0, end);
  const rest = args.slice(subjects.length);
  if (subjects.length === 2 && !subjects.includes("with")) subjects.splice(1, 0, "with");
  const middle = subjects.indexOf("with");
  if (middle < 0) return null;
  const side = (words: string[]): string[] =>
    words.length === 2 && isOlderRole(words[0]) ? [primaryRole(words[0]!), words[1]!] : words;
  const today = [...side(subjects.slice(0, middle)), "with", ...side(subjects.slice(middle + 1))];
  if (today.every((word, i) => word === args[i])) return null;
  if (rest[0] !== undefined && !isPair(rest[0])) rest[0] = `score=${rest[0]}`;
  return [...name, ...today, ...rest];
}

/** `ticket add TICKET [ROLE] RESOURCE [OPTION=VALUE]...`. */
function ticket(args: string[], _options: OptionList, name: string[]): string[] | null {
  const [id, role, resource] = args;
  if (resource === undefined || isPair(resource) || !isOlderRole(role)) return null;
  return [...name, id!, primaryRole(role!), ...args.slice(2)];
}

/** A resource may be called `list` or `show`. */
function config(args: string[], options: OptionList, name: string[]): string[] | null {
  const namesResource = ["prefers", "avoids", "rule", "then"].includes(args[0] ?? "");
  return namesResource ? null : lastWord("config")(args, options, name);
}

function todaysRoles(args: string[], _options: OptionList, name: string[]): string[] {
  return [...name, ...args.map(withTodaysRole)];
}

export const CONSTRAINT_FORMS: OlderForms = [
  ["constraint list|show", lastWord("config")],
  ["constraint location|order|colocation|ticket list|show", config],
  ["constraint colocation add", colocation],
  ["constraint ticket add", ticket],
  ["constraint order|colocation|ticket set", todaysRoles],
  [
    "constraint location",
    (args, options, name) => (args[1] === "rule" ? todaysRoles(args, options, name) : null),
  ],
  ["constraint rule remove|delete", (args) => ["constraint", "delete", ...args]],
];
