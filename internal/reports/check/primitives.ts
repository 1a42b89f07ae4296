/** The configured resources as the checks see them: one entry for all instances of a clone. */

import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { addScores } from "../../foundations/base/mod.ts";
import { isAddress as isAddressElement, isStorageType } from "../../foundations/cib/mod.ts";
import { agentName, isDisabled } from "../crm-output/mod.ts";
import { lineage } from "../forecast/mod.ts";
import { primariesOf } from "../status/mod.ts";

export interface Primitive {
  id: string;
  /** Such as `ocf:heartbeat:IPaddr2`. */
  agent: string;
  /** Of a clone, its first instance. */
  resource: Resource;
  /** Not disabled. */
  wanted: boolean;
  activeOn: Node[];
  /** The nodes that its constraints allow, whatever state these nodes are in. */
  possible: Node[];
}

/** `working` must have its constraints unpacked. The parts of bundles are left out. */
export function primitivesIn(working: WorkingSet): Primitive[] {
  const all = working.resources
    .filter(({ isBundle, orphan }) => !isBundle && !orphan)
    .flatMap(primitivesOf)
    .filter(({ orphan }) => !orphan);
  const known = new Map<Resource, Node[]>();
  return [...Map.groupBy(all, ({ xml }) => xml.id)].map(([id, instances]) => {
    const resource = instances[0]!;
    const isLocal = resource.fenceDevice || resource.isConnection;
    return {
      id,
      agent: agentName(resource),
      resource,
      wanted: !lineage(resource).some(isDisabled),
      activeOn: instances.flatMap(({ activeOn }) => activeOn),
      possible: possibleNodes(working, resource, known).filter(
        (node) => !isLocal || !node.isRemote,
      ),
    };
  });
}

/** A resource goes only where it may, and where all that it must be with may. */
function possibleNodes(
  working: WorkingSet,
  resource: Resource,
  known: Map<Resource, Node[]>,
): Node[] {
  const earlier = known.get(resource);
  if (earlier !== undefined) return earlier;
  let nodes = working.nodes.filter((node) => !node.isBundle && allows(working, resource, node));
  // Colocations can form a cycle.
  known.set(resource, nodes);
  for (const primary of primariesOf(resource)) {
    const theirs = possibleNodes(working, primary, known);
    nodes = nodes.filter((node) => theirs.includes(node));
  }
  known.set(resource, nodes);
  return nodes;
}

function allows({ config }: WorkingSet, resource: Resource, node: Node): boolean {
  const scores = lineage(resource)
    .flatMap(({ locations }) => locations)
    .filter(({ role }) => role !== Role.promoted)
    .flatMap(({ nodes }) => nodes.filter((each) => each.node === node).map(({ score }) => score));
  return scores.length === 0 ? config.symmetric : scores.reduce(addScores) >= 0;
}

/** Also those that it must run with through others. */
export function allPrimariesOf(resource: Resource): Resource[] {
  const needed = new Set(primariesOf(resource));
  // The set grows while it is walked.
  for (const each of needed) for (const primary of primariesOf(each)) needed.add(primary);
  return [...needed];
}

export function isAddress({ xml }: Resource): boolean {
  return isAddressElement(xml);
}

/** Whether it makes files or devices appear that other resources look for. */
export function isStorage({ type }: Resource): boolean {
  return isStorageType(type) || type === "symlink";
}
