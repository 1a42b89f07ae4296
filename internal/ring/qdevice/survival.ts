import { type VoteCount, votesWithout } from "../../foundations/base/mod.ts";

export const SURVIVES = {
  both: "The cluster would survive the loss of any one node, with or without the arbitrator.",
  either:
    "The cluster would survive the loss of any one node or of the arbitrator, but not of both.",
  node: "The cluster would survive the loss of any one node, but not that of the arbitrator.",
  arbitrator:
    "The cluster does not need the arbitrator now, but may not survive the loss of a node.",
  neither: "The cluster would survive neither the loss of a node nor that of the arbitrator.",
} as const;

/** Which further losses a partition with quorum and a quorum device would survive, as a sentence. */
export function survivableLosses(
  count: VoteCount & { needed: number },
): (typeof SURVIVES)[keyof typeof SURVIVES] {
  const { needed, members } = count;
  const ofNodes = members.reduce((sum, { votes }) => sum + votes, 0);
  const survivesNode = (from: VoteCount): boolean =>
    members.every((lost) => votesWithout(from, [lost]).total >= needed);
  const [node, arbitrator] = [survivesNode(count), ofNodes >= needed];
  if (survivesNode({ total: ofNodes, members })) return SURVIVES.both;
  if (node && arbitrator) return SURVIVES.either;
  if (node) return SURVIVES.node;
  if (arbitrator) return SURVIVES.arbitrator;
  return SURVIVES.neither;
}
