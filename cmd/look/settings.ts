/** What the page's forms and its views of the configuration are made from. */

import {
  describeAgent,
  describeConfiguration,
  describeProperties,
} from "../../internal/administration/config-file/mod.ts";
import {
  agentTypes,
  type PcsEnvironment,
  standardProviders,
} from "../../internal/administration/pcs/mod.ts";
import { readCibText, required } from "../../internal/command-support/cluster/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { upgradeCib } from "../../internal/foundations/cib/mod.ts";
import { parseXml } from "../../internal/foundations/xml/mod.ts";
import {
  type AgentDescription,
  absent,
  type Configuration,
  type ParameterDescription,
  Problem,
} from "../../internal/reports/status/mod.ts";
import { confined } from "./confined.ts";

function environment(): PcsEnvironment {
  return confined(makeEnvironment(), new Map());
}

export async function settings(): Promise<Configuration> {
  const cib = parseXml(required(await readCibText()));
  if (!cib.ok) throw absent("hidden");
  const upgraded = upgradeCib(cib.value);
  return describeConfiguration(upgraded.ok ? upgraded.value : cib.value, environment().agents);
}

/** The full names of the installed agents, fence agents included. */
export async function agents(): Promise<string[]> {
  const catalog = environment().agents;
  // The standard `service` only repeats lsb and systemd.
  const places = (await standardProviders(catalog)).filter((place) => place !== "service");
  const named = async (place: string): Promise<string[]> =>
    (await agentTypes(catalog, place)).map((type) => `${place}:${type}`);
  return (await Promise.all(places.map(named))).flat();
}

export async function agent(name: string): Promise<AgentDescription> {
  const described = await describeAgent(environment().agents, name);
  if (described.ok) return described.value;
  throw new Problem(
    404,
    "request",
    described.error,
    "Install it on every node, or choose another.",
  );
}

export function properties(): Promise<ParameterDescription[]> {
  return describeProperties(environment());
}
