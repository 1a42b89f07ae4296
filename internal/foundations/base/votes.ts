/** The arithmetic of quorum, for the ring and for the forecasts. */

/** More than half; with two_node in force, one. */
export function votesNeeded(expected: number, oneSuffices = false): number {
  return oneSuffices ? 1 : Math.floor(expected / 2) + 1;
}

/** Whether only one side of a split can have quorum. With `two_node`, both can. */
export function isQuorumExclusive(votes: { neededVotes: number; expectedVotes: number }): boolean {
  return 2 * votes.neededVotes > votes.expectedVotes;
}

/** Corosync's bounds of expected votes: not below the votes present, and no quorum is lost by it. */
export function mayExpectVotes(
  expected: number,
  { total, quorate }: { total: number; quorate: boolean },
  oneSuffices: boolean,
): boolean {
  return expected >= total && (!quorate || votesNeeded(expected, oneSuffices) <= total);
}

/** The total of votes at which auto_tie_breaker decides. Corosync rounds down. */
export function tieVotes(expected: number): number {
  return Math.floor(expected / 2);
}

/** The votes of a partition, as one of its members counts them. */
export interface VoteCount {
  total: number;
  /** The quorum device, while its daemon is registered on that member. */
  device?: { votes: number; casts: boolean };
  members: readonly { votes: number; hasDeviceVote?: boolean }[];
}

/** The count when these members have gone. Each node counts for itself, so the device must vote on all that stay. */
export function votesWithout<T extends VoteCount>(count: T, gone: T["members"]): T {
  const { total, device } = count;
  const members = count.members.filter((member) => !gone.includes(member));
  const left = gone.reduce(
    (sum, { votes }) => sum - votes,
    total - (device?.casts ? device.votes : 0),
  );
  if (device === undefined) return { ...count, members, total: left };
  const casts = members.length > 0 && members.every(({ hasDeviceVote }) => hasDeviceVote);
  return {
    ...count,
    members,
    total: left + (casts ? device.votes : 0),
    device: { ...device, casts },
  };
}
