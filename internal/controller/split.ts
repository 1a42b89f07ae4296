import { propertiesOf, type TimedCib } from "../cib/mod.ts";
import type { Element } from "../xml/mod.ts";
import type { ClusterNode } from "./dc-types.ts";
import { findNodeState } from "./node-state.ts";
import { isZero } from "./presence.ts";

/** The ring as one side of a split sees it. */
export interface Side {
  members: number[];
  expectedVotes: number;
  totalVotes: number;
  neededVotes: number;
}

/**
 * Whether `target` may be on another side that fences ours right now, and is to go first: the larger
 * side, or of equal ones that with the lowest node id. Who was DC, or runs more, would not do: the
 * sides can differ on that, and then both would go first.
 */
export function goesFirst(
  target: string,
  ours: Side,
  configured: ClusterNode[],
  view: TimedCib,
): boolean {
  const mayHaveQuorum = ours.expectedVotes - ours.totalVotes >= ours.neededVotes;
  const policy = propertiesOf(view).get("no-quorum-policy");
  if (!mayHaveQuorum && policy !== "ignore") return false;
  const theirs = configured.filter(
    ({ nodeId, uuid }) => !ours.members.includes(nodeId) && !isDown(findNodeState(view.cib, uuid)),
  );
  if (!theirs.some(({ name }) => name === target)) return false;
  if (theirs.length !== ours.members.length) return theirs.length > ours.members.length;
  return Math.min(...theirs.map(({ nodeId }) => nodeId)) < Math.min(...ours.members);
}

function isDown(state: Element | null): boolean {
  return state?.get("expected") === "down" && isZero(state.get("in_ccm"));
}
