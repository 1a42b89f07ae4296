/** The message about an incident, as a mail and as the body of a webhook. */
import { printable } from "../../internal/base/mod.ts";
import { downtimeText, type Incident, stamp } from "../../internal/timeline/mod.ts";

const LONGEST_SUBJECT = 200;
/** A line of a mail may have 998 bytes, and a chat message a few thousand characters. */
const LONGEST_LINE = 600;
const MOST_LINES = 20;
/** Fits into one encoded word of a mail header even if each character takes four bytes. */
const WORD_CHARACTERS = 11;

export interface Report {
  kind: "incident" | "test";
  cluster: string;
  /** The node that sends it. */
  node: string;
  /** The state of the cluster at the time of sending. */
  health: "ok" | "warning" | "critical";
  findings: string[];
  /** Oldest first. */
  incidents: Incident[];
  /** Seconds east of UTC on the sending node. */
  offset: number;
}

function subjectOf({ kind, cluster, node, incidents }: Report): string {
  const [first] = incidents;
  const summary =
    kind === "test" || first === undefined
      ? `test message from ${node}`
      : [first.cause, ...first.absences.slice(0, 1).map(downtimeText)].join("; ");
  return printable(`[${cluster}] ${summary}`, LONGEST_SUBJECT);
}

/** Each line begins with our own words or with spaces, so no text of a user can begin one. */
function bodyOf(report: Report): string {
  const { kind, cluster, node, health, findings, incidents, offset } = report;
  const zone = `UTC${offset < 0 ? "-" : "+"}${new Date(Math.abs(offset) * 1000).toISOString().slice(11, 16)}`;
  const lines = [
    ...(kind === "test"
      ? ["This is a test. Messages about incidents will arrive in the same way.", ""]
      : []),
    ...incidents.flatMap(({ atMs, cause, absences, events, remedy }) => [
      ...labelled("When", [`${stamp(atMs, { node, offset }).slice(0, 19)} ${zone}`]),
      ...labelled("Cause", [cause]),
      ...labelled("Outage", absences.map(downtimeText)),
      ...labelled("Then", events),
      ...labelled("To do", remedy),
      "",
    ]),
    ...labelled("Now", findings.length > 0 ? findings : [health === "ok" ? "No warnings" : health]),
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

/** JSON. Chat systems show `text`; the other fields are for programs. */
export function webhookBody(report: Report): string {
  const { kind, cluster, node, health, findings, incidents } = report;
  const [subject, body] = [subjectOf(report), bodyOf(report)];
  // In a code block, chat systems apply no markup. Only ` can end it, and only < begins a mention there.
  const inert = `${subject}\n\n${body}`.replaceAll("`", "'").replaceAll("<", "‹");
  const text = `\`\`\`\n${inert}\n\`\`\``;
  return JSON.stringify({ text, subject, body, kind, cluster, node, health, findings, incidents });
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
