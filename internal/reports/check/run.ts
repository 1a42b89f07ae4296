import { shell, shellWords } from "../../foundations/base/mod.ts";
import {
  asMessage,
  type Code,
  english,
  type Message,
  say,
} from "../../foundations/messages/mod.ts";
import { type Finding, findingId, gravestFirst, sentencesOf } from "../status/mod.ts";
import type { Check, Found } from "./types.ts";

/** The findings of these checks, the gravest first. */
export function runChecks<Input>(checks: readonly Check<Input>[], input: Input): Finding[] {
  return gravestFirst(
    checks.flatMap((check) =>
      [...check.find(input)].map((found) =>
        findingOf(check, typeof found === "string" ? { text: found.replace(/\.$/, "") } : found),
      ),
    ),
  );
}

/** Adds a sentence to advice. Advice that ends in a colon leads to the command, and so stays last. */
export function withNote(next: Message, note: Message): Message {
  const [first, second] = english(next).endsWith(":") ? [note, next] : [next, note];
  return say("sentences", { first, second });
}

function findingOf<Input>(check: Check<Input>, found: Found): Finding {
  const { subject = "", command = [], commands } = found;
  const { basis = check.basis, severity = check.severity, causes } = found;
  const { limit } = check;
  // Verdicts and planned work go by the severity and the trait, so a guess affects neither.
  const trait = basis === "guessed" ? undefined : check.trait;
  const sentence = (part: "effect" | "next"): Message =>
    asMessage(found[part] ?? check[part] ?? { code: `${check.id}.${part}` as Code, values: {} });
  const next = sentence("next");
  return {
    id: findingId(check.id, subject),
    kind: check.id as Finding["kind"],
    severity: basis === "guessed" ? "notice" : severity,
    basis,
    ...(trait && { trait }),
    subject,
    nodes: found.nodes ?? [],
    resources: found.resources ?? [],
    ...(causes && { causes }),
    ...sentencesOf(
      {
        text: asMessage(found.text),
        effect: sentence("effect"),
        next: limit === undefined ? next : withNote(next, say("known-limit", { limit })),
      },
      found.detail ?? "",
    ),
    command,
    ...(commands && { commands }),
    fix:
      found.fix ??
      commands?.map(shellWords).join(" && ") ??
      (command.length === 0 ? "" : shell`pcs ${command}`),
  };
}
