import type { Silence } from "../../foundations/ports/mod.ts";
import type { RingId } from "../wire/mod.ts";
import type { NodeSet } from "./sets.ts";

/** Times in milliseconds, counts as Corosync counts them; corosync-conf derives the values. */
export interface TotemSettings {
  token: number;
  tokenRetransmit: number;
  hold: number;
  consensus: number;
  join: number;
  /** Joins wait for up to so long, so that those of a large ring do not come all at once. */
  sendJoin?: number;
  merge: number;
  failRecv: number;
  /** How long a member may hold up a synchronization on purpose, as for its quorum device. */
  syncWaitMs?: number;
  seqnoUnchanged: number;
  windowSize: number;
  maxMessages: number;
  missCount: number;
  tokenWarning: number;
  /** The configured nodes; nobody else is listened to. Absent: everybody is. */
  listed?: NodeSet;
  /** In a ring of muster nodes, notice a dead one early (see signs-of-life.ts). */
  quickDetection: boolean;
  /** Payload bytes of one packet: the network's frame less two multicast headers. */
  payloadLimit: number;
  /** The same where packets are lost: what travels as one datagram. */
  payloadLeast: number;
}

export interface Configuration {
  kind: "transitional" | "regular";
  ring: RingId;
  members: NodeSet;
  left: NodeSet;
  joined: NodeSet;
}

export type TotemState = "gather" | "commit" | "recovery" | "operational";

/**
 * Where the effects of a step go, in order. Calls rather than a list of values, because at a
 * hundred thousand messages a second the list would be the work.
 */
export interface TotemEffects {
  /**
   * `copies`, here and below: 0 or nothing for what is sent for the first time and will be asked for
   * if it is lost. Else it goes out so many times, and over each way that there is.
   */
  unicast(node: number, packet: Uint8Array, copies?: number): void;
  /** `members`: those of the present ring; `listed`: every configured node. Never to oneself. */
  broadcast(packet: Uint8Array, scope: "members" | "listed", copies?: number): void;
  /** Hands the packet back to {@link Totem.packet} later, after this step. */
  loopback(packet: Uint8Array): void;
  deliver(from: number, payload: Uint8Array): void;
  configure(change: Configuration): void;
  /** These go on without us, though no ring of ours says so yet. */
  parted?(nodes: NodeSet): void;
  /** A listed node gathers with nodes that are not listed here. */
  unlisted?(from: number, nodes: NodeSet): void;
  /** See silence.ts. */
  silent?(silence: Silence): void;
  /** For the next start, whose rings must not repeat the numbers of this one's. */
  storeRingSeq(seq: number): void;
  log(level: "error" | "warning" | "notice" | "info" | "debug", text: string): void;
}

/** What waits to be sent; asked when the token is here. */
export interface TotemSource {
  /** The next packet, with room for the multicast header; null when nothing waits. */
  nextPacket(limit: number): Uint8Array | null;
  /** The packet that {@link nextPacket} returned last may be delivered only where all hold it. */
  readonly lastIsSafe: boolean;
  /** The services wait for each other's messages. */
  readonly synchronizing?: boolean;
  /** Packets that wait. */
  backlog(limit: number): number;
}

export interface TotemStats {
  tokensReceived: number;
  mcastSent: number;
  mcastReceived: number;
  mcastRetransmitted: number;
  joinsSent: number;
  gatherEntered: number;
  commitEntered: number;
  recoveryEntered: number;
  operationalEntered: number;
  tokenLosses: Record<TotemState, number>;
  /** By packet type. */
  received: number[];
  tokensSent: number;
  commitTokensSent: number;
  mergeDetectsSent: number;
  holdCancelsSent: number;
  consensusTimeouts: number;
  /** Consensus timeouts since the last ring was formed. */
  continuousGather: number;
  /** Times that this node gave up on frames that it could not get. */
  failedToReceive: number;
  /** Members failed for their silence. */
  silenced: number;
  /** Packets that were not taken, by cause. */
  dropped: Record<string, number>;
}
