import { printable } from "../../foundations/base/mod.ts";
import { english, nameList, say } from "../../foundations/messages/mod.ts";
import type { Finding } from "../status/mod.ts";

/** A finding as a block of its own, for `muster check`. */
export function findingLines(finding: Finding): string[] {
  const { id, severity, basis, effect, next, fix } = finding;
  const rows = [
    ["Found: ", sentenceOf(finding)],
    ["Effect:", effect],
    ["Fix:   ", next],
    ["       ", fix],
  ];
  return [
    `${severity.toUpperCase()} ${id}${basis === "guessed" ? " (a guess)" : ""}`,
    ...rows.filter(([, text]) => text !== "").map(([label, text]) => `  ${label} ${text}`),
  ].map((line) => printable(line));
}

/** A finding in one line, for the warnings of other commands. */
export function findingLine(finding: Finding): string {
  const parts = [sentenceOf(finding), finding.effect, finding.next, `[${finding.id}]`];
  return printable(parts.filter((part) => part !== "").join(" "));
}

function sentenceOf({ text, detail }: Finding): string {
  return detail === "" ? text.replace(/(?<!\?)$/, ".") : `${text} (${detail}).`;
}

/** `a, b and c`; of a long list only the beginning. */
export function listed(names: readonly string[]): string {
  return english(say("list", { items: nameList(names) }));
}

/** `8.1 s`, or `31 s`. */
export function seconds(ms: number): string {
  return `${ms < 10_000 ? Math.round(ms / 100) / 10 : Math.round(ms / 1000)} s`;
}
