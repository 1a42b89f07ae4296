import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { out, UsageError } from "../../internal/command-support/program/mod.ts";
import { exportCluster, jsonSchema } from "../../internal/config-file/mod.ts";
import { complain, readArguments } from "./arguments.ts";

const USAGE = `Usage: muster export [--with-state] [--json] [--schema]

Prints the cluster's configuration as YAML, for 'muster apply'. Secrets are replaced by references
to variables. 'muster help config-file' describes the format.

  --with-state   also standby, maintenance, moves, bans, disabled resources, and what agents wrote
  --json         print JSON instead of YAML
  --schema       print the JSON Schema of the format, for editors
`;

const OPTIONS = {
  "with-state": { type: "boolean" },
  json: { type: "boolean" },
  schema: { type: "boolean" },
} as const;

/** Pieces of operational state that the note about them names. */
const NAMED_STATE = 10;

export async function main(argv: string[]): Promise<number> {
  const args = readArguments(USAGE, OPTIONS, argv);
  if (args === null) return 0;
  if (args._.length > 0)
    throw new UsageError(`this command takes no file name; write 'muster export > ${args._[0]}'`);
  if (args.schema) {
    out(`${JSON.stringify(jsonSchema(), null, 2)}\n`);
    return 0;
  }
  const env = makeEnvironment();
  const exported = await exportCluster(env, args["with-state"] === true);
  if (!exported.ok) {
    complain(...exported.error.map((why) => `muster export: ${why}`));
    return 1;
  }
  const { data, text, leftOut } = exported.value;
  out(args.json ? `${JSON.stringify(data, null, 2)}\n` : text);
  if (await env.cib.hidesConfiguration?.())
    complain("Warning: The ACLs hide a part of the configuration from you, so the file lacks it.");
  if (leftOut.length > 0) {
    const more = leftOut.length > NAMED_STATE ? [`and ${leftOut.length - NAMED_STATE} more`] : [];
    const lines = [...leftOut.slice(0, NAMED_STATE), ...more].map((line) => `  ${line}`);
    complain("Operational state was left out (--with-state includes it):", ...lines);
  }
  return 0;
}
