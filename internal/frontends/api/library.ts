import { z } from "zod";
import { Word } from "./input.ts";
import type { Right } from "./permissions.ts";

/** A command of the API: its schema turns JSON parameters into a pcs command line. */
export interface LibraryCommand {
  right: Right;
  input: z.ZodType<string[]>;
}

/** Behind `--` no name can pass for an option. */
export function pcs(flags: Record<string, boolean>, words: string[]): string[] {
  return ["pcs", ...Object.keys(flags).filter((name) => flags[name]), "--", ...words];
}

function manageCommand(verb: string): LibraryCommand {
  const input = Resources.extend({ with_monitor: Flag }).transform((given) =>
    pcs({ "--monitor": given.with_monitor }, ["resource", verb, ...given.resource_or_tag_ids]),
  );
  return { right: "write", input };
}

function roleCommand(verb: string): LibraryCommand {
  const input = Resources.extend({ wait: Wait }).transform(({ wait, resource_or_tag_ids: ids }) => [
    "pcs",
    ...wait,
    "--",
    "resource",
    verb,
    ...ids,
  ]);
  return { right: "write", input };
}

/** No names mean no node. To pcs they would mean this one, so a program that does nothing is run. */
function nodeCommand<T extends z.output<typeof Nodes>>(
  schema: z.ZodType<T>,
  verb: (input: T) => string,
): LibraryCommand {
  const argv = (input: T): string[] =>
    input.node_names.length === 0
      ? ["true"]
      : ["pcs", ...input.wait, "--", "node", verb(input), ...input.node_names];
  return { right: "write", input: schema.transform(argv) };
}

/** As options of pcs. Null waits without a timeout. */
export const Wait = z
  .union([z.boolean(), z.null(), z.number(), Word])
  .default(false)
  .transform((wait) => {
    if (wait === false) return [];
    return [wait === null || wait === true ? "--wait" : `--wait=${wait}`];
  });
const Flag = z.boolean().default(false);
export const Status = z
  .object({ verbose: Flag, hide_inactive_resources: Flag })
  .transform((given) =>
    pcs({ "--full": given.verbose, "--hide-inactive": given.hide_inactive_resources }, ["status"]),
  );
const Forced = z.object({ force_flags: z.array(z.string()).default([]) });
const Nodes = z.object({ node_names: z.array(Word), wait: Wait });
const Standby = Nodes.extend({ standby: z.boolean() });
const Maintenance = Nodes.extend({ maintenance: z.boolean() });
const Resources = z.object({ resource_or_tag_ids: z.array(Word).min(1) });

/** Commands of API v1 by NAME/VERSION; v2 names them with dots. */
export const libraryCommands: Record<string, LibraryCommand> = {
  "node-standby-unstandby/v1": nodeCommand(Standby, (input) =>
    input.standby ? "standby" : "unstandby",
  ),
  "node-maintenance-unmaintenance/v1": nodeCommand(Maintenance, (input) =>
    input.maintenance ? "maintenance" : "unmaintenance",
  ),
  "resource-enable/v1": roleCommand("enable"),
  "resource-disable/v1": roleCommand("disable"),
  "resource-manage/v1": manageCommand("manage"),
  "resource-unmanage/v1": manageCommand("unmanage"),
  "status-full-cluster-status-plaintext/v1": {
    right: "read",
    input: Status,
  },
  "cluster-generate-cluster-uuid/v1": {
    right: "superuser",
    input: Forced.transform(({ force_flags }) =>
      pcs({ "--force": force_flags.includes("FORCE") }, ["cluster", "config", "uuid", "generate"]),
    ),
  },
};
