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

/** No names mean no node. To pcs they would mean this one, so a program that does nothing is run. */
function nodeCommand<T extends { node_names: string[] }>(
  schema: z.ZodType<T>,
  verb: (input: T) => string,
): LibraryCommand {
  const argv = (input: T): string[] =>
    input.node_names.length === 0
      ? ["true"]
      : ["pcs", "--", "node", verb(input), ...input.node_names];
  return { right: "write", input: schema.transform(argv) };
}

const Nodes = z.object({ node_names: z.array(Word) });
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
  "resource-enable/v1": command("write", Resources, (input) => [
    "resource",
    "enable",
    ...input.resource_or_tag_ids,
  ]),
  "resource-disable/v1": command("write", Resources, (input) => [
    "resource",
    "disable",
    ...input.resource_or_tag_ids,
  ]),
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
