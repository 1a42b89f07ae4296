import type { Graph, GraphAction, Synapse } from "./graph.ts";

/**
 * Tells the probes that a synapse has to wait for although the graph does not say so: a node that
 * goes before its probes have ended leaves behind what they would have found running.
 */
export function lastProbes(graph: Graph): (synapse: Synapse) => Synapse[] {
  const probes = graph.synapses.filter(({ actions }) => actions.some(isProbe));
  const byNode = Map.groupBy(probes, ({ actions }) => actions[0]!.node);
  const awaitedBy = (action: GraphAction): Synapse[] => {
    if (action.operation === "do_shutdown") return byNode.get(action.node) ?? [];
    if (action.operation !== "stop" || action.resource?.type !== "remote") return [];
    // A probe with inputs may itself be waiting for this connection to be made anew.
    return (byNode.get(action.resource.id) ?? []).filter(({ inputs }) => inputs.length === 0);
  };
  return ({ actions }) => actions.flatMap(awaitedBy);
}

function isProbe({ kind, operation, intervalMs }: GraphAction): boolean {
  return kind === "rsc_op" && operation === "monitor" && intervalMs === 0;
}
