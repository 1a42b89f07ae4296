/** What `muster check` prints for people. */

import { printable } from "../../internal/foundations/base/mod.ts";
import type { Source } from "../../internal/operations/check/mod.ts";
import {
  findingLines,
  listed,
  type SingleFailure,
  seconds,
} from "../../internal/reports/check/mod.ts";
import type { Finding } from "../../internal/reports/status/mod.ts";

/** More findings of one kind than this are named, and not spelt out. */
const MOST_ALIKE = 5;

export interface Report {
  verdict: "ok" | "warning" | "critical";
  findings: Finding[];
  acknowledged: (Finding & { reason: string })[];
  /** The acknowledged ids and kinds that match no finding now. */
  unusedAcknowledgements?: string[];
  failures: SingleFailure[];
  notValidated?: string[];
  assumptions?: string[];
}

const REMARKS: Record<Source["kind"], string[]> = {
  muster: [],
  stopped: [
    "The cluster is stopped on this node. Its stored configuration was checked as if all nodes ran.",
  ],
  pacemaker: [
    "This cluster runs Pacemaker. The failures are simulated as muster would handle them.",
    "Only this node was checked: run the same command on each of the others.",
  ],
  file: ["Only the file was checked. No node, agent or fence device was contacted."],
};

/** The first line is the verdict, which is all that some monitoring systems show. */
export function reportText(report: Report, kind: Source["kind"]): string {
  const { findings, acknowledged, unusedAcknowledgements = [], failures } = report;
  const rows = failures.map((failure) => [nameOf(failure), outcomeOf(failure)] as const);
  const width = Math.max(0, ...rows.map(([name]) => name.length));
  return blocks([
    [verdictLine(report), ...REMARKS[kind]],
    ...findingBlocks(findings),
    headed(
      "If this fails (a node by falling silent, as when it hangs):",
      rows.map(([name, outcome]) => `${name.padEnd(width)}  ${outcome}`),
    ),
    headed("These predictions assume:", report.assumptions ?? []),
    notValidatedLines(report),
    headed("Acknowledged:", [
      ...acknowledged.map(({ id, reason }) => (reason === "" ? id : `${id} (${reason})`)),
      ...unusedAcknowledgements.map((id) => `${id} (matches no finding now)`),
    ]),
  ]);
}

function notValidatedLines({ notValidated = [] }: Report): string[] {
  if (notValidated.length === 0) return [];
  return [
    `Not validated on other nodes: ${listed(notValidated)}.`,
    "Each of these depends on another resource on the same node, so only 'muster drill' can show that it starts on the other nodes.",
  ];
}

export function findingBlocks(findings: readonly Finding[]): string[][] {
  return [...Map.groupBy(findings, ({ kind, severity }) => `${severity} ${kind}`).values()].flatMap(
    (alike) => {
      // Each of these has its own nodes and newest copy, and the check has limited them already.
      const most = alike[0]!.kind === "service-file-differs" ? alike.length : MOST_ALIKE;
      const rest = alike.slice(most).map(({ id }) => id);
      const more = rest.length === 0 ? [] : [[`Also found: ${listed(rest)}. --json prints all.`]];
      return [...alike.slice(0, most).map(findingLines), ...more];
    },
  );
}

export function blocks(all: readonly string[][]): string {
  const shown = all.filter((lines) => lines.length > 0);
  return `${shown.map((lines) => lines.map((line) => printable(line)).join("\n")).join("\n\n")}\n`;
}

function headed(heading: string, lines: string[]): string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];
}

function verdictLine({ verdict, findings }: Report): string {
  const counts = [...Map.groupBy(findings, ({ severity }) => severity)].map(
    ([severity, { length }]) => {
      const noun = severity === "critical" ? "critical finding" : severity;
      return `${length} ${noun}${length === 1 ? "" : "s"}`;
    },
  );
  const summary = counts.length === 0 ? "No findings." : `${listed(counts)}.`;
  const first = verdict === "ok" ? "" : ` ${findings[0]!.text}.`;
  return `${verdict.toUpperCase()}: ${summary}${first}`;
}

function nameOf({ kind, subject }: SingleFailure): string {
  if (kind === "link") return /^\d$/.test(subject) ? `link ${subject}` : `the link of ${subject}`;
  const nouns = {
    node: "node",
    "fence-device": "fence device",
    "sbd-disk": "SBD disk",
    arbitrator: "the arbitrator",
  };
  return `${nouns[kind]} ${subject}`.trim();
}

function outcomeOf({ interrupted, outageMs, lost, twice, remarks }: SingleFailure): string {
  const outage = outageMs < 1000 ? "less than a second" : `about ${seconds(outageMs)}`;
  const parts = [
    ...(twice.length > 0 ? [`${listed(twice)} would run twice.`] : []),
    ...(lost.length > 0 ? [`${listed(lost)} would stay down.`] : []),
    ...(interrupted.length > 0 ? [`${listed(interrupted)} would be down for ${outage}.`] : []),
  ];
  return [...(parts.length > 0 ? parts : ["No service is interrupted."]), ...remarks].join(" ");
}
