import type { Finding } from "./model.ts";
import { FINDINGS, type FindingKind, fillIn } from "./sentences.ts";

export function finding(
  kind: FindingKind,
  subject = "",
  command: string[] = [],
  detail = "",
): Finding {
  const [severity, , text, next] = FINDINGS[kind];
  return { kind, severity, subject, text: fillIn(text, subject), detail, next, command };
}
