/** The configuration of a CIB as a file. */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { upgradeCib } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { isResource } from "../pcs/mod.ts";
import { entriesOf, type Mapping } from "./format/data.ts";
import { loadFile } from "./format/load.ts";
import { printYaml } from "./format/yaml.ts";
import { readFields } from "./mapping/field.ts";
import { SECTIONS } from "./mapping/sections.ts";
import { type SecretTest, SecretVariables } from "./secrets.ts";

export interface ExportOptions {
  /** Also standby, maintenance, moves, bans, disabled resources and what agents have written. */
  withState: boolean;
  isSecret: SecretTest;
}

export interface Exported {
  data: Mapping;
  secrets: SecretVariables;
  /** The operational state that is left out, such as `node1: standby=on`. */
  leftOut: string[];
  /** What the file cannot express, by name. */
  refusals: string[];
}

/** Elements whose ids an export always has. */
const NAMED = ["node", "template", "tag", "alert", "recipient", "acl_role", "acl_group"];

/** The CIB must have the newest schema. */
export function readConfiguration(cib: Element, { withState, isSecret }: ExportOptions): Exported {
  const configuration = cib.ensure("configuration");
  const secrets = new SecretVariables();
  const leftOut: string[] = [];
  const refusals: string[] = [];
  const refuse = (element: Element, why: string): void => {
    refusals.push(`${element.name} '${element.id || element.parent?.id}': ${why}`);
  };
  const namedIds = new Set<string>();
  for (const permission of configuration.first("acls")?.descendants("acl_permission") ?? []) {
    const target = configuration.byId(permission.get("reference") ?? "");
    if (target === null) continue;
    namedIds.add(target.id);
    if (
      !isResource(target) &&
      !NAMED.includes(target.name) &&
      target.parent?.name !== "constraints"
    )
      refuse(
        permission,
        `this ACL permission refers to the id '${target.id}', which the file does not contain; change it to use an xpath`,
      );
  }
  const data = readFields(SECTIONS, configuration, {
    withState,
    withMembers: true,
    namedIds,
    value: (owner, name, value) =>
      isSecret(name, value) ? secrets.reference(owner, name, value) : value,
    skip(owner, what) {
      const name = owner.get("uname") ?? owner.id;
      leftOut.push(name === "" ? what : `${name}: ${what}`);
    },
    refuse,
  });
  return { data, secrets, leftOut, refusals };
}

export function printSections(data: Mapping): string {
  const sections = entriesOf(data).map(([key, section]) => printYaml({ [key]: section }));
  return sections.join("\n") || "resources: {}\n";
}

/** The error lists what the file cannot express: an export is complete, or there is none. */
export function exportConfiguration(
  cib: Element,
  options: ExportOptions,
): Result<Exported & { text: string }, string[]> {
  const upgraded = upgradeCib(cib);
  if (!upgraded.ok) return err([upgraded.error.message]);
  const exported = readConfiguration(upgraded.value, options);
  if (exported.refusals.length > 0) return err(exported.refusals);
  const text = printSections(exported.data);
  // The CIB's schema allows values that the file's does not, such as a timeout of '3 days'.
  const loaded = loadFile(text);
  if (!loaded.ok) return err(loaded.error.map(({ key, message }) => `${key}: ${message}`));
  return ok({ ...exported, text });
}
