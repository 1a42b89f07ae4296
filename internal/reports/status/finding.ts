import { shell } from "../../foundations/base/mod.ts";
import { asMessage, english, type Message, say } from "../../foundations/messages/mod.ts";
import { FINDINGS, type FindingKind, type FindingRow, rowOf } from "./kinds.ts";
import type { Finding } from "./model.ts";

const SEVERITIES: readonly Finding["severity"][] = ["critical", "warning", "notice"];

/** A finding about the cluster's present state. */
export function finding(
  kind: FindingKind,
  subject = "",
  command: string[] = [],
  detail: string | Message = "",
): Finding {
  const { severity, basis = "observed", about, trait }: FindingRow = FINDINGS[kind];
  const named = subject === "" ? [] : [subject];
  const isResource = about === "resource" || kind === "invalid";
  return {
    id: findingId(kind, subject),
    kind,
    severity,
    basis,
    ...(trait && { trait }),
    subject,
    nodes: isResource ? [] : named,
    resources: isResource ? named : [],
    ...sentencesOf(
      {
        text: say(`${kind}.text`, { subject: subject || say("this-cluster") }),
        effect: asMessage(""),
        next: say(`${kind}.next`),
      },
      detail,
    ),
    command,
    fix: command.length === 0 ? "" : shell`pcs ${command}`,
  };
}

type Messages = NonNullable<Finding["messages"]>;

/** A `detail` that is a string is quoted from elsewhere, or only lists names and values. */
export function sentencesOf(
  { text, effect, next }: Messages,
  detail: string | Message,
): Pick<Finding, keyof Messages | "messages"> {
  const sentences = { text: english(text), effect: english(effect), next: english(next) };
  return typeof detail === "string"
    ? { ...sentences, messages: { text, effect, next }, detail }
    : // A detail is printed in brackets, so it has no full stop.
      {
        ...sentences,
        messages: { text, effect, next, detail },
        detail: english(detail).replace(/\.$/, ""),
      };
}

/** A result that an earlier release has saved has only the sentences. */
export function messagesOf({ messages, text, effect, next }: Finding): Messages {
  return messages ?? { text: asMessage(text), effect: asMessage(effect), next: asMessage(next) };
}

export function findingId(kind: string, subject: string): string {
  return subject === "" ? kind : `${kind}:${subject}`;
}

/** Findings of one severity keep their order. */
export function gravestFirst(findings: readonly Finding[]): Finding[] {
  return findings.toSorted(
    (a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity),
  );
}

/** Whether only `muster check` finds it. */
export function isOfCheck(found: Finding): boolean {
  return rowOf(found) === undefined;
}
