/** What is true of a service, as data and in a sentence. */
import { shell } from "../../internal/base/mod.ts";
import { type Facts, nounOf, type ResourceState, serves } from "../../internal/status/mod.ts";

export interface ServiceState {
  name: string;
  /** `stopped` is on purpose, and `down` is not. */
  state: "running" | "stopped" | "down";
  /** Where a part of it is active. */
  nodes: string[];
  promoted: string[];
  /** The stopped services without which a part of it cannot run. */
  needs: string[];
  /** False in maintenance. */
  managed: boolean;
}

/** The resource of that name, or those in the group, clone or bundle. */
export function partsOf({ resources }: Facts, name: string): ResourceState[] {
  return resources.filter(({ id, parents }) => id === name || parents.includes(name));
}

/** The resources that are in no other. */
export function serviceNames({ resources }: Facts): string[] {
  return [...new Set(resources.map(({ id, parents }) => parents[0] ?? id))];
}

/** The disabled resource that keeps this one stopped: itself, its parent, or one that it cannot run without. */
function stoppedBy(facts: Facts, part: ResourceState): string | undefined {
  const chain = new Set([part]);
  for (const { disabled, disabledBy, id, waitsFor = [] } of chain) {
    if (disabled) return disabledBy ?? id;
    for (const each of facts.resources) if (waitsFor.includes(each.id)) chain.add(each);
  }
  return undefined;
}

export function stateOf(facts: Facts, name: string): ServiceState {
  const parts = partsOf(facts, name);
  const instances = parts.flatMap((part) => part.instances);
  const nodesOf = (some: typeof instances): string[] =>
    [...new Set(some.map(({ node }) => node))].sort();
  const wanted = parts.filter((part) => stoppedBy(facts, part) === undefined);
  const needs = parts.flatMap((part) => (part.disabled ? [] : (stoppedBy(facts, part) ?? [])));
  // A bundle serves while one of its replicas does.
  const isUp = ({ serving, ofReplica, agent, keptUnpromoted, instances }: ResourceState): boolean =>
    serving ||
    (keptUnpromoted === true && instances.length > 0) ||
    (ofReplica && parts.some((twin) => twin.agent === agent && twin.serving));
  const isResting = wanted.length === 0 && instances.length === 0;
  const judged = wanted.length > 0 ? wanted : parts;
  return {
    name,
    state: isResting ? "stopped" : judged.every(isUp) ? "running" : "down",
    nodes: nodesOf(instances),
    promoted: nodesOf(instances.filter((each) => serves(each) && each.state === "promoted")),
    needs: [...new Set(needs)],
    managed: parts.every(({ managed }) => managed),
  };
}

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
      return holder === undefined ? [] : until(holder, holder);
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
  const { name, state, nodes, promoted, needs } = service;
  const parts = partsOf(facts, name);
  const role = promoted.length > 0 ? `, promoted on ${promoted.join(", ")}` : "";
  const maintenance = maintenanceOf(facts, parts);
  if (parts.some(({ leftAlone }) => leftAlone)) {
    const seen = nodes.length > 0 ? `on ${nodes.join(", ")}${role}` : "stopped";
    return `${name} was last seen ${seen}, and is not monitored or recovered. ${maintenance.join(" ")}`;
  }
  if (state === "stopped")
    return parts.some(({ disabled }) => disabled)
      ? `${name} is stopped, and stays so until 'muster start ${name}'.`
      : `${name} is stopped, because it needs ${needs.join(", ")}.`;
  if (parts.every(({ disabled }) => disabled))
    return `${name} is disabled, but has NOT stopped on ${nodes.join(", ")}. See 'muster status'.`;
  if (state === "running") {
    const resting = parts.filter((part) => stoppedBy(facts, part) !== undefined);
    const lacking = resting.length > 0 ? `, without ${resting.map(({ id }) => id).join(", ")}` : "";
    return `${name} runs on ${nodes.join(", ")}${role}${lacking}.${maintenance.map((each) => ` ${each}`).join("")}`;
  }
  const failed = parts.find(
    ({ serving, failCounts }) => !serving && Object.keys(failCounts).length > 0,
  );
  return failed === undefined
    ? `${name} is DOWN. 'pcs resource explain ${name}' says why.`
    : `${name} is DOWN after failures. Repair the cause, and run 'pcs ${nounOf(failed)} cleanup ${name}'.`;
}
