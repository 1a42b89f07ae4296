/** What the local node brings, from corosync.conf. */
export interface QuorumOptions {
  /** False where votes cannot be counted: then every membership is quorate. */
  enabled: boolean;
  /**
   * Without a provider in the file, Corosync and older versions tell no votes. Such members are
   * counted with these votes, by node id.
   */
  assumedVotes?: Readonly<Record<number, number>>;
  votes: number;
  expectedVotes: number;
  /** The node list, and the sum of its votes. A file may give other `expectedVotes` beside it. */
  listed?: readonly number[];
  listedVotes?: number;
  twoNode: boolean;
  waitForAll: boolean;
  lastManStanding: boolean;
  lastManStandingWindowMs: number;
  /** null: off; else which side of an even split lives on. */
  autoTieBreaker: "lowest" | "highest" | number[] | null;
  allowDownscale: boolean;
  expectedVotesTracking: boolean;
  /** A new ring waits for the vote of the quorum device at most `syncTimeoutMs`. */
  device: { votes: number; syncTimeoutMs: number } | null;
}

export interface QuorumNode {
  nodeId: number;
  votes: number;
  expectedVotes: number;
  flags: number;
  state: "member" | "leaving" | "dead";
}

export interface QuorumStatus {
  quorate: boolean;
  members: number[];
  ring: { rep: number; seq: number };
  expectedVotes: number;
  highestExpected: number;
  totalVotes: number;
  neededVotes: number;
  flags: QuorumFlag[];
  /** All other nodes were declared to be off, and none has been heard since. */
  isAlone?: true;
  nodes: { nodeId: number; votes: number; device: string }[];
  /** The quorum device when it is registered. `connected`: it can reach its arbitrator. */
  device: { votes: number; casts: boolean; connected: boolean } | null;
}

/** As corosync-quorumtool spells them, in its order. */
export type QuorumFlag =
  | "2Node"
  | "Quorate"
  | "WaitForAll"
  | "LastManStanding"
  | "AutoTieBreaker"
  | "AllowDownscale"
  | "Qdevice";

export interface QuorumOutput {
  send(message: Uint8Array): void;
  /** Membership or quorum changed, at the same point of the order on all members. */
  changed(status: QuorumStatus): void;
  log(
    level: "error" | "warning" | "notice" | "info" | "debug",
    text: string,
    subsystem?: "QUORUM",
  ): void;
}
