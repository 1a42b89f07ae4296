import { type ZodObject, type ZodType, z } from "zod";
import type { Form } from "./declaration.ts";

/** The JSON of every command that has no document of its own, and of every error. */
export const CommonResult = z.strictObject({
  ok: z.boolean().describe("Whether the exit code is 0"),
  exitCode: z.number().int().describe("The command's exit code"),
  error: z.string().nullable().describe("Why it has failed; null if it has not"),
  steps: z.array(z.string()).describe("The lines that it prints without `--json`"),
  messages: z.array(z.string()).describe("The lines on standard error, such as warnings"),
});

/** All that a form may print with `--json`. It leaves out the keys that it has not learnt before an error. */
export async function schemaOf({ document, result }: Form): Promise<ZodType> {
  const added = (await result?.(z)) as ZodObject | undefined;
  const common = CommonResult.extend(added?.partial().shape ?? {});
  if (document === undefined) return common;
  return z.union([await document(z), common]);
}

/** The keys at the top of a form's own JSON. */
export async function keysOf({ document, result }: Form): Promise<string[]> {
  const schema = await (document ?? result)?.(z);
  const shapes = schema instanceof z.ZodUnion ? schema.options : [schema];
  return [
    ...new Set(shapes.flatMap((one) => (one instanceof z.ZodObject ? Object.keys(one.shape) : []))),
  ];
}
