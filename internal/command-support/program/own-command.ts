/** Runs a declared command: chooses the verb, parses, answers `--help`, and reports a wrong command line. */
import { nearest, printable } from "../../foundations/base/mod.ts";
import { closeCommand } from "./closing.ts";
import { type CommandMain, commandNamed } from "./command-table.ts";
import {
  allOptions,
  argumentsOf,
  type Declaration,
  type Form,
  visibleForms,
  YES_OPTION,
} from "./declaration.ts";
import { errOut, out } from "./io.ts";
import {
  argumentPlaces,
  asksForHelp,
  hasOption,
  type Options,
  parseWords,
  UsageError,
} from "./parse-words.ts";
import { noteError, type Style, withStyle } from "./result.ts";

export function ownCommand(declared: Declaration): CommandMain {
  return Object.assign((argv: string[], name: string) => run(declared, argv, name), { declared });
}

async function run(declared: Declaration, argv: string[], name: string): Promise<number> {
  const { forms } = declared;
  const [at] = "" in forms ? [] : argumentPlaces(argv, allOptions(declared));
  const verb = at === undefined ? "" : argv[at]!;
  const words = at === undefined ? argv : argv.toSpliced(at, 1);
  const chosen = Object.hasOwn(forms, verb) ? forms[verb] : undefined;
  const isBare = argv.length === 0 && chosen === undefined;
  if (isBare || verb === "help" || asksForHelp(chosen?.isRaw ? words.slice(0, 1) : words)) {
    const { helpText } = await import("./help-text.ts");
    out(helpText(name, commandNamed(name)!.summary, declared, chosen && verb));
    return isBare ? declared.usageCode : 0;
  }
  const style = styleOf(chosen, words);
  return withStyle(style, async () => {
    try {
      if (chosen === undefined) throw new UsageError(wrongVerb(declared, verb));
      if (chosen.isRaw) return (await chosen.run({ _: words } as never)) ?? 0;
      // A script need not know which commands ask.
      const given = parseWords<Options>(words, { ...YES_OPTION, ...chosen.options });
      checkCount(chosen, given._);
      const code = (await chosen.run(given)) ?? 0;
      // The JSON has to have the final exit code.
      return style === "text" ? code : closeCommand(name, code);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      const why = error instanceof UsageError ? error.message : declared.refusal?.(error);
      if (why === null || why === undefined) throw error;
      complainAs(name, why);
      return declared.usageCode;
    }
  });
}

/** Says why a command fails, on standard error and in its JSON. */
export function complainAs(command: string, why: string): void {
  noteError(why);
  errOut(
    `muster ${command}: ${why
      .trimEnd()
      .split("\n")
      .map((line) => printable(line))
      .join("\n")}\n`,
  );
}

/** Read from the words, so that a script also gets JSON for a command line that cannot be parsed. */
function styleOf(chosen: Form | undefined, words: string[]): Style {
  if (chosen?.isRaw || chosen?.isHidden) return "text";
  if (hasOption(words, "--json-lines")) return "json-lines";
  // `incident part` accepts --json, and prints its own in pieces.
  const isOwn = chosen?.options?.["json"] !== undefined && !chosen.options["json"].description;
  if (hasOption(words, "--json")) return isOwn ? "text" : "json";
  return hasOption(words, "--quiet") && chosen?.ownsQuiet !== true ? "quiet" : "text";
}

function wrongVerb(declared: Declaration, verb: string): string {
  const verbs = visibleForms(declared).map(([name]) => name);
  const near = verb === "" ? null : nearest(verb, verbs);
  const choice = verbs.join(", ").replace(/, (?=[^,]*$)/, " or ");
  const advice = near === null ? `say ${choice}; see --help` : `did you mean '${near}'?`;
  if (verb === "") return advice;
  const hint = near === null && declared.otherVerbs ? `. ${declared.otherVerbs}` : "";
  return `'${verb}' is not a command; ${advice}${hint}`;
}

function checkCount(chosen: Form, given: string[]): void {
  const wanted = argumentsOf(chosen);
  const missing = wanted.filter(({ isOptional }) => !isOptional)[given.length];
  if (missing !== undefined) throw new UsageError(`${missing.name} is missing; see --help`);
  if (chosen.ignoresSurplus || wanted.some(({ isRepeated }) => isRepeated)) return;
  if (given.length > wanted.length)
    throw new UsageError(`unexpected argument '${given[wanted.length]}'; see --help`);
}
