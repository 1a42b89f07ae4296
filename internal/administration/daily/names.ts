/** Finds what the user has named, or says why the command cannot act on it. */
import { nearest } from "../../foundations/base/mod.ts";
import { type Service, serviceNamed } from "../../foundations/cib/mod.ts";
import {
  type Facts,
  type NodeState,
  nounOf,
  partsOf,
  serviceState,
} from "../../reports/status/mod.ts";
import type { Snapshot } from "../work/mod.ts";
import { NotStarted } from "./order.ts";
import { sentenceOf } from "./sentences.ts";

export function isNode({ nodes }: Facts, name: string): boolean {
  return nodes.some((node) => node.name === name);
}

/** It keeps the name that was typed, so that the sentences and the JSON have that too. */
export function requireService(
  { cib, facts }: Pick<Snapshot, "cib" | "facts">,
  name: string,
): Service {
  const service = serviceNamed(cib, name);
  if (service !== null && partsOf(facts, service.resources).length > 0) return { ...service, name };
  if (isNode(facts, name))
    throw new NotStarted(
      `${name} is a node, not a service; see 'muster standby', 'muster rolling' and 'pcs cluster --help'`,
    );
  const near = nearest(
    name,
    facts.resources.flatMap(({ id, parents }) => [id, ...parents]),
  );
  const advice = near === null ? "'muster status' lists them" : `did you mean '${near}'?`;
  throw new NotStarted(`there is no service '${name}'; ${advice}`);
}

/** The order would have no effect now, and a surprising one when the maintenance ends. */
export function requireManaged(now: Snapshot, name: string): Service {
  const service = requireService(now, name);
  if (partsOf(now.facts, service.resources).some(({ leftAlone }) => leftAlone))
    refuse(now, service);
  return service;
}

export function requireActive(now: Snapshot, name: string): Service {
  const service = requireManaged(now, name);
  const { nodes, state } = serviceState(now.facts, service);
  if (nodes.length === 0 || state === "stopped") refuse(now, service);
  return service;
}

function refuse({ facts }: Snapshot, service: Service): never {
  throw new NotStarted(`not started: ${sentenceOf(facts, serviceState(facts, service))}`);
}

export function requireNode(facts: Facts, name: string): NodeState {
  const found = facts.nodes.find((node) => node.name === name);
  if (found !== undefined) return found;
  const names = facts.nodes.map((node) => node.name);
  throw new NotStarted(`there is no node '${name}'; choose one of ${names.join(", ")}`);
}

/** pcs has other commands for fence devices. */
export function nounFor(facts: Facts, { resources }: Service): string {
  return nounOf(partsOf(facts, resources)[0]!);
}
