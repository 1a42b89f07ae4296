import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { tieVotes, type VoteCount, votesNeeded, votesWithout } from "../../foundations/base/mod.ts";
import type { TieRule } from "../../ring/quorum/mod.ts";

/** The votes of a partition. */
export interface PartitionVotes extends VoteCount {
  needed: number;
  /** Only where the ring told it, or was told to expect another number. */
  expected?: number;
  /** With auto_tie_breaker: half of the expected votes. */
  tie?: number;
  /** Who wins it; the lowest node id by default. */
  tieRule?: TieRule;
  members: { name: string; votes: number; hasDeviceVote?: boolean }[];
  /** What nodes bring when they come; one each where it is not known. */
  listed?: ReadonlyMap<string, number>;
  /** `wait_for_all` withholds the quorum until all expected votes are there. */
  waitsForAll?: boolean;
}

/** What the ring tells of a partition without quorum. */
export interface MissingQuorum {
  votes: PartitionVotes;
  /** What it should expect, if it expects more votes than all nodes have. */
  fewer?: { expected: number; twoNode: boolean };
}

/** Where the ring cannot be asked: a vote for each node, and two nodes set up as pcs does it. */
export function usualVotes(working: WorkingSet): PartitionVotes {
  const nodes = working.nodes.filter((node) => !node.isRemote);
  const members = nodes.filter((node) => node.online).map(({ name }) => ({ name, votes: 1 }));
  const needed = votesNeeded(nodes.length, nodes.length === 2);
  const total = members.length;
  return { total, needed: working.haveQuorum ? Math.min(needed, total) : needed, members };
}

/** The votes once the ring expects another number. */
export function withExpected(
  { tie, ...votes }: PartitionVotes,
  expected: number,
  twoNode: boolean,
): PartitionVotes {
  const next = { ...votes, expected, needed: votesNeeded(expected, twoNode) };
  return tie === undefined ? next : { ...next, tie: tieVotes(expected) };
}

/** The votes once a node has come or gone. */
export function withMember(votes: PartitionVotes, name: string, present: boolean): PartitionVotes {
  const member = votes.members.find((each) => each.name === name);
  if (present === (member !== undefined)) return votes;
  if (member === undefined) {
    const own = votes.listed?.get(name) ?? 1;
    return {
      ...votes,
      total: votes.total + own,
      members: [
        ...votes.members,
        { name, votes: own, hasDeviceVote: votes.device?.casts === true },
      ],
    };
  }
  return votesWithout(votes, [member]);
}
