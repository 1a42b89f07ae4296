import { shell } from "../base/mod.ts";
import type { Finding } from "./model.ts";
import { FINDINGS, type FindingKind, fillIn } from "./sentences.ts";

const SEVERITIES: readonly Finding["severity"][] = ["critical", "warning", "notice"];

/** A finding about the cluster's present state. */
export function finding(
  kind: FindingKind,
  subject = "",
  command: string[] = [],
  detail = "",
): Finding {
  const [severity, about, text, next] = FINDINGS[kind];
  const named = subject === "" ? [] : [subject];
  const isResource = about === "resource" || kind === "invalid";
  return {
    id: findingId(kind, subject),
    kind,
    severity,
    subject,
    nodes: isResource ? [] : named,
    resources: isResource ? named : [],
    text: fillIn(text, subject),
    detail,
    effect: "",
    next,
    command,
    fix: command.length === 0 ? "" : shell`pcs ${command}`,
  };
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

/** Which part of the page tells more about a finding. */
export function aboutOf(found: Finding): "cluster" | "fencing" | "node" | "resource" {
  const { kind, subject, nodes, resources } = found;
  if (Object.hasOwn(FINDINGS, kind)) return FINDINGS[kind as FindingKind][1];
  if (/^(fence|sbd|pair)-/.test(kind)) return "fencing";
  if (resources.includes(subject)) return "resource";
  return nodes.includes(subject) ? "node" : "cluster";
}
