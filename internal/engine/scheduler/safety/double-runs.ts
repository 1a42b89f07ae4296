/** What a run of the scheduler found active on several nodes at once. */
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";

export interface DoubleRun {
  resource: Resource;
  nodes: string[];
}

/** Only what is known: a failed probe or a lost node counts as active without being seen so. */
export function doubleRuns({ resources, strays }: WorkingSet): DoubleRun[] {
  const withStrays = [...strays].flatMap(([resource, nodes]) =>
    seenOn(resource, [...new Set([...resource.activeOn, ...nodes])]),
  );
  return [...resources.flatMap(doubleRunsIn), ...withStrays];
}

function doubleRunsIn(resource: Resource): DoubleRun[] {
  if (!resource.isPrimitive) return resource.children.flatMap(doubleRunsIn);
  // What was deleted may have been a clone.
  if (!resource.foundTwice || resource.failed || resource.orphan) return [];
  return seenOn(resource, resource.activeOn);
}

function seenOn(resource: Resource, nodes: Node[]): DoubleRun[] {
  const seen = nodes.filter(({ online, unclean }) => online && !unclean);
  return seen.length > 1 ? [{ resource, nodes: seen.map(({ name }) => name).sort() }] : [];
}
