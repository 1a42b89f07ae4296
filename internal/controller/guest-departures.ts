import { connectionMovedBy, type Graph, isOfConnection, type Synapse } from "./graph.ts";

/**
 * What the migration of a guest's machine has to wait for although the graph does not say so: all that
 * holds up its connection, whose former driver may not reach the guest afterwards. Never a loop.
 */
export function guestDepartures(
  graph: Graph,
  synapseOf: ReadonlyMap<number, Synapse>,
): Map<Synapse, Synapse[]> {
  const added = new Map<Synapse, Synapse[]>();
  const inputsOf = (synapse: Synapse): Synapse[] => [
    ...synapse.inputs.flatMap((id) => synapseOf.get(id) ?? []),
    ...(added.get(synapse) ?? []),
  ];
  const follows = (later: Synapse, earlier: Synapse): boolean => {
    const before = new Set([later]);
    // The loop also visits what it adds.
    for (const synapse of before) for (const input of inputsOf(synapse)) before.add(input);
    return before.has(earlier);
  };
  const departures = graph.synapses.filter(({ actions }) => actions[0]?.operation === "migrate_to");
  const moves = Map.groupBy(departures, ({ actions }) => connectionMovedBy(actions[0]!));
  moves.delete(undefined);
  for (const steps of moves.values()) {
    const connection = steps.find(({ actions }) => isOfConnection(actions[0]!));
    const machine = steps.find((step) => step !== connection);
    if (connection === undefined || machine === undefined) continue;
    const awaited = inputsOf(connection).filter((input) => !follows(input, machine));
    added.set(machine, awaited);
  }
  return added;
}
