/** What tools ask of the ring and what it answers. Rights and checks are in ring/requests.ts. */
import type { CmapType, Transport } from "../../foundations/corosync-conf/mod.ts";
import type { RingContact, Silence } from "../../foundations/ports/mod.ts";
import type { Poll, RingView } from "../../ring/qdevice/mod.ts";
import type { QuorumStatus } from "../../ring/quorum/mod.ts";
import type { GroupMember } from "../../ring/totem/mod.ts";

type None = Record<never, never>;

/** By `op`. */
interface RingCalls {
  status: [request: None, answer: StatusAnswer];
  quorum: [None, QuorumAnswer];
  "quorum-watch": [None, QuorumStatus];
  counters: [None, Record<"totem" | "progress" | "transport", unknown>];
  groups: [None, readonly GroupMember[]];
  blackbox: [None, string];
  cmap: [{ map?: MapName | undefined }, CmapEntry[]];
  "cmap-set": [CmapEntry, null];
  "cmap-delete": [{ key: string }, null];
  "cmap-clear": [{ what?: string | undefined }, null];
  "go-on-alone": [None, null];
  "expected-votes": [{ votes: number }, null];
  votes: [{ nodeId: number; votes: number }, null];
  "cancel-wait-for-all": [None, null];
  /** Answered again after each change, for as long as the connection stands. */
  "device-register": [None, RingView];
  "device-poll": [Poll, null];
  "device-unregister": [None, null];
  /** Notices; null from a ring of 0.1.0. */
  reload: [None, string[] | null];
  "reopen-logs": [None, null];
  kill: [{ nodeId: number; reason?: string | undefined }, null];
  contact: [{ leaving: number[] }, RingContact];
  /** False if that silence is over. */
  "known-dead": [Silence, boolean];
  shutdown: [{ force?: boolean | undefined }, null];
}

export type RingOp = keyof RingCalls;
export type RingRequest<Op extends RingOp> = RingCalls[Op][0];
export type RingReply<Op extends RingOp> = RingCalls[Op][1];

export type MapName = "icmap" | "stats";

export interface CmapEntry {
  key: string;
  type: CmapType;
  value: string | number;
}

export interface QuorumAnswer extends QuorumStatus {
  nodeId: number;
  provider: string | null;
  names: Record<string, { name: string; address: string; addresses: string[] }>;
}

export interface StatusAnswer {
  nodeId: number;
  transport: Transport;
  /** `joinedMs`: when the node last joined this node's ring, by the wall clock. */
  nodes: { nodeId: number; name: string | null; joinedMs?: number | undefined }[];
  /** The longest time from a node's failure to the next ring. Older rings do not tell it. */
  detectionMs?: number;
  links: LinkStatus[];
}

export interface LinkStatus {
  link: number;
  protocol: "udp" | "sctp";
  address: string;
  nodes: LinkNodeStatus[];
}

export interface LinkNodeStatus {
  nodeId: number;
  address: string;
  enabled: boolean;
  connected: boolean;
  mtu: number;
  latencyMs: number | null;
  downCount: number;
}
