import type { Graph, Synapse } from "./graph.ts";

/**
 * The order in which a busy node is given its work, lowest first. Demotions and all that they wait for
 * go ahead: until they are done a database may be promoted twice. The rest keeps the graph's order.
 */
export function ranking(
  graph: Graph,
  synapseOf: ReadonlyMap<number, Synapse>,
): (synapse: Synapse) => number {
  const urgent = new Set(
    graph.synapses.filter(({ actions }) => actions.some(({ operation }) => operation === "demote")),
  );
  // The loop also visits what it adds.
  for (const { inputs } of urgent) {
    for (const input of inputs.flatMap((id) => synapseOf.get(id) ?? [])) urgent.add(input);
  }
  return (synapse) => synapse.id - (urgent.has(synapse) ? graph.synapses.length : 0);
}
