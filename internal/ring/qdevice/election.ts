/** The arbitrator's vote for one cluster: at most one standing ring has it at any time. */
import type { TieBreaker } from "../../foundations/corosync-conf/mod.ts";
import { choosePartition, type Partition } from "./algorithms.ts";
import type { Algorithm, HeuristicsResult } from "./protocol.ts";
import type { RingId } from "./types.ts";

export interface Membership {
  ring: RingId;
  members: number[];
  configured: number[];
}

/** A connected node. */
export interface Voter {
  readonly nodeId: number;
  /** Null until it has sent both of its lists. */
  readonly membership: Membership | null;
  readonly heuristics: HeuristicsResult | undefined;
  readonly keepActive: boolean;
  /** It was given the vote, and has not confirmed since that it gave it up. */
  readonly mayCast: boolean;
  /** Sends the vote for its ring, unless it has that one already. */
  tell(vote: "ack" | "nack"): void;
  /** While true, it must show that it is alive and soon report a new ring, or is disconnected. */
  setLeftBehind(leftBehind: boolean): void;
}

type Reporting = Voter & { membership: Membership };

export class Election<V extends Voter = Voter> {
  readonly algorithm: Algorithm;
  readonly tieBreaker: TieBreaker;
  readonly voters = new Map<number, V>();
  readonly #chosen: (members: readonly number[]) => void;
  #active: readonly number[] = [];

  /** `chosen` hears when other nodes get the vote. */
  constructor(
    algorithm: Algorithm,
    tieBreaker: TieBreaker,
    chosen: (members: readonly number[]) => void,
  ) {
    this.algorithm = algorithm;
    this.tieBreaker = tieBreaker;
    this.#chosen = chosen;
  }

  /** To be called whenever a voter has changed, come or gone. */
  decide(): void {
    const voters = [...this.voters.values()].filter(isReporting);
    const { algorithm, tieBreaker } = this;
    if (algorithm === "test") {
      for (const voter of voters) voter.tell("ack");
      return;
    }
    const partitions = standingPartitions(voters);
    if (partitions === null) return;
    const keepActive = voters.every((voter) => voter.keepActive);
    const rules = { algorithm, tieBreaker, keepActive, active: this.#active };
    const winner = choosePartition(partitions, rules);
    const losers = partitions.filter((each) => each !== winner).flatMap((each) => each.connected);
    for (const loser of losers) loser.tell("nack");
    if (winner === null || losers.some((loser) => loser.mayCast)) return;
    if (winner.members.join() !== this.#active.join()) this.#chosen(winner.members);
    this.#active = winner.members;
    for (const voter of winner.connected) voter.tell("ack");
  }
}

function isReporting<V extends Voter>(voter: V): voter is V & Reporting {
  return voter.membership !== null;
}

/**
 * The rings that stand, or null while the report of a node could change the outcome. A node's report is
 * outdated when a newer ring includes that node, or when a member of its ring has moved on without it.
 */
function standingPartitions(voters: Reporting[]): (Partition & { connected: Voter[] })[] | null {
  const current: Reporting[] = [];
  let anyLeftBehind = false;
  for (const voter of voters) {
    const { ring, members } = voter.membership;
    const newer = voters.filter(({ membership }) => membership.ring.seq > ring.seq);
    const included = newer.some(({ membership }) => membership.members.includes(voter.nodeId));
    const leftBehind = !included && newer.some(({ nodeId }) => members.includes(nodeId));
    voter.setLeftBehind(leftBehind);
    anyLeftBehind ||= leftBehind;
    if (!included && !leftBehind) current.push(voter);
  }
  const rings = Map.groupBy(current, ({ membership: { ring } }) => `${ring.rep}.${ring.seq}`);
  if (anyLeftBehind || (rings.size > 1 && current.length < voters.length)) return null;
  return [...rings.values()].map((connected) => ({ ...connected[0]!.membership, connected }));
}
