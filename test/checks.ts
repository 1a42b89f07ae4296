/** The manual's list of findings, made from the tables. `bun test/reference.ts` writes it. */

import { english, say } from "../internal/foundations/messages/mod.ts";
import { CHECKS } from "../internal/reports/check/mod.ts";
import { FINDINGS, type FindingRow } from "../internal/reports/status/mod.ts";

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
    ),
  ]);
  const states = bySeverity(
    Object.entries<FindingRow>(FINDINGS).map(([kind, { severity, basis, about }]) => [
      basis === "guessed" ? basis : severity,
      `* \`${kind}\`: ${meaningOf(kind as keyof typeof FINDINGS, about)}`,
    ]),
  );
  return [...checks, STATE_HEAD, ...states].join("\n");
}

/** For the findings that share their sentence with another. */
const DISTINCTIONS: Record<string, string> = {
  disconnected: "and is a remote or guest node",
  "idle-replica": "but another replica of its bundle is",
};

/** The finding's own sentence, with a word in capitals for each value. */
function meaningOf(kind: keyof typeof FINDINGS, about: FindingRow["about"]): string {
  const subject = { resource: "RESOURCE", node: "NODE", fencing: "NODE", cluster: "NAME" }[about];
  const sentence = english(say(`${kind}.text`, { subject }));
  return kind in DISTINCTIONS ? `${sentence}, ${DISTINCTIONS[kind]}` : sentence;
}

/** One labelled paragraph for each severity that has entries, the gravest first. */
function bySeverity(entries: [keyof typeof LABELS, string][]): string[] {
  return Object.entries(LABELS).flatMap(([wanted, label]) => {
    const texts = entries.filter(([severity]) => severity === wanted).map(([, text]) => text);
    return texts.length === 0 ? [] : [`${label}:\n\n${texts.join("\n")}\n`];
  });
}
