/**
 * What programs write into the configuration. It often says which node has the newest data, so only
 * its writer may change it. The CIB does not record writers; they are recognised by the names that
 * they use. booth is not listed, because it keeps its tickets and attributes in the status section.
 */
import { parseBoolean } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import { usualParameters } from "./inheritance.ts";
import { DRILL_CONSTRAINT } from "./job-bans.ts";
import { DRBD_CONSTRAINT, KNOWN_AGENTS, knownAgent, type WrittenNames } from "./known-agents.ts";
import { WATCHDOG_PROMISE } from "./watchdog-promise.ts";

/** The set of cluster properties in which `muster rolling` records its progress. */
export const ROLLING_SET = "muster-rolling";

/** One value of that record; empty if it has none. */
export function rollingValue(cib: Element, key: string): string {
  const config = cib.first("configuration")?.first("crm_config");
  const set = config?.child("cluster_property_set", ROLLING_SET);
  return set?.child("nvpair", `${ROLLING_SET}-${key}`)?.get("value") ?? "";
}

const WRITERS: readonly (WrittenNames & { by: string })[] = [
  { by: "muster drill", constraint: new RegExp(`^${DRILL_CONSTRAINT}$`) },
  { by: "muster rolling", property: new RegExp(`^${ROLLING_SET}-`) },
  { by: "the node's connection host", attribute: new RegExp(`^${WATCHDOG_PROMISE}$`) },
  // PAF (pgsqlms) is the common agent whose promotion scores are permanent.
  { by: "the resource's agent", attribute: /^master-/ },
  ...Object.entries(KNOWN_AGENTS).flatMap(([type, { writes }]) =>
    writes ? { by: `the agent ${type}`, ...writes } : [],
  ),
];

/** The program that writes a constraint, attribute or property of this name; null if none is known to. */
export function writerOf(kind: keyof WrittenNames, name: string): string | null {
  return WRITERS.find((writer) => writer[kind]?.test(name))?.by ?? null;
}

/** Whether an agent writes this utilization of a resource or node. */
export function isMeasured(holder: Element, name: string): boolean {
  if (!["cpu", "host_memory", "hv_memory"].includes(name)) return false;
  const isNode = holder.name === "node";
  const writers = isNode
    ? (holder.ancestor("configuration")?.descendants("primitive") ?? [])
    : [holder];
  return writers.some((each) => {
    const agent = knownAgent(each.get("type") ?? "").measures;
    if (agent?.ofNodes !== isNode) return false;
    return (
      parseBoolean(usualParameters(each)[`${agent.prefix}utilization_${name}`]) ?? agent.byDefault
    );
  });
}

/** Whether a program keeps outdated data from being promoted with the constraint of this id. */
export function guardsData(constraint: string): boolean {
  return DRBD_CONSTRAINT.test(constraint);
}

/** The constraints of `pcs resource move`, `ban` and `relocate`. */
export function isMoveOrBan({ name, id }: Element): boolean {
  return name === "rsc_location" && /^(cli-(prefer|ban|standby)-|pcs-relocate-)/.test(id);
}

/** The end of `update-client` after a change that its command is going to take back. Saved CIBs have it, so it never changes. */
export const TEMPORARY_CLIENT = "-temporary";

/** The program that has made the last change, as the tools print it: without that mark. */
export function lastClient(cib: Element): string | null {
  const client = cib.get("update-client");
  return client?.endsWith(TEMPORARY_CLIENT) ? client.slice(0, -TEMPORARY_CLIENT.length) : client;
}
