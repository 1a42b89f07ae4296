/** The message of the built-in alert, as text and as a mail. */

import { printable } from "../../foundations/base/mod.ts";
import type { Finding, Overview } from "../status/mod.ts";
import { gravestFirst, isOfCheck } from "../status/mod.ts";
import { downtimeText, type Incident, stamp } from "../timeline/mod.ts";
import type { Alarm } from "./alarm.ts";
import type { Reason } from "./why.ts";

const LONGEST_SUBJECT = 200;
/** A line of a mail may have 998 bytes, and a chat message a few thousand characters. */
const LONGEST_LINE = 600;
const MOST_LINES = 20;
const MOST_INCIDENTS = 5;
/** Fits into one encoded word of a mail header even if each character takes four bytes. */
const WORD_CHARACTERS = 11;

export interface Report {
  /** `problem`: the verdict has become worse without an incident. `resumed`: an earlier message was not delivered. */
  kind: "incident" | "problem" | "recovery" | "resumed" | "test";
  cluster: string;
  /** The node that sends it. */
  node: string;
  /** The state of the cluster at the time of sending. */
  health: "ok" | "warning" | "critical";
  assessment: Overview["assessment"];
  findings: string[];
  worse: Finding[];
  /** Why the first of the services in `worse` are down. */
  reasons?: Reason[];
  over: Alarm["over"];
  /** Oldest first. */
  incidents: Incident[];
  /** Seconds east of UTC on the sending node. */
  offset: number;
}

type News = Pick<Report, "incidents" | "worse" | "over">;

/** Null if there is nothing to tell. */
export function kindOf(
  { incidents, worse, over }: News,
  undelivered: boolean,
): Report["kind"] | null {
  if (incidents.length > 0) return "incident";
  if (worse.length > 0) return "problem";
  if (over.length > 0) return "recovery";
  return undelivered ? "resumed" : null;
}

export function reportOf(
  kind: Report["kind"],
  overview: Overview,
  { incidents, worse, over }: News,
  offset: number,
): Report {
  const { name: cluster, seenFrom: node, verdict: health, assessment } = overview;
  const wrong = overview.findings.filter(({ severity }) => severity !== "notice");
  const caveats = overview.findings.filter(
    ({ kind }) => kind === "unchecked" && wrong.some(isOfCheck),
  );
  const findings = [...wrong, ...caveats].map(({ text }) => text);
  return { kind, cluster, node, health, assessment, findings, incidents, worse, over, offset };
}

export function subjectOf(report: Report): string {
  return printable(`[${report.cluster}] ${summaryOf(report)}`, LONGEST_SUBJECT);
}

/** A service that ran twice comes first, then one that is still down, and then the longest outage. */
export function gravestOf(incidents: Incident[]): Incident | undefined {
  const weightOf = ({ messages, absences }: Incident): number =>
    messages.cause.code === "ran-twice" ? Number.MAX_VALUE : Math.max(0, ...absences.map(downMs));
  return incidents.toSorted((a, b) => weightOf(b) - weightOf(a))[0];
}

function downMs({ fromMs, toMs }: Incident["absences"][number]): number {
  return toMs === null ? Number.MAX_SAFE_INTEGER : toMs - fromMs;
}

function criticalOf(findings: Finding[]): Finding[] {
  return gravestFirst(findings).filter(({ severity }) => severity === "critical");
}

function summaryOf({ kind, node, incidents, worse, over, assessment }: Report): string {
  switch (kind) {
    case "incident": {
      const first = gravestOf(incidents)!;
      const more = incidents.length > 1 ? [`${incidents.length} incidents in all`] : [];
      const [longest] = first.absences.toSorted((a, b) => downMs(b) - downMs(a));
      const parts = [first.cause, ...(longest ? [downtimeText(longest)] : [])];
      // A long cause must not push a service that is still down out of the subject.
      if (longest?.toMs === null) return [...parts.toReversed(), ...more].join("; ");
      // Nor must a critical fault hide behind an incident that is over.
      const [grave] = first.messages.cause.code === "ran-twice" ? [] : criticalOf(worse);
      return [...(grave ? [grave.text] : []), ...parts, ...more].join("; ");
    }
    case "problem":
      return gravestFirst(worse)
        .map(({ text }) => text)
        .join("; ");
    case "recovery":
      if (over.some(({ acknowledged }) => acknowledged))
        return over
          .map(({ text, acknowledged }) => `${acknowledged ? "Acknowledged" : "Resolved"}: ${text}`)
          .join("; ");
      return assessment.overall === "ok"
        ? "All is well again"
        : `Resolved: ${over.map(({ text }) => text).join("; ")}`;
    case "resumed":
      return "Alerts are being delivered again; an earlier one could not be sent";
    case "test":
      return `test message from ${node}`;
  }
}

/** Each line begins with our own words or with spaces, so no text of a user can begin one. */
export function bodyOf(report: Report): string {
  const { kind, cluster, node, health, findings, incidents, worse, over, offset } = report;
  const { reasons = [] } = report;
  const zone = `UTC${offset < 0 ? "-" : "+"}${new Date(Math.abs(offset) * 1000).toISOString().slice(11, 16)}`;
  const hidden = incidents.length - MOST_INCIDENTS;
  const calm =
    health === "ok"
      ? "No warnings"
      : "No fault is known, but the check of a failover is not up to date";
  const lines = [
    ...(kind === "test"
      ? ["This is a test. Messages about incidents will arrive in the same way.", ""]
      : []),
    ...incidents
      .slice(0, MOST_INCIDENTS)
      .flatMap(({ atMs, cause, absences, events, remedy }) => [
        ...labelled("When", [`${stamp(atMs, { node, offset }).slice(0, 19)} ${zone}`]),
        ...labelled("Cause", [cause]),
        ...labelled("Outage", absences.map(downtimeText)),
        ...labelled("Then", events),
        ...labelled("To do", remedy),
        "",
      ]),
    ...labelled("More", hidden > 0 ? [`${hidden} further incidents`] : []),
    ...(kind === "problem" ? worse : criticalOf(worse))
      .slice(0, MOST_INCIDENTS)
      .flatMap(({ text, detail, next, fix }) => [
        ...labelled("New", [detail === "" ? text : `${text} (${detail})`]),
        ...labelled("To do", [next, fix].filter(Boolean)),
        "",
      ]),
    ...reasons.flatMap(({ why, remedy }) => [
      ...labelled("Why", why),
      ...labelled("To do", remedy),
      "",
    ]),
    ...labelled(
      "Over",
      over.map(({ text, returns, acknowledged }) => {
        if (acknowledged) return `${text} (it was acknowledged, and may not be repaired)`;
        return returns > 0 ? `${text} (it was seen ${returns + 1} times)` : text;
      }),
    ),
    ...labelled("Now", findings.length > 0 ? findings : [calm]),
    "",
    `Sent by ${node} of cluster ${cluster}. For more, run 'muster status' or 'muster incident timeline' there.`,
  ];
  return lines.map((line) => printable(line, LONGEST_LINE)).join("\n");
}

function labelled(label: string, texts: string[]): string[] {
  const more = texts.length > MOST_LINES ? [`and ${texts.length - MOST_LINES} more`] : [];
  return [...texts.slice(0, MOST_LINES), ...more].map(
    (text, index) => (index === 0 ? `${label}:` : "").padEnd(8) + text,
  );
}

/** The subject and body for the `mail` command, and the whole mail for `sendmail`. */
export function mailOf(
  report: Report,
  to: string,
): { subject: string; body: string; whole: string } {
  const [subject, body] = [subjectOf(report), `${bodyOf(report)}\n`];
  const headers = [
    `To: ${to}`,
    `Subject: ${headerText(subject)}`,
    "Auto-Submitted: auto-generated",
    "MIME-Version: 1.0",
    "Content-Type: text/plain; charset=utf-8",
    "Content-Transfer-Encoding: 8bit",
  ];
  return { subject, body, whole: `${headers.join("\n")}\n\n${body}` };
}

/** Encoded as in RFC 2047 if it is not ASCII, or if a mail reader would take it for encoded. */
function headerText(text: string): string {
  if (/^[ -~]*$/.test(text) && !text.includes("=?")) return text;
  const words = text.match(new RegExp(`.{1,${WORD_CHARACTERS}}`, "gu")) ?? [];
  return words.map((word) => `=?utf-8?B?${Buffer.from(word).toString("base64")}?=`).join("\n ");
}
