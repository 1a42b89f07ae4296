/**
 * What to say after an error about a wrong word. The errors keep the original's texts, which programs
 * read and which therefore do not change: they tell what kind of word was wrong.
 */
import { didYouMean } from "../../../foundations/base/mod.ts";
import { agentTypes, standardProviders } from "../agent/load.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import type { Noun } from "../frame/route.ts";
import { entriesFor } from "../frame/usage.ts";

/** Words of earlier releases that have no look-alike among today's. */
const FORMER_WORDS = new Map([
  ["master", "the role is called Promoted now, and such a clone 'promotable'"],
  ["slave", "the role is called Unpromoted now"],
]);

const BAD_OP_OPTION = /\S+(?= is not a valid op option)/;

/** Lines to print after `said`, the standard error of a command that failed. */
export async function hintsAfter(
  said: string,
  env: PcsEnvironment,
  noun: Noun,
  [name, ...words]: readonly string[],
): Promise<string[]> {
  const synopses = entriesFor(noun, words).map(({ synopsis }) => synopsis);
  const keywords = synopses.flatMap(
    (text) => text.replace(/<.*?>|--[\w-]+/g, "").match(/[\w-]{4,}/g) ?? [],
  );
  const typed = [...new Set(words.flatMap((word) => word.split("=")))];
  const hints = new Set<string | null>();
  for (const line of said.match(/^(Error|Warning): .*/gm) ?? []) {
    const named = typed.filter((word) => wordsIn(line).includes(word));
    const right = named.length === 0 ? [] : await rightWords(line, env, keywords);
    for (const word of named) hints.add(didYouMean(word, right));
  }
  const usageShown = said.includes("\nUsage: pcs ");
  for (const word of usageShown ? typed : []) {
    const former = FORMER_WORDS.get(word.toLowerCase());
    hints.add(former === undefined ? didYouMean(word, keywords) : `'${word}': ${former}`);
  }
  hints.delete(null);
  const lines = [...hints].map((hint) => `Hint: ${hint}`);
  if (lines.length === 0 || usageShown) return lines;
  return [...lines, ...synopses.map((synopsis) => `    pcs ${name} ${synopsis}`)];
}

/** The words that an error names: those in quotes or, in the older texts, what follows the last colon. */
function wordsIn(line: string): string[] {
  const quoted = [...line.matchAll(/'(?:stonith:)?([^']*)'/g)].map((match) => match[1]!);
  return quoted.length > 0 ? quoted : (BAD_OP_OPTION.exec(line) ?? line.split(": ").slice(-1));
}

async function rightWords(
  line: string,
  env: PcsEnvironment,
  keywords: string[],
): Promise<string[]> {
  const allowed = /(?:allowed (?:option|value)s? (?:is|are)|value, use) ?(.*)/.exec(line)?.[1];
  if (allowed !== undefined) return allowed.replace(/, use --.*/, "").match(/[\w.-]+/g) ?? [];
  if (/is not installed|find agent|agent name/.test(line)) return agentNames(env);
  if (BAD_OP_OPTION.test(line)) return (await import("../resource/op.ts")).OP_OPTIONS;
  if (/(Unknown|bad) option|missing value of/.test(line)) return keywords;
  const absent = /not (appear to )?exist|(unable to|not) find|not found|there is no/i;
  return absent.test(line) ? namesInCib(env) : [];
}

async function agentNames({ agents }: PcsEnvironment): Promise<string[]> {
  const names: string[] = [];
  for (const place of await standardProviders(agents)) {
    for (const type of await agentTypes(agents, place)) names.push(type, `${place}:${type}`);
  }
  return names;
}

async function namesInCib(env: PcsEnvironment): Promise<string[]> {
  const cib = await env.cib.read();
  const elements = cib.ok ? [...(cib.value.first("configuration")?.walk() ?? [])] : [];
  return elements.flatMap((element) => element.get("uname") ?? element.get("id") ?? []);
}
