/** Parts that the schemas of routes share. */
import { z } from "zod";
import { jsonFault, Limits, printable } from "../../foundations/base/mod.ts";

/** Parameters that a route does not know are dropped: newer peers send more. */
export const Nothing = z.object({});

/** Python sends a byte that is no UTF-8 as half a surrogate pair, which would be stored as U+FFFD. */
export const Text = z.string().refine((text) => text.isWellFormed(), "is not proper UTF-8");

/** What a command line can hold. */
export const Word = Text.refine((text) => !text.includes("\0"), "must not contain a NUL character");

/** The name of a user or group. */
export const Name = z
  .string()
  .min(1)
  .refine((name) => Buffer.byteLength(name) <= Limits.pcsdNameBytes, "is too long")
  .refine((name) => !name.startsWith("-") && printable(name) === name, "is not a name");

/** Safe as a word of a command and within the quotes of an XPath. */
export const NodeName = Name.regex(/^[^'"]+$/, "is not a valid node name");

/** Undefined when the text is not JSON. */
export function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** A parameter that holds JSON. */
export function json<T>(schema: z.ZodType<T>): z.ZodType<T, string> {
  return z
    .string()
    .transform((text, { issues }) => {
      const value = parseJson(text);
      if (value === undefined)
        issues.push({
          code: "custom",
          input: text,
          message: `is not valid JSON: ${jsonFault(text)}`,
        });
      return value;
    })
    .pipe(schema);
}

/** A form whose input is the JSON of its parameter `data_json`. */
export function dataJson<T>(schema: z.ZodType<T>): z.ZodType<T> {
  return z.object({ data_json: json(schema) }).transform((form) => form.data_json);
}
