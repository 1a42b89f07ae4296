/** Which kind of name belongs at a place of a pcs command, as its usage tells. */
import type { Usage } from "../frame/route.ts";

export type NameKind = "resource" | "device" | "node" | "agent" | "fence-agent";

const KINDS: [RegExp, NameKind][] = [
  [/<stonith agent>/, "fence-agent"],
  [/<standard>:.*<type>/, "agent"],
  [/<stonith id/, "device"],
  [
    /<(resource|group|clone|bundle)( id)?( \||>)|<(source|target) resource|<node or resource>/,
    "resource",
  ],
  [/<(destination )?node( name)?>|<node or resource>/, "node"],
];

/** `words` are those behind the noun, up to the cursor. */
export function nameKindsAt(usages: readonly Usage[], words: readonly string[]): NameKind[] {
  const typed = words.filter((word) => !word.startsWith("-"));
  // What `create` names first is new.
  if (typed.at(-1) === "create") return [];
  const kinds = usages.flatMap(({ synopsis }) => {
    const parts = (
      synopsis.replace(/--[\w-]+( <[^>]*>)?/g, "-").match(/(?:<[^>]*>|\S)+/g) ?? []
    ).filter((part) => !/^\[?[-|]/.test(part));
    const fits = typed.every(
      (word, at) => !/^[a-z-]+$/.test(parts[at] ?? "") || parts[at] === word,
    );
    const repeated = parts.slice(0, typed.length).findLast((part) => part.includes("..."));
    const part = fits ? (repeated ?? parts[typed.length] ?? "") : "";
    // `node=<node>` begins with a word of its own.
    return /^\[*</.test(part) ? KINDS.filter(([form]) => form.test(part)) : [];
  });
  return [...new Set(kinds.map(([, kind]) => kind))];
}
