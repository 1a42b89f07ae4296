import { z } from "zod";
import { Limits } from "../../../foundations/base/mod.ts";
import { Outcome, Problem } from "../../../reports/status/mod.ts";
import { Text, Word } from "../input.ts";
import { once, runCommand } from "../requests/command.ts";
import { onlyOptions } from "../run-pcs.ts";
import { Endpoint } from "./endpoint.ts";

const Plain = z.string().regex(/^[a-z][a-z_-]{0,63}$/);

/** Strict: a misspelt `dryRun` must not make the change. */
const Command = z.strictObject({
  noun: Plain.describe("resource, stonith, constraint, node, property, cluster …"),
  verb: Plain.describe("create, move, standby …"),
  arguments: z
    .array(Word)
    .max(Limits.pcsdCommandWords)
    .default([])
    .describe("The words after the verb"),
  options: z
    .record(Plain, z.union([z.boolean(), z.number(), Word]))
    .refine((all) => Object.keys(all).length <= Limits.pcsdCommandWords, "are too many")
    .default({})
    .describe('Without dashes: {"force": true, "wait": 60}'),
  files: z
    .record(z.string(), Text)
    .default({})
    .describe("The text of each file that an argument names"),
  dryRun: z.boolean().default(false).describe("Change nothing, and say what would happen"),
});

function optionWords(options: z.output<typeof Command>["options"]): string[] {
  return Object.entries(options).flatMap(([name, value]) => {
    if (value === false) return [];
    const [flag, joint] = name.length === 1 ? [`-${name}`, ""] : [`--${name}`, "="];
    const word = value === true ? flag : `${flag}${joint}${value}`;
    if (onlyOptions([word]) !== null) return word;
    throw new Problem(
      400,
      "request",
      `pcs has no option ${flag} ${value === true ? "without a" : "with this"} value`,
      "Give a flag as true, and any other option its value.",
    );
  });
}

export const pcs = new Endpoint("POST", {
  name: "runPcs",
  summary:
    "Any command of pcs, or its dry run; a change requires the permission write, grant or full",
  right: "read",
  input: Command,
  headers: z.object({
    "Idempotency-Key": z
      .string()
      .optional()
      .describe(
        "If a request is repeated with the same key, the command is not run again, and the first answer is returned",
      ),
  }),
  output: Outcome,
  handle(request, { noun, verb, arguments: words, options, files, dryRun }) {
    const call = { argv: [...optionWords(options), "--", noun, verb, ...words], files, dryRun };
    return once(request, request.context.req.header("idempotency-key"), call, () =>
      runCommand(request, call),
    );
  },
});
