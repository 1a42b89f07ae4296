import { exportCluster, jsonSchema } from "../../internal/administration/config-file/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import {
  form,
  type Given,
  JSON_OPTION,
  out,
  ownCommand,
  printJson,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { complain, refuseRemoteCib } from "./arguments.ts";

const OPTIONS = {
  "with-state": {
    type: "boolean",
    description:
      "also standby, maintenance, moves, bans, disabled resources, and what agents wrote",
  },
  short: {
    type: "boolean",
    description: "write each service that is as its example makes it under 'services:'",
  },
  ...JSON_OPTION,
  schema: { type: "boolean", description: "print the JSON Schema of the format, for editors" },
} as const;

/** Pieces of operational state that the note about them names. */
const NAMED_STATE = 10;

export const main = ownCommand({
  forms: {
    "": form({
      about: `Prints the cluster's configuration as YAML, for 'muster apply'. Secrets are replaced by references
to variables. 'muster help config-file' describes the format.`,
      options: OPTIONS,
      document: (z) => z.fromJSONSchema({ ...jsonSchema() }),
      ignoresSurplus: true,
      run: printCluster,
    }),
  },
  examples: { "muster export > cluster.yaml": "keep the configuration in a file" },
  exitCodes: { 0: "printed", 1: "an error, or a wrong command line" },
  usageCode: 1,
});

async function printCluster(args: Given<typeof OPTIONS>): Promise<number> {
  refuseRemoteCib();
  if (args._.length > 0)
    throw new UsageError(`this command takes no file name; write 'muster export > ${args._[0]}'`);
  if (args.schema) {
    printJson(jsonSchema(), 2);
    return 0;
  }
  const env = makeEnvironment();
  const exported = await exportCluster(env, args["with-state"] === true, args.short === true);
  if (!exported.ok) {
    complain(...exported.error.map((why) => `muster export: ${why}`));
    return 1;
  }
  const { data, text, leftOut } = exported.value;
  if (args.json) printJson(data, 2);
  else out(text);
  if (await env.cib.hidesConfiguration?.())
    complain("Warning: The ACLs hide a part of the configuration from you, so the file lacks it.");
  if (leftOut.length > 0) {
    const more = leftOut.length > NAMED_STATE ? [`and ${leftOut.length - NAMED_STATE} more`] : [];
    const lines = [...leftOut.slice(0, NAMED_STATE), ...more].map((line) => `  ${line}`);
    complain("Operational state was left out (--with-state includes it):", ...lines);
  }
  return 0;
}
