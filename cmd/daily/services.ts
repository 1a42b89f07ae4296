/** What is true of a service, as data and in a sentence. */
import { type Facts, type ResourceState, serves } from "../../internal/status/mod.ts";

export interface ServiceState {
  name: string;
  /** `stopped` is on purpose, and `down` is not. */
  state: "running" | "stopped" | "down";
  /** Where a part of it is active. */
  nodes: string[];
  promoted: string[];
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

export function stateOf(facts: Facts, name: string): ServiceState {
  const parts = partsOf(facts, name);
  const instances = parts.flatMap((part) => part.instances);
  const nodesOf = (some: typeof instances): string[] =>
    [...new Set(some.map(({ node }) => node))].sort();
  const wanted = parts.filter(({ disabled }) => !disabled);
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
    managed: parts.every(({ managed }) => managed),
  };
}

export function sentenceOf(
  facts: Facts,
  { name, state, nodes, promoted, managed }: ServiceState,
): string {
  const disabled = partsOf(facts, name).filter((part) => part.disabled);
  const isStopping = disabled.length > 0 && disabled.length === partsOf(facts, name).length;
  const role = promoted.length > 0 ? `, promoted on ${promoted.join(", ")}` : "";
  const lacking = disabled.length > 0 ? `, without ${disabled.map(({ id }) => id).join(", ")}` : "";
  const what =
    state === "stopped"
      ? `${name} is stopped, and stays so until 'muster start ${name}'.`
      : isStopping
        ? `${name} is disabled, but has NOT stopped on ${nodes.join(", ")}. See 'muster status'.`
        : state === "running"
          ? `${name} runs on ${nodes.join(", ")}${role}${lacking}.`
          : `${name} is DOWN. 'pcs resource explain ${name}' says why.`;
  return managed ? what : `${what} The cluster leaves it alone.`;
}
