import { connectionMovedBy, type Graph, type GraphAction, type Synapse } from "./graph.ts";

/**
 * The order in which a busy node is given its work, lowest first. Demotions and all that they wait for
 * go ahead: until they are done a database may be promoted twice. The rest keeps the graph's order.
 * But first a connection ends a move that is begun: its former driver may not reach the node any more.
 */
export function ranking(
  graph: Graph,
  synapseOf: ReadonlyMap<number, Synapse>,
): (synapse: Synapse) => number {
  const urgent = new Set(
    graph.synapses.filter(({ actions }) => actions.some(({ operation }) => operation === "demote")),
  );
  // The set grows while it is walked.
  for (const { inputs } of urgent) {
    for (const input of inputs.flatMap((id) => synapseOf.get(id) ?? [])) urgent.add(input);
  }
  const ahead = (synapse: Synapse): number =>
    synapse.actions.some(continuesMove) ? 2 : Number(urgent.has(synapse));
  // Not the number of synapses: some may have been withheld.
  const span = graph.synapses.reduce(
    (most, { id }) => Math.max(most, id + 1),
    graph.synapses.length,
  );
  return (synapse) => synapse.id - ahead(synapse) * span;
}

function continuesMove(action: GraphAction): boolean {
  if (connectionMovedBy(action) === undefined) return false;
  return action.operation === "migrate_from" || "CRM_meta_container" in action.parameters;
}
