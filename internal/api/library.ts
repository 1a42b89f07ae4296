import { z } from "zod";
import { Word } from "./input.ts";
import type { Right } from "./permissions.ts";

/** A command of the API: its schema turns JSON parameters into a pcs command line. */
export interface LibraryCommand {
  right: Right;
  input: z.ZodType<string[]>;
}

function command<T>(
  right: Right,
  schema: z.ZodType<T>,
  words: (input: T) => string[],
): LibraryCommand {
  // Behind `--` no name can pass for an option.
  return { right, input: schema.transform((input) => ["pcs", "--", ...words(input)]) };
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
const Wait = z
  .union([z.boolean(), z.null(), z.number(), Word])
  .default(false)
  .transform((wait) => {
    if (wait === false) return [];
    return [wait === null || wait === true ? "--wait" : `--wait=${wait}`];
  });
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
  "resource-manage/v1": command("write", Resources, (input) => [
    "resource",
    "manage",
    ...input.resource_or_tag_ids,
  ]),
  "resource-unmanage/v1": command("write", Resources, (input) => [
    "resource",
    "unmanage",
    ...input.resource_or_tag_ids,
  ]),
  "status-full-cluster-status-plaintext/v1": command("read", z.looseObject({}), () => ["status"]),
  "cluster-generate-cluster-uuid/v1": command("superuser", z.looseObject({}), () => [
    "cluster",
    "config",
    "uuid",
    "generate",
  ]),
};
