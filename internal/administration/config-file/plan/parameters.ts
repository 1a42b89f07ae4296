/** Checks new and changed resources against their agents' metadata, with the checks of pcs. */
import { isTrue, Limits } from "../../../foundations/base/mod.ts";
import {
  holdersOf,
  parseIntervalMs,
  sameElement,
  usualNvpairs,
  usualParameters,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { AgentCatalog } from "../../pcs/mod.ts";
import {
  type AgentMetadata,
  checkDeprecated,
  checkFenceAction,
  checkKnown,
  checkRequired,
  checkUnique,
  fullName,
  hardness,
  isPromotable,
  isStonithAgent,
  uniqueGroups,
  validatesItself,
} from "../../pcs/mod.ts";
import type { Place } from "../mapping/place.ts";
import { agentOf } from "../mapping/resources.ts";
import type { Agents } from "./agents.ts";
import { objectTo, passOn, suggestion } from "./checks.ts";
import type { Drafted } from "./draft.ts";

export interface CheckOptions {
  /** Errors that pcs's `--force` overrides become warnings. */
  force: boolean;
  /** Every changed resource is shown to its agent's `validate-all`, whose complaints are errors. */
  agentValidation: boolean;
}

interface Subject {
  element: Element;
  place: Place;
  agent: AgentMetadata;
  parameters: Map<string, string>;
  /** Those that are new or have a new value. */
  changed: Map<string, string>;
  isNew: boolean;
}

export async function checkResources(
  before: Element,
  draft: Drafted,
  agents: Agents,
  catalog: AgentCatalog,
  options: CheckOptions,
): Promise<void> {
  const { force } = options;
  const old = new Map(before.descendants("primitive").map((each) => [each.id, each]));
  const section = draft.cib.ensure("configuration").ensure("resources");
  const subjects: Subject[] = [];
  for (const [element, place] of draft.origins) {
    const was = old.get(element.id);
    if (element.name !== "primitive" || (was !== undefined && sameElement(was, element))) continue;
    const name = agentOf(holdersOf(element)[0]);
    const agent = agents.get(name ?? "") ?? null;
    const isNew = was === undefined || agentOf(holdersOf(was)[0]) !== name;
    if (agent === null) {
      if (isNew && name !== undefined)
        objectTo(place.below("agent"), await notInstalled(name, catalog), force);
      continue;
    }
    const parameters = new Map(Object.entries(usualParameters(element)));
    const earlier = new Map(isNew ? [] : Object.entries(usualParameters(was)));
    const changed = new Map([...parameters].filter(([key, value]) => earlier.get(key) !== value));
    const subject = { element, place, agent, parameters, changed, isNew };
    const touched = [...changed.keys(), ...earlier.keys().filter((key) => !parameters.has(key))];
    if (isNew || touched.length > 0) {
      passOn(place, checkRequired(agent, parameters, hardness(force), isNew ? [] : touched));
      checkNames(subject, earlier, force);
      subjects.push(subject);
    }
    if (isNew) checkUse(subject, force);
  }
  checkUniqueValues(subjects, section, force);
  if (!draft.remarks.some(({ severity }) => severity === "error"))
    await askAgents(subjects, catalog, options);
}

async function notInstalled(name: string, catalog: AgentCatalog): Promise<string> {
  const place = name.slice(0, name.lastIndexOf(":"));
  const names = (await catalog.types(place)).map((type) => `${place}:${type}`);
  return `the agent '${name}' is not installed on this node${suggestion(name, names)}`;
}

function checkNames(
  { agent, changed, place }: Subject,
  earlier: ReadonlyMap<string, string>,
  force: boolean,
): void {
  const known = agent.parameters.map(({ name }) => name);
  for (const [name, value] of changed) {
    const at = place.below("parameters").below(name);
    const one = new Map([[name, value]]);
    const hint = suggestion(name, known);
    if (earlier.has(name)) continue;
    if (hint !== "") objectTo(at, `${fullName(agent.name)} has no such parameter${hint}`, force);
    else if (isStonithAgent(agent.name) && name === "action")
      passOn(at, checkFenceAction(one, hardness(force)));
    else passOn(at, [...checkKnown(agent, one, hardness(force)), ...checkDeprecated(agent, one)]);
  }
}

/** The timeout of an operation that has none, unless the operation defaults give one. */
const DEFAULT_TIMEOUT_MS = 20_000;

/** The operations of a new resource, and the clone that it is in. */
function checkUse({ element, agent, place }: Subject, force: boolean): void {
  const at = place.below("operations");
  const operations = holdersOf(element)[0]
    .elements("operations")
    .flatMap((each) => each.elements());
  const actions = agent.actions.map(({ name }) => name);
  for (const name of new Set(operations.map((each) => each.get("name") ?? ""))) {
    // Some agents, such as rabbitmq-cluster, handle notifications without saying so in their metadata.
    if (actions.includes(name) || ["start", "stop", "monitor", "notify"].includes(name)) continue;
    objectTo(at, `the agent has no operation '${name}'${suggestion(name, actions)}`, force);
  }
  const defaults = element.ancestor("configuration")?.first("op_defaults");
  const hasDefault = defaults != null && usualNvpairs(defaults, "meta_attributes").has("timeout");
  for (const { name, timeout } of hasDefault || isStonithAgent(agent.name) ? [] : agent.actions) {
    const isLonger = (parseIntervalMs(timeout ?? "0") ?? 0) > DEFAULT_TIMEOUT_MS;
    const isListed = operations.some((each) => each.get("name") === name);
    if (isLonger && !isListed && ["start", "stop", "promote", "demote"].includes(name))
      at.warning(
        `the operation '${name}' is not listed, so it times out after the default of 20s; the agent advises ${timeout}`,
      );
  }
  const clone = element.parent?.name === "clone" ? element.parent : null;
  const promotable = clone && usualNvpairs(clone, "meta_attributes").get("promotable");
  if (isTrue(promotable) && !isPromotable(agent))
    objectTo(place, `'${clone?.id}' is promotable, but this agent cannot promote`, force);
}

/** pcs's check reads all resources, so it is asked only where a quick look finds a value twice. */
function checkUniqueValues(subjects: readonly Subject[], section: Element, force: boolean): void {
  const counts = new Map<string, number>();
  const keyOf = (element: Element, name: string, value: string): string =>
    `${agentOf(element)} ${name}=${value}`;
  for (const element of subjects.length === 0 ? [] : section.descendants("primitive")) {
    for (const [name, value] of usualNvpairs(element, "instance_attributes")) {
      const key = keyOf(element, name, value);
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  }
  let found = 0;
  for (const { element, agent, parameters, changed, place } of subjects) {
    const isShared = (name: string): boolean =>
      !parameters.has(name) || (counts.get(keyOf(element, name, parameters.get(name)!)) ?? 0) > 1;
    const groups = [...uniqueGroups(agent).values()];
    if (!groups.some((names) => names.some((name) => changed.has(name)) && names.every(isShared)))
      continue;
    if (found++ >= Limits.configFileMessages) return;
    passOn(
      place.below("parameters"),
      checkUnique(agent, parameters, section, hardness(force), element.id),
    );
  }
}

/** Each agent is a process, so by default only a small change is shown to them. */
async function askAgents(
  subjects: readonly Subject[],
  catalog: AgentCatalog,
  { force, agentValidation }: CheckOptions,
): Promise<void> {
  const asked = subjects.filter(
    ({ agent }) => ["ocf", "stonith"].includes(agent.name.standard) && validatesItself(agent),
  );
  if (!agentValidation && asked.length > Limits.configFileValidations) return;
  const ask = async ({ agent, parameters, place }: Subject): Promise<void> => {
    const { code, output } = await catalog.validate(fullName(agent.name), parameters);
    if (code === 0) return;
    const text = `the agent's own check fails on this node: ${output.trim() || `exit code ${code}`}`;
    objectTo(place, text, force || !agentValidation);
  };
  await Promise.all(asked.map(ask));
}
