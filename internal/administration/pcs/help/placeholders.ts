/** Which kind of name belongs at a place of a pcs command, as its usage tells. */
import type { Usage } from "../frame/route.ts";

export type NameKind = "resource" | "device" | "node" | "agent" | "fence-agent";

const KINDS: [RegExp, NameKind][] = [
  [/<stonith agent>/, "fence-agent"],
  [/<standard>:.*<type>/, "agent"],
  [/<stonith id/, "device"],
  [/<(resource|group|clone|bundle)( id)?( \||>)|<(source|target)>|<node or resource>/, "resource"],
  [/<(destination )?node( name)?>|<node or resource>/, "node"],
];

/** `words` are those behind the noun, up to the cursor. */
export function nameKindsAt(usages: readonly Usage[], words: readonly string[]): NameKind[] {
  const typed = words.filter((word) => !word.startsWith("-"));
  // What `create` names first is new.
  if (typed.at(-1) === "create") return [];
  const parts = usages.flatMap(({ synopsis }) => partsAfter(partsOf(synopsis), typed));
  // `node=<node>` begins with a word of its own.
  const placeholders = parts.filter((part) => /^\[*</.test(part));
  return KINDS.filter(([form]) => placeholders.some((part) => form.test(part))).map(
    ([, kind]) => kind,
  );
}

/** The words and placeholders of a synopsis, without its options. */
function partsOf(synopsis: string): string[] {
  const parts = synopsis.replace(/--[\w-]+( <[^>]*>)?/g, "-").match(/(?:<[^>]*>|\S)+/g) ?? [];
  return parts.filter((part) => !/^\[?[-|]/.test(part));
}

/** The parts that may come next once `typed` has been matched. */
function partsAfter(parts: string[], typed: string[]): string[] {
  const [part, ...later] = parts;
  const [word, ...rest] = typed;
  if (part === undefined) return [];
  const skipped = /^\[<[^>]*>\]$/.test(part) ? partsAfter(later, typed) : [];
  if (word === undefined) return [part, ...skipped];
  const literal = /^\[?([a-z-]+)\]?$/.exec(part)?.[1];
  if (literal !== undefined && literal !== word) return [];
  return [...skipped, ...partsAfter(part.includes("...") ? parts : later, rest)];
}
