/** Which partition of a cluster gets the arbitrator's vote. */
import type { TieBreaker } from "../../foundations/corosync-conf/mod.ts";
import type { Algorithm, HeuristicsResult } from "./protocol.ts";

/** The nodes that have reported one ring. */
export interface Partition {
  members: readonly number[];
  configured: readonly number[];
  /** The members that are connected to the arbitrator. */
  connected: readonly { nodeId: number; heuristics: HeuristicsResult | undefined }[];
}

export interface Rules {
  algorithm: Exclude<Algorithm, "test">;
  tieBreaker: TieBreaker;
  /** ffsplit: in a tie, the partition that had the vote keeps it. */
  keepActive: boolean;
  /** The members of the partition that was chosen last. */
  active: readonly number[];
}

export function choosePartition<P extends Partition>(partitions: P[], rules: Rules): P | null {
  const ffsplit = rules.algorithm === "ffsplit";
  const ranked = partitions
    .filter(({ members, configured }) => !ffsplit || 2 * members.length >= configured.length)
    .map((partition) => ({ partition, rank: rank(partition, partitions, rules) }));
  return ranked.sort((a, b) => compare(b.rank, a.rank))[0]?.partition ?? null;
}

/** The criteria in their order: the first that differs decides, and higher is better. */
function rank(partition: Partition, all: Partition[], rules: Rules): number[] {
  const { members, configured, connected } = partition;
  const count = (result: HeuristicsResult): number =>
    connected.filter(({ heuristics }) => heuristics === result).length;
  const strength = [connected.length + count("pass") - count("fail"), connected.length];
  const wasActive = connected.some(({ nodeId }) => rules.active.includes(nodeId));
  const tie = (among: readonly number[]): number[] => [
    Number(members.includes(tieBreakerNode(rules.tieBreaker, among))),
    -Math.min(...members),
  ];
  if (rules.algorithm === "ffsplit") {
    const isMajority = 2 * members.length > configured.length;
    const keeps = rules.keepActive && wasActive;
    return [Number(isMajority), ...strength, Number(keeps), ...tie(configured)];
  }
  // Last man standing: nodes that return never take the vote from those that went on without them.
  const everyone = all.flatMap((each) => each.connected.map(({ nodeId }) => nodeId));
  return [Number(wasActive), ...strength, ...tie(everyone)];
}

function tieBreakerNode(rule: TieBreaker, among: readonly number[]): number {
  if (typeof rule === "number") return rule;
  return rule === "lowest" ? Math.min(...among) : Math.max(...among);
}

function compare(a: number[], b: number[]): number {
  return a.map((value, at) => value - b[at]!).find((difference) => difference !== 0) ?? 0;
}
