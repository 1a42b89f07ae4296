/** The configuration and the agents' metadata for the page. */

import { err, ok, parseBoolean, type Result } from "../../foundations/base/mod.ts";
import {
  BOOTSTRAP_SET,
  holdersOf,
  nvpairSets,
  OWN_OPTION_NAMES,
  resolveReference,
} from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type {
  AgentDescription,
  Configuration,
  ConfiguredConstraint,
  ConfiguredOperation,
  ConfiguredResource,
  ParameterDescription,
  Setting,
} from "../../reports/status/mod.ts";
import {
  type AgentCatalog,
  type AgentParameter,
  exportAttributes,
  isPromotable,
  isResource,
  type PcsEnvironment,
  propertyMetadata,
  quietContext,
  READ_ONLY,
  ruleToText,
} from "../pcs/mod.ts";
import { ruleOf } from "./mapping/attributes.ts";
import { agentOf } from "./mapping/resources.ts";
import { agentNames, loadAgents, secretTest } from "./plan/agents.ts";
import { RECORD } from "./record.ts";
import type { SecretTest } from "./secrets.ts";

/** Links of one constraint on sets; the picture has no room for more. */
const MOST_LINKS = 200;

/** The CIB must have the newest schema. */
export async function describeConfiguration(
  cib: Element,
  catalog: AgentCatalog,
): Promise<Configuration> {
  const isSecret = await secretTest(catalog, agentNames(cib));
  const section = (name: string): Element => cib.ensure("configuration").ensure(name);
  const tags = new Map(
    section("tags")
      .elements()
      .map((tag) => [tag.id, tag.elements().map(({ id }) => id)]),
  );
  return {
    resources: [...section("resources").walk()]
      .filter(isResource)
      .map((each) => resourceOf(each, isSecret)),
    constraints: section("constraints")
      .elements()
      .map((each) => constraintOf(each, (id) => tags.get(id) ?? [id])),
    properties: settingsOf(section("crm_config"), "cluster_property_set", isSecret).filter(
      ({ name }) => name !== RECORD,
    ),
    resourceDefaults: settingsOf(section("rsc_defaults"), "meta_attributes", isSecret),
    operationDefaults: settingsOf(section("op_defaults"), "meta_attributes", isSecret),
  };
}

/** In order of precedence. */
function settingsOf(holder: Element, tag: string, isSecret: SecretTest): Setting[] {
  return nvpairSets(holder, tag, BOOTSTRAP_SET).flatMap(({ pairs, ruled }) => {
    const rule = ruled && ruleOf(ruled);
    return pairs.map(({ name, value }) => ({
      name,
      value: isSecret(name, value) ? null : value,
      rule: rule && ruleToText(rule),
    }));
  });
}

function resourceOf(element: Element, isSecret: SecretTest): ConfiguredResource {
  const [whole] = holdersOf(element);
  const { parent } = element;
  const container = element.first("podman") ?? element.first("docker");
  const ofContainer = [
    ...(container?.entries() ?? []),
    ...(element.first("network")?.entries() ?? []),
  ].map(([name, value]) => ({ name, value: isSecret(name, value) ? null : value, rule: null }));
  const operations = whole
    .elements("operations")
    .flatMap((each) => resolveReference(each)?.elements("op") ?? []);
  return {
    id: element.id,
    kind: element.name as ConfiguredResource["kind"],
    agent: agentOf(whole) ?? "",
    parent: parent !== null && isResource(parent) ? parent.id : null,
    members: element
      .elements()
      .filter(isResource)
      .map(({ id }) => id),
    parameters: [...ofContainer, ...settingsOf(whole, "instance_attributes", isSecret)],
    meta: settingsOf(whole, "meta_attributes", isSecret),
    operations: operations.map((each) => operationOf(each, element, operations)),
  };
}

function operationOf(operation: Element, resource: Element, all: Element[]): ConfiguredOperation {
  const { name = "", ...options } = exportAttributes(operation);
  const pairs = operation.descendants("nvpair");
  const level = pairs.find((pair) => pair.get("name") === "OCF_CHECK_LEVEL");
  if (level !== undefined) options["OCF_CHECK_LEVEL"] = level.get("value") ?? "";
  const first = all.find(
    (each) => each.get("name") === name && each.get("role") === operation.get("role"),
  );
  const isOwn = operation.parent?.parent === resource;
  return {
    id: operation.id,
    name,
    options,
    editable: isOwn && first === operation && pairs.every((pair) => pair === level),
  };
}

function constraintOf(element: Element, expand: (id: string) => string[]): ConfiguredConstraint {
  const kind = element.name.replace("rsc_", "") as ConfiguredConstraint["kind"];
  const rule = ruleOf(element);
  const { rsc, first, then, node, ticket, ...rest } = {
    ...(rule && exportAttributes(rule)),
    ...exportAttributes(element),
  };
  const {
    "with-rsc": primary,
    "rsc-pattern": pattern,
    "boolean-op": _,
    ...options
  } = rest as Record<string, string>;
  const sets = element.elements("resource_set").map((set) => resolveReference(set) ?? set);
  const listed = sets.map((set) => set.elements().map(({ id }) => id));
  const named = [rsc, primary, first, then, ...listed.flat()].filter((id) => id !== undefined);
  const [before, after] = kind === "order" ? [first, then] : [primary, rsc];
  const actions = [
    options["first-action"],
    options["then-action"],
    ...sets.map((set) => set.get("action")),
  ];
  // Such an order makes nothing wait with its start.
  const isOfStops = actions.some((action) => action === "stop" || action === "demote");
  const pairs =
    before === undefined || after === undefined
      ? setLinks(kind, sets, listed)
      : [[before, after] as const];
  const links = isOfStops ? [] : pairs;
  return {
    id: element.id,
    kind,
    subject: rsc ?? first ?? pattern ?? listed.map((ids) => `(${ids.join(" ")})`).join(" "),
    object: primary ?? then ?? node ?? ticket ?? (rule === null ? "" : ruleToText(rule)),
    isNegative: options["score"]?.startsWith("-") === true,
    options: Object.entries(options).map((pair) => pair.join("=")),
    resources: [...new Set(named.flatMap(expand))],
    links: links.flatMap(([from, to]) => crossed(expand(from), expand(to))).slice(0, MOST_LINKS),
  };
}

function crossed(from: string[], to: string[]): [string, string][] {
  return from
    .slice(0, MOST_LINKS)
    .flatMap((a) => to.slice(0, MOST_LINKS).map((b): [string, string] => [a, b]));
}

/** Inside a set the later resource depends on the earlier. Between the sets of a colocation it is the reverse. */
function setLinks(kind: string, sets: Element[], listed: string[][]): [string, string][] {
  if (kind !== "order" && kind !== "colocation") return [];
  const isChain = sets.map((set) => parseBoolean(set.get("sequential")) !== false);
  const ends = (i: number, last: boolean): string[] =>
    isChain[i] ? [listed[i]!.at(last ? -1 : 0)!] : listed[i]!;
  return listed.flatMap((ids, i) => {
    const inside = isChain[i] ? ids.slice(1).map((id, at): [string, string] => [ids[at]!, id]) : [];
    if (i === 0) return inside;
    const [from, to] = kind === "order" ? [i - 1, i] : [i, i - 1];
    return [...inside, ...crossed(ends(from, true), ends(to, false))];
  });
}

export async function describeAgent(
  catalog: AgentCatalog,
  name: string,
): Promise<Result<AgentDescription>> {
  const [agents, isSecret] = await Promise.all([
    loadAgents(catalog, [name]),
    secretTest(catalog, [name]),
  ]);
  const agent = agents.get(name) ?? null;
  if (agent === null) return err(`The agent '${name}' is not installed on this node`);
  const names = agent.actions.map((action) => action.name);
  return ok({
    summary: agent.shortdesc ?? "",
    parameters: agent.parameters.map((each) => parameterOf(each, isSecret)),
    operations: [...new Set(names)].filter(
      (each) => !["meta-data", "metadata", "validate-all", "status"].includes(each),
    ),
    monitorInterval: agent.actions.find((each) => each.name === "monitor")?.interval ?? "60s",
    promotable: isPromotable(agent),
  });
}

export async function describeProperties(env: PcsEnvironment): Promise<ParameterDescription[]> {
  const all = await propertyMetadata(quietContext(env), OWN_OPTION_NAMES);
  return all
    .filter(({ name }) => !READ_ONLY.includes(name))
    .map((each) => parameterOf(each, () => false));
}

function parameterOf(parameter: AgentParameter, isSecret: SecretTest): ParameterDescription {
  const { name, type, required, advanced, deprecated } = parameter;
  return {
    name,
    summary: parameter.shortdesc ?? parameter.longdesc ?? "",
    values: parameter.values ?? (type === "boolean" ? ["true", "false"] : []),
    default: parameter.default ?? "",
    required,
    advanced,
    deprecated,
    // With a path for its value, a name like password_file does not count.
    secret: type !== "boolean" && isSecret(name, "/"),
  };
}
