/** What the agents' metadata adds to a file. */

import type { Element } from "../../../foundations/xml/mod.ts";
import type { AgentCatalog } from "../../pcs/mod.ts";
import {
  type AgentMetadata,
  defaultOperations,
  loadAgent,
  parseAgentName,
  providesUnfencing,
  Reporter,
  spreadIntervals,
} from "../../pcs/mod.ts";
import { entriesOf, isMapping, type Mapping } from "../format/data.ts";
import { agentOf, resourcesIn } from "../mapping/resources.ts";

/** By an agent's full name; null if the agent is not installed here. */
export type Agents = ReadonlyMap<string, AgentMetadata | null>;

function entriesWithAgent(file: Mapping): { id: string; entry: Mapping }[] {
  const templates = entriesOf(file["templates"]).map(([id, entry]) => ({
    id,
    entry: entry as Mapping,
  }));
  return [...templates, ...resourcesIn(file["resources"])].filter(({ entry }) => "agent" in entry);
}

/** The names of the agents that a CIB and a file use. */
export function agentNames(cib: Element, file: Mapping = {}): string[] {
  const resources = cib.first("configuration")?.first("resources")?.walk() ?? [];
  const names = [...resources].flatMap((element) => agentOf(element) ?? []);
  return [
    ...new Set([...names, ...entriesWithAgent(file).map(({ entry }) => String(entry["agent"]))]),
  ];
}

export async function loadAgents(catalog: AgentCatalog, names: string[]): Promise<Agents> {
  const load = async (text: string): Promise<[string, AgentMetadata | null]> => {
    const name = parseAgentName(text);
    const loaded = name && (await loadAgent(catalog, name));
    return [text, loaded?.ok === true ? loaded.value : null];
  };
  return new Map(await Promise.all(names.map(load)));
}

/** Gives each new resource of the file, and with `prune` every one, what `pcs resource create` would give it. */
export function addAgentDefaults(
  file: Mapping,
  cib: Element,
  agents: Agents,
  prune: boolean,
): void {
  for (const { entry } of prune ? resourcesIn(file["resources"]) : [])
    if ("template" in entry) entry["operations"] ??= [];
  const existing = cib.first("configuration")?.first("resources")?.walk() ?? [];
  const byId = new Map([...existing].map((element) => [element.id, element]));
  for (const { id, entry } of entriesWithAgent(file)) {
    const agent = agents.get(String(entry["agent"])) ?? null;
    const current = byId.get(id) ?? byId.get(String(entry["renamed-from"] ?? id));
    const isNew = current === undefined || agentOf(current) !== entry["agent"];
    // What an agent advises is unknown on a node that lacks it.
    if (isNew || (prune && agent !== null)) entry["operations"] ??= advisedOperations(agent);
    const meta = entry["meta"] ?? {};
    // Also for a device that exists, or --prune would take it away.
    if (agent !== null && providesUnfencing(agent) && isMapping(meta))
      entry["meta"] = { provides: "unfencing", ...meta };
  }
}

function advisedOperations(agent: AgentMetadata | null): Mapping[] {
  if (agent === null) return [{ name: "monitor" }];
  return spreadIntervals(defaultOperations(agent, false), new Reporter(() => {})).map(
    (operation) => {
      const { OCF_CHECK_LEVEL, ...rest } = Object.fromEntries(operation);
      return OCF_CHECK_LEVEL === undefined ? rest : { ...rest, parameters: { OCF_CHECK_LEVEL } };
    },
  );
}

export { secretTest } from "../../../foundations/secrets/mod.ts";
