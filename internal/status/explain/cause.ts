import type { Node, Resource, WorkingSet } from "../../scheduler/mod.ts";
import type { Remedy } from "./remedies.ts";

/** Something that stands in a resource's way. */
export interface Cause {
  why: string;
  /** What might end it. None is shown before it was tried on a copy. */
  remedies?: Remedy[];
  /** Resources whose own trouble this comes from: on a node, or with null wherever they may run. */
  behind?: { resource: Resource; node: Node | null }[];
}

/** A resource and a node, in one decision of the scheduler. */
export interface Spot {
  working: WorkingSet;
  resource: Resource;
  node: Node;
}

export function whyOf(causes: readonly Cause[]): string {
  return [...new Set(causes.map(({ why }) => why))].join("; ");
}

export function nodeList(nodes: readonly Node[]): string {
  return [...new Set(nodes.map(({ name }) => name))].sort().join(", ");
}
