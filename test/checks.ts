/** The manual's list of findings, made from the tables. `bun test/reference.ts` writes it. */
import { CHECKS } from "../internal/check/mod.ts";
import { FINDINGS, type FindingRow } from "../internal/status/mod.ts";

const STATE_HEAD = `### The present state

\`muster status\` explains each of these findings when it occurs.
`;

const LABELS = { critical: "Critical", warning: "Warnings", notice: "Notices", guessed: "Guesses" };

export function findingLists(): string {
  const checks = Object.entries(CHECKS).flatMap(([heading, all]) => [
    `### ${heading}\n`,
    ...bySeverity(
      all.map(({ id, basis, severity, title, limit }) => [
        basis === "guessed" ? basis : severity,
        `* \`${id}\`: ${title}${limit ? ` (L${limit})` : ""}`,
      ]),
      "\n",
    ),
  ]);
  const states = bySeverity(
    Object.entries<FindingRow>(FINDINGS).map(([kind, { severity, basis }]) => [
      basis === "guessed" ? basis : severity,
      `\`${kind}\``,
    ]),
    ", ",
  );
  return [...checks, STATE_HEAD, ...states].join("\n");
}

/** One labelled paragraph for each severity that has entries, the gravest first. */
function bySeverity(entries: [keyof typeof LABELS, string][], separator: string): string[] {
  return Object.entries(LABELS).flatMap(([wanted, label]) => {
    const texts = entries.filter(([severity]) => severity === wanted).map(([, text]) => text);
    return texts.length === 0 ? [] : [`${label}:\n\n${texts.join(separator)}\n`];
  });
}
