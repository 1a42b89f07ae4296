/** What a local program sees of the ring: one process group, its members, its ordered messages. */

export interface RingMember {
  nodeId: number;
  pid: number;
}

/** A node of corosync.conf. */
export interface ListedNode {
  nodeId: number;
  name: string;
  /** The file gives it no name: `name` is its address. */
  nameless?: boolean;
}

export interface RingQuorum {
  quorate: boolean;
  /** Node ids of the current membership, ascending. */
  members: number[];
  ringId: { rep: number; seq: bigint };
  expectedVotes: number;
  totalVotes: number;
  neededVotes: number;
  /** All other nodes were declared to be off, and none has been heard since. */
  isAlone?: true;
}

/** A member from which this node's ring has not heard for a while, but which it still waits for. */
export interface Silence {
  nodeId: number;
  /** Its last packet, by the ring's own clock. It tells one silence from the next. */
  heardAt: number;
  /** How long it has lasted. */
  forMs: number;
}

/** What the token has shown, as ages. See totem/contact.ts. */
export interface RingContact {
  /** The sequence number of the installed ring. */
  ringSeq: number;
  /** Null unless that ring has quorum. */
  confirmedMs: number | null;
  mergedMs: number;
  /** By node id. */
  partedMs: Record<number, number>;
  /** The members that the question named. */
  leaving: number[];
  /** Whether the others would have quorum without those. */
  keepsQuorum: boolean;
}

export type RingEvent =
  /**
   * First event after connecting, and again when corosync.conf was read anew. `nodes` is its node
   * list.
   */
  | {
      type: "hello";
      nodeId: number;
      clusterName: string;
      nodes: ListedNode[];
      /** Totem's `consensus`. The ring of muster 0.1.0 does not tell it. */
      consensusMs?: number;
      /** Totem's `token`. A ring before muster 0.5.0 tells neither this nor a {@link RingContact}. */
      tokenMs?: number;
      /** The sync_timeout of the quorum device, if there is one. */
      deviceSyncMs?: number;
    }
  /** The group changed; delivered at the same point of the message order on all members. */
  | {
      type: "membership";
      members: RingMember[];
      joined: RingMember[];
      left: (RingMember & { reason: "leave" | "nodedown" | "procdown" })[];
    }
  /** One message, in the agreed order, the sender's own included. */
  | { type: "message"; from: RingMember; payload: Uint8Array }
  | { type: "quorum"; quorum: RingQuorum }
  /** For the engine alone, and outside the agreed order. A ring of muster 0.2.0 does not tell it. */
  | { type: "silent"; silence: Silence }
  /** The ring process went away. The holder reconnects. */
  | { type: "closed"; reason: string };

export interface RingPort {
  /**
   * Sends to the whole group in agreed order; at most 1 MiB. False: the queue is full, try later.
   * `safe`: delivered anywhere only once every node of the ring holds it, so that whoever acts on
   * it knows that it cannot be lost with this node. Real Corosync nodes in the ring ignore that.
   */
  multicast(payload: Uint8Array, options?: { safe: boolean }): boolean;
  close(): void;
}
