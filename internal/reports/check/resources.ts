import { holdersOf, usualParameters } from "../../foundations/cib/mod.ts";
import type { Facts } from "./types.ts";

export interface ConfiguredResource {
  id: string;
  /** Such as `ocf:heartbeat:Filesystem` or `stonith:fence_sbd`. */
  agent: string;
  parameters: Record<string, string>;
}

/** The primitives of the CIB, each with what it takes from its template. */
export function configuredResources({ cib }: Pick<Facts, "cib">): ConfiguredResource[] {
  const primitives = cib?.first("configuration")?.first("resources")?.descendants("primitive");
  return (primitives ?? []).map((primitive) => {
    const [own] = holdersOf(primitive);
    const parts = ["class", "provider", "type"].flatMap((name) => own.get(name) ?? []);
    return { id: primitive.id, agent: parts.join(":"), parameters: usualParameters(primitive) };
  });
}

/** One sentence for each resource whose agent matches. */
export function resourcesUsing(facts: Pick<Facts, "cib">, agents: RegExp): string[] {
  return configuredResources(facts)
    .filter(({ agent }) => agents.test(agent))
    .map(({ id, agent }) => `Resource ${id} uses the agent ${agent}.`);
}
