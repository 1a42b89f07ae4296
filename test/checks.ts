/** `bun test/checks.ts` writes the manual's list of checks from the table. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { CHECKS } from "../internal/check/mod.ts";
import { FINDINGS } from "../internal/status/mod.ts";

export const PAGE = join(import.meta.dir, "../packaging/docs/checks.md");

const HEAD = `# The list of checks

These are the kinds of finding that [\`muster check\`](check.md) and the page report. A finding's id is its kind, followed by a
colon and its subject if it has one. A number such as L2 names an entry of the [known limits](known-limits.md).
`;

const STATE_HEAD = `## The present state

\`muster status\` explains each of these findings when it occurs.
`;

const LABELS = { critical: "Critical", warning: "Warnings", notice: "Notices", guessed: "Guesses" };

export function generatedPage(): string {
  const checks = Object.entries(CHECKS).flatMap(([heading, all]) => [
    `## ${heading}\n`,
    ...bySeverity(
      all.map(({ id, basis, severity, title, limit }) => [
        basis === "guessed" ? basis : severity,
        `* \`${id}\`: ${title}${limit ? ` (L${limit})` : ""}`,
      ]),
      "\n",
    ),
  ]);
  const states = bySeverity(
    Object.entries(FINDINGS).map(([kind, [severity, basis]]) => [
      basis === "guessed" ? basis : severity,
      `\`${kind}\``,
    ]),
    ", ",
  );
  return [HEAD, ...checks, STATE_HEAD, ...states].join("\n");
}

/** One labelled paragraph for each severity that has entries, the gravest first. */
function bySeverity(entries: [keyof typeof LABELS, string][], separator: string): string[] {
  return Object.entries(LABELS).flatMap(([wanted, label]) => {
    const texts = entries.filter(([severity]) => severity === wanted).map(([, text]) => text);
    return texts.length === 0 ? [] : [`${label}:\n\n${texts.join(separator)}\n`];
  });
}

if (import.meta.main) writeFileSync(PAGE, generatedPage());
