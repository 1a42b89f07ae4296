/** What is true of a service, in a sentence. */
import { shell } from "../../foundations/base/mod.ts";
import {
  type Facts,
  nodesOf,
  nounOf,
  partsOf,
  type ResourceState,
  type ServiceState,
  stoppedBy,
} from "../../reports/status/mod.ts";

/** A sentence for each maintenance that concerns these resources or nodes, with the command that ends it. */
export function maintenanceOf(
  facts: Facts,
  parts: ResourceState[],
  nodes: string[] = parts.flatMap(({ instances }) => instances.map(({ node }) => node)),
): string[] {
  const until = (what: string, words: string): string =>
    `${what} is in maintenance until 'muster unmaintenance ${words}'.`;
  const sentences = [
    ...(facts.maintenance ? [until("The cluster", "--all")] : []),
    ...facts.nodes.flatMap(({ name, maintenance }) =>
      maintenance && nodes.includes(name) ? until(name, name) : [],
    ),
    ...parts.flatMap(({ id, parents, endMaintenance }) => {
      const holder = [...parents, id].find((each) => endMaintenance?.slice(2).includes(each));
      const whole = facts.services.find(({ resources }) => resources.includes(id));
      const isWhole = whole && partsOf(facts, whole.resources).every((each) => each.endMaintenance);
      const name = isWhole ? whole.name : holder;
      return name === undefined ? [] : until(name, name);
    }),
  ];
  if (sentences.length > 0) return [...new Set(sentences)];
  return parts
    .filter(({ leftAlone }) => leftAlone)
    .map(
      ({ id, endUnmanagedDefault = ["resource", "manage", id] }) =>
        `${id} is unmanaged until '${shell`pcs ${endUnmanagedDefault}`}'.`,
    );
}

export function sentenceOf(facts: Facts, service: ServiceState): string {
  const { name, state, nodes, needs } = service;
  const parts = partsOf(facts, service.resources);
  const maintenance = maintenanceOf(facts, parts);
  const unwatched = parts.filter(({ leftAlone }) => leftAlone).map(({ id }) => id);
  if (unwatched.length > 0) {
    const seen = nodes.length > 0 ? placeOf(service) : "stopped";
    const which = unwatched.length < parts.length ? `its part ${unwatched.join(", ")} ` : "";
    return `${name} was last seen ${seen}, and ${which}is not monitored or recovered. ${maintenance.join(" ")}`;
  }
  const active = nodesOf(parts);
  if (active.length > 0 && parts.every((part) => stoppedBy(facts, part) !== undefined))
    return `${name} is disabled, but has NOT stopped on ${active.join(", ")}. See 'muster status'.`;
  if (state === "stopped")
    return needs.length === 0
      ? `${name} is stopped, and stays so until 'muster start ${name}'.`
      : `${name} is stopped, because it needs ${needs.join(", ")}.`;
  if (state === "running") {
    const resting = parts.filter((part) => stoppedBy(facts, part) !== undefined);
    const lacking = resting.length > 0 ? `, without ${resting.map(({ id }) => id).join(", ")}` : "";
    return [`${name} runs ${placeOf(service)}${lacking}.`, ...maintenance].join(" ");
  }
  if (parts.some(({ commitsWait }) => commitsWait))
    return `${name} runs ${placeOf(service)}, but takes NO WRITES until a standby replicates.`;
  if (parts.some(({ diskFull }) => diskFull))
    return `${name} runs ${placeOf(service)}, but its DISK IS FULL.`;
  if (parts.some(({ reach }) => reach?.state === "lost"))
    return `${name} runs ${placeOf(service)}, but the other nodes CANNOT REACH it. 'muster status ${name}' says more.`;
  const broken = parts.filter(({ serving }) => !serving);
  const failed = broken.find(({ failCounts }) => Object.keys(failCounts).length > 0);
  if (failed !== undefined)
    return `${name} is DOWN after failures. Repair the cause, and run 'pcs ${nounOf(failed)} cleanup ${failed.id}'.`;
  const missing = broken.find(({ instances, promotable }) => promotable || instances.length === 0);
  return missing === undefined
    ? `${name} is DOWN. 'muster status ${name}' says why.`
    : `${name} is DOWN. 'pcs resource explain ${missing.id}' says why.`;
}

function placeOf({ kind, nodes, promoted, addresses }: ServiceState): string {
  const role = promoted.length > 0 ? `, promoted on ${promoted.join(", ")}` : "";
  const placed = addresses
    .filter((each) => kind === "cloned" && each.nodes.length === 1)
    .map((each) => `${each.ip ?? each.id} on ${each.nodes}`);
  return `on ${nodes.join(", ")}${role}${placed.length > 0 ? `, with ${placed.join(" and ")}` : ""}`;
}
