import { votesNeeded } from "../../foundations/base/mod.ts";

export interface Voters {
  nodes: number;
  /** Of the quorum device; 0 without one. */
  deviceVotes: number;
  hasTieBreaker: boolean;
}

/** Which failures a cluster keeps its quorum through, if each node has one vote. */
export function survivalNote({ nodes, deviceVotes, hasTieBreaker }: Voters): string {
  const isBarePair = nodes === 2 && deviceVotes === 0 && !hasTieBreaker;
  const spare = nodes - votesNeeded(nodes + deviceVotes, isBarePair);
  const losses = (count: number): string =>
    count < 1 ? "no node" : count === 1 ? "any one node" : `any ${count} nodes`;
  const first = `Afterwards the cluster has ${nodes === 1 ? "one node" : `${nodes} nodes`}, and survives the loss of ${losses(spare + deviceVotes)}.`;
  if (deviceVotes > 0)
    return `${first} While the arbitrator is away, it ${spare < 0 ? "stops" : spare === 0 ? "needs all nodes" : `survives the loss of ${losses(spare)}`}.`;
  if (nodes % 2 === 1 || isBarePair) return first;
  return `${first} In a split into equal halves, ${hasTieBreaker ? "the tie breaker's half goes on" : "all services stop; an arbitrator prevents that"}.`;
}
