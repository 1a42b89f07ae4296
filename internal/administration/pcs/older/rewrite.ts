/** Command lines of pcs 0.9, 0.10 and 0.11, rewritten into today's before a command is chosen. */

import { shellWords } from "../../../foundations/base/mod.ts";
import { isSecretSetting } from "../../../foundations/secrets/mod.ts";
import { expectsValue, GetoptError, type ParsedLine, unknownOption } from "../frame/getopt.ts";
import { formatList } from "../frame/text.ts";
import { CLUSTER_FORMS } from "./cluster.ts";
import { CONSTRAINT_FORMS } from "./constraint.ts";
import type { OlderForms } from "./form.ts";
import { isOlderOption, OptionList, parseMixedLine } from "./options.ts";
import { PROPERTY_FORMS } from "./property.ts";
import { RESOURCE_FORMS } from "./resource.ts";
import { STONITH_FORMS } from "./stonith.ts";

const FORMS: OlderForms = [
  ...CLUSTER_FORMS,
  ...CONSTRAINT_FORMS,
  ...PROPERTY_FORMS,
  ...RESOURCE_FORMS,
  ...STONITH_FORMS,
];

/** A command line in today's syntax. */
export interface TodaysLine extends ParsedLine {
  /** Tells the user what was rewritten; null when the line was typed in today's syntax. */
  deprecation: string | null;
}

/**
 * Takes apart a command line of any release. Whoever decides by a command's words whether it may run
 * must use this function, since these are the words that run.
 */
export function parseAnyRelease(argv: readonly string[]): TodaysLine {
  // `explain` is a verb of muster's own, so it takes `--json` as muster's other commands do.
  const isJson = (word: string): boolean => word === "--json" && argv.includes("explain");
  const typed = parseMixedLine(argv.map((word) => (isJson(word) ? "--output-format=json" : word)));
  const options = new OptionList(typed);
  let words = typed.words;
  for (const [command, rewrite] of FORMS) {
    const pattern = command.split(" ");
    if (!pattern.every((choices, i) => choices.split("|").includes(words[i] ?? ""))) continue;
    words = rewrite(words.slice(pattern.length), options, words.slice(0, pattern.length)) ?? words;
  }
  const unused = options.entries.find(([name]) => isOlderOption(name));
  if (unused !== undefined) throw notRecognized(unused[0]);
  const line: ParsedLine = {
    words,
    options: options.entries,
    bareNegatives: typed.bareNegatives.filter((number) => words.includes(number)),
    waitValue: typed.waitValue,
  };
  const changed =
    JSON.stringify([words, line.options]) !== JSON.stringify([typed.words, typed.options]);
  const causes = [
    ...(typed.typeset.length > 0
      ? [`${formatList(typed.typeset)}: this begins with a typographic dash instead of a hyphen.`]
      : []),
    ...(changed ? ["This is the syntax of an older pcs."] : []),
  ];
  const deprecation = causes.length > 0 ? `${causes.join(" ")} Running: ${shown(line)}` : null;
  return { ...line, deprecation };
}

function notRecognized(option: string): GetoptError {
  if (option.startsWith("--")) return unknownOption(option.slice(2));
  return new GetoptError(`option ${option} not recognized`);
}

const HIDDEN = "...";

/** The command as it would be typed. Passwords are left out: the warning ends up in logs. */
function shown({ words, options, waitValue }: ParsedLine): string {
  const optionWords = options.flatMap(([name, value]) => {
    if (name === "--wait" && waitValue !== null) return [`--wait=${waitValue}`];
    return expectsValue(name) ? [name, name === "-p" ? HIDDEN : value] : [name];
  });
  // After `totem`, `token` is a timeout.
  const totem =
    words[0] === "cluster" && words.includes("totem") ? words.indexOf("totem") : Infinity;
  const plain = words.map((word, i) =>
    i < totem && isSecret(word) ? `${word.split("=")[0]}=${HIDDEN}` : word,
  );
  return shellWords(["pcs", ...plain, ...optionWords]);
}

function isSecret(word: string): boolean {
  const [name = "", ...value] = word.split("=");
  return isSecretSetting(name, value.join("="), new Set());
}
