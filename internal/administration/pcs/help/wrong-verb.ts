import { didYouMean, nearest } from "../../../foundations/base/mod.ts";
import type { Noun, Route } from "../frame/route.ts";
import { entriesFor, formatEntry, usageText, wrap } from "../frame/usage.ts";
import { nouns } from "../nouns/table.ts";

/** Commands of earlier releases and of crmsh that guides still show, and what does their job now. */
const SUCCESSORS = new Map([
  ["cluster quorum", "quorum unblock"],
  ["cluster remote-node", "cluster node add-guest"],
  ["pcsd clear-auth", "host deauth"],
  ["resource unmaster", "resource unclone"],
  ["resource start", "resource enable"],
  ["resource stop", "resource disable"],
  ["resource migrate", "resource move"],
  ["resource unmigrate", "resource clear"],
  ["resource unmove", "resource clear"],
]);

/** The answer to a word that a branch does not have: the usage of the likely one, and the others by name. */
export function wrongVerbUsage(
  noun: Noun,
  branch: Route,
  typed: readonly string[],
  argv: readonly string[],
): string {
  const [word = "", ...rest] = argv;
  const verbs = Object.entries(branch.words ?? {})
    .filter(([, route]) => route.hidden !== true || route.usage !== undefined)
    .map(([name]) => name)
    .sort();
  const path = typed.join(" ");
  const successor = SUCCESSORS.get(`${path} ${word}`);
  const verb = successor === undefined ? likelyVerb(word, rest, verbs) : undefined;
  const meant = verb === undefined ? successor : `${path} ${verb}`;
  const entries = verb === undefined ? [] : entriesFor(noun, [...typed.slice(1), verb, ...rest]);
  const question = meant === undefined ? "" : ` Did you mean 'pcs ${meant}'?`;
  // The original leaves an empty place for the word in the first line.
  return usageText(
    noun,
    [...typed, ""],
    [
      `There is no command '${word}'.${question}\n`,
      ...entries.map(formatEntry),
      ...wrap(`Commands: ${verbs.join(", ")}.`, 80),
      `See 'pcs ${path} <command> --help'.`,
    ],
  );
}

/** Mistyped, written after its arguments, or cut short. */
function likelyVerb(
  word: string,
  rest: readonly string[],
  verbs: readonly string[],
): string | undefined {
  return (
    nearest(word, verbs) ??
    rest.find((later) => verbs.includes(later)) ??
    verbs.find((verb) => word.length > 2 && verb.startsWith(word))
  );
}

/** What was likely meant by a command line that does not begin with a noun. */
export function wrongNounHint([word = "", next = ""]: readonly string[]): string | null {
  const swapped = Object.hasOwn(nouns, next) ? `did you mean 'pcs ${next} ${word}'?` : null;
  return didYouMean(word, Object.keys(nouns)) ?? swapped;
}
