/** The names that completion offers: from the running cluster, and from the installed agents. */
import { builtinAgents } from "../../agents/mod.ts";
import type { NameKind } from "../../internal/administration/pcs/mod.ts";
import { agentCatalog } from "../../internal/command-support/pcs/mod.ts";
import { type Element, parseXml } from "../../internal/foundations/xml/mod.ts";
import { listAgents, listProviders } from "../../internal/host/agents/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { nodeNamedBy } from "../../internal/operations/incident/mod.ts";

/** Somebody is waiting at the keyboard. */
const TIMEOUT_MS = 1_000;
const RESOURCE_TAGS = ["primitive", "group", "clone", "master", "bundle"];

/** Empty where the cluster does not answer. `begun` is what has been typed of the name. */
export async function namesOf(kind: NameKind, begun: string): Promise<string[]> {
  if (kind === "fence-agent") return listAgents("stonith", null, builtinAgents);
  if (kind === "agent") return agents(begun);
  const elements = await configuration();
  if (kind === "node") return elements.flatMap(nodeNamedBy);
  const isDevice = (element: Element): boolean => element.get("class") === "stonith";
  return elements
    .filter((each) => RESOURCE_TAGS.includes(each.name) && isDevice(each) === (kind === "device"))
    .map(({ id }) => id);
}

/** A machine has hundreds of units, so they are offered only behind their standard. */
async function agents(begun: string): Promise<string[]> {
  const standard = /^(systemd|service|lsb):/.exec(begun)?.[1];
  if (standard !== undefined)
    return (await agentCatalog.types(standard)).map((type) => `${standard}:${type}`);
  const ocf = listProviders(builtinAgents).flatMap((provider) =>
    listAgents("ocf", provider, builtinAgents).map((type) => `ocf:${provider}:${type}`),
  );
  return [...ocf, "systemd:"];
}

async function configuration(): Promise<Element[]> {
  const query = { operation: "query", scope: "configuration" } as const;
  const answer = await callEngine("cib", query, { timeoutMs: TIMEOUT_MS });
  const parsed = parseXml((answer.ok && answer.value.output) || "");
  return parsed.ok ? [...parsed.value.walk()] : [];
}
