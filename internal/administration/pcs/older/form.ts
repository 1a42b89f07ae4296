import type { OptionList } from "./options.ts";

/**
 * Rewrites one command. It gets the words after the command's name and returns all words of today's
 * form, the name included, or null when they stay as they are. It changes `options` in place.
 *
 * A command line that today's pcs accepts must come out unchanged.
 */
export type Rewrite = (args: string[], options: OptionList, name: string[]) => string[] | null;

/** Rewrites by the first words of a command; `a|b` stands for either word. All that match apply, in order. */
export type OlderForms = readonly (readonly [command: string, rewrite: Rewrite])[];

/** A command that only has another name now. */
export function renamed(today: string): Rewrite {
  return (args) => [...today.split(" "), ...args];
}

/** A command that only has another last word now. */
export function lastWord(today: string): Rewrite {
  return (args, _options, name) => [...name.slice(0, -1), today, ...args];
}

export function isPair(word: string): boolean {
  return word.includes("=");
}

/** A keyword with the words that belong to it; nothing when there are none. */
export function section(keyword: string, words: readonly string[]): string[] {
  return words.length === 0 ? [] : [keyword, ...words];
}

export function isOlderRole(word: string | undefined): boolean {
  return word !== undefined && /^(master|slave)$/i.test(word);
}

/** `role=Master` and `role=Slave` by today's names; any other word as it is. */
export function withTodaysRole(word: string): string {
  return word
    .replace(/^role=master$/i, "role=Promoted")
    .replace(/^role=slave$/i, "role=Unpromoted");
}
