import { notesOn } from "../help/terms.ts";
import type { Noun, Route, Usage } from "./route.ts";

/** A verb with these two names is written once in the tables. */
const TWO_NAMES = /^((?:[\w-]+ )*)delete \| remove\b/;

/** All usage entries of a noun, in the order of its table. */
export function usageEntries(route: Route): Usage[] {
  const own = (route.usage ?? []).flatMap(({ synopsis, about }) => {
    const forms = TWO_NAMES.test(synopsis)
      ? ["delete", "remove"].map((name) => synopsis.replace(TWO_NAMES, `$1${name}`))
      : [synopsis];
    return forms.map((form) => ({ synopsis: form, about: [about, ...notesOn(form)].join("\n") }));
  });
  return [...own, ...Object.values(route.words ?? {}).flatMap(usageEntries)];
}

/** The entries that fit most of the words behind the noun; all when none fits the first. */
export function entriesFor(noun: Noun, words: readonly string[]): Usage[] {
  let entries = usageEntries(noun);
  for (const [place, word] of words.entries()) {
    const fitting = entries.filter((entry) => wordsOf(entry)[place] === word);
    if (fitting.length === 0) break;
    entries = fitting;
  }
  return entries;
}

function wordsOf({ synopsis }: Usage): string[] {
  return synopsis.replace(/[[\]]/g, "").split(" ");
}

/** The usage text of the words typed (`["resource", "group", "add"]`) and their arguments. */
export function showUsage(
  noun: Noun,
  typed: readonly string[],
  argv: readonly string[] = [],
): string {
  const entries = entriesFor(noun, [...typed.slice(1), ...argv]);
  return usageText(noun, typed, entries.map(formatEntry));
}

/** Paragraphs under the first line of a usage, which programs compare with the original's. */
export function usageText(
  noun: Noun,
  typed: readonly string[],
  paragraphs: readonly string[],
): string {
  const [name = "", ...words] = typed;
  return `\nUsage: pcs ${headingOf(noun, usageEntries(noun), name, words)}\n${paragraphs.join("\n")}\n`;
}

/** Names the longest part of what was typed that an entry begins with. */
function headingOf(
  noun: Noun,
  entries: readonly Usage[],
  name: string,
  words: readonly string[],
): string {
  if (noun.heading !== undefined) return `${name} ${noun.heading}`;
  if (words.length === 0) return `${name} [commands]...`;
  let place = words.join(" ");
  while (place !== "" && !entries.some(({ synopsis }) => synopsis.startsWith(place))) {
    place = place.trim().split(/\s+/).slice(0, -1).join(" ");
  }
  return `${name} ${place}...`;
}

export function formatEntry(usage: Usage): string {
  const synopsis = wrap(usage.synopsis, 76).map(
    (line, i) => (i === 0 ? "    " : "            ") + line,
  );
  const about = usage.about
    .split("\n")
    .flatMap((paragraph) => wrap(paragraph, 72).map((line) => `        ${line}`));
  return [...synopsis, ...about, ""].join("\n");
}

/** Breaks a text at spaces into lines of at most `width` columns. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(" ")) {
    if (line !== "" && line.length + 1 + word.length > width) {
      lines.push(line);
      line = word;
    } else line = line === "" ? word : `${line} ${word}`;
  }
  lines.push(line);
  return lines;
}
