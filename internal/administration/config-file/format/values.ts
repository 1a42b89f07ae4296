/** The kinds of values in the file. Each comes out in one spelling, so that it can be compared. */
import { z } from "zod";
import { nearest, parseBoolean } from "../../../foundations/base/mod.ts";
import { xmlSafe } from "../../../foundations/xml/mod.ts";
import {
  type AllowedExpressions,
  checkId,
  checkRule,
  parseAgentName,
  parseRule,
  ruleSyntaxReport,
  scoreValue,
  timeInterval,
} from "../../pcs/mod.ts";
import { canonicalRule } from "./rules.ts";

/** The reader takes every scalar as text. An editor's reader does not. */
export const Text = z
  .string()
  .refine((text) => xmlSafe(text) === text, "has a control character, which the CIB cannot store")
  .meta({ type: ["string", "number", "boolean"] });

export const Id = z.string().superRefine((id, context) => {
  const [fault] = checkId(id, "name");
  if (fault !== undefined) context.addIssue(fault.text);
});

export const Flag = Text.refine((text) => parseBoolean(text) !== null, "must be true or false")
  .overwrite((text) => String(parseBoolean(text)))
  .meta({ type: ["boolean", "string"] });

export const Count = Text.regex(/^\d+$/, "must be a whole number");

export const Score = Text.overwrite((text) => text.toUpperCase()).refine(
  scoreValue.test,
  "must be a whole number, INFINITY or -INFINITY",
);

export const Time = Text.refine(
  (text) => timeInterval.test(text) || /^(\d+(ms|msec)|PT?\d.*)$/.test(text),
  "must be a time such as 30s, 5min or 1h",
);

export const Agent = z.string().superRefine((name, context) => {
  if (parseAgentName(name) !== null) return;
  const forms = name.startsWith("fence_")
    ? `stonith:${name}`
    : "ocf:PROVIDER:TYPE, systemd:UNIT or stonith:fence_TYPE ('pcs resource list' shows them)";
  context.addIssue(`'${name}' is not the full name of an agent; write ${forms}`);
});

/** One of some words, in any case. */
export function oneOf(...words: string[]): z.ZodString {
  const empty = `has no value; write ${words.join(", ").replace(/, (?=[^,]*$)/, " or ")}`;
  return z
    .string({ error: ({ input }) => (input === null ? empty : undefined) })
    .overwrite((text) => words.find((word) => word.toLowerCase() === text.toLowerCase()) ?? text)
    .superRefine((text, context) => {
      if (!words.includes(text)) context.addIssue(`'${text}' is not valid; ${advice(text, words)}`);
    })
    .meta({ enum: words });
}

/** A rule in pcs's rule language. */
export function rule(allowed: AllowedExpressions): z.ZodString {
  return Text.min(1)
    .superRefine((text, context) => {
      const parsed = parseRule(text);
      const faults = parsed.ok
        ? checkRule(parsed.value, allowed)
        : [ruleSyntaxReport(parsed.error)];
      for (const { text } of faults) context.addIssue(text);
    })
    .overwrite(canonicalRule)
    .describe("As in pcs. Put it in quotes if it begins with '#', which starts a comment");
}

/** A mapping with these keys only. `related` are keys of alternatives that a typo may have meant. */
export function entry<Shape extends z.ZodRawShape>(
  shape: Shape,
  related: readonly string[] = [],
): z.ZodObject<Shape, z.core.$strict> {
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === "unrecognized_keys"
        ? issue.keys.map((key) => unknownKey(key, Object.keys(shape), related)).join("\n")
        : undefined,
  });
}

function unknownKey(key: string, keys: readonly string[], related: readonly string[]): string {
  const meant = nearest(key, related) ?? keys.find((each) => each === OTHER_NAMES.get(key));
  return `unknown key; ${meant === undefined ? advice(key, keys) : `did you mean '${meant}'?`}`;
}

/** What pcs, crmsh and the CIB call the same things. */
const OTHER_NAMES = new Map([
  ["params", "parameters"],
  ["options", "parameters"],
  ["op", "operations"],
  ["ops", "operations"],
  ["type", "agent"],
  ["rsc", "resource"],
  ["with-rsc", "with"],
  ["stonith", "resources"],
]);

function advice(word: string, allowed: readonly string[]): string {
  const meant = nearest(word, allowed);
  return meant === null ? `use ${allowed.join(", ")}` : `did you mean '${meant}'?`;
}

/** A value, or where a secret value is found. */
export const Value = z
  .union([
    Text,
    entry({ env: Text.min(1).describe("An environment variable that holds the value") }, ["file"]),
    entry({ file: Text.min(1).describe("A file that holds the value, relative to this file") }),
  ])
  .meta({ id: "Value" });
