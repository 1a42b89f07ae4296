/**
 * What the tools ask of the engine on their own node, and what it answers.
 *
 * Carried as HTTP over the Unix socket /run/muster/engine.sock: `POST /v1/COMMAND` with a JSON body
 * as calls.ts describes it; the answer is always {@link LocalAnswer} as JSON (HTTP status 200 also
 * for refusals: the exit code is inside). `POST /v1/watch` answers with NDJSON, one {@link WatchLine}
 * a line, until the client goes away. XML travels as text inside JSON strings.
 *
 * Who is asking is taken from the socket's peer credentials; only root and hacluster may name another.
 * Types only, so that a tool loads none of the checks.
 */
import type { Call, CallName } from "./calls.ts";

/** The answers that say more than "done". */
interface Replies {
  removeNode: Pick<CibReply, "withoutQuorum">;
  cib: CibReply;
  info: ClusterInfo;
  attributeQuery: AttributeQueryReply;
  controllerStatus: ControllerStatus;
  fence: FenceReply;
  fenceHistory: FenceHistoryReply;
  fenceDevices: { devices: string[] };
  fenceDeviceAction: FenceDeviceReply;
}

export type LocalCommand = Exclude<CallName, "watch">;
export type LocalRequest<K extends LocalCommand> = Call<K>;
export type LocalReply<K extends LocalCommand> = (Replies &
  Record<Exclude<LocalCommand, keyof Replies>, Done>)[K];
export type CibCall = Call<"cib">;
export type AttributeUpdateCall = Call<"attributeUpdate">;
export type WatchCall = Call<"watch">;

/** Envelope of every answer. */
export type LocalAnswer<K extends LocalCommand = LocalCommand> =
  | { ok: true; value: LocalReply<K> }
  | { ok: false; error: LocalFailure };

export interface LocalFailure {
  /** Exit code of the tools (crm_exit_t). */
  code: number;
  /** One line for the user, without the tool's name. */
  message: string;
  /** Legacy negative errno, where the tools print one (-62 Timer expired …). */
  legacy: number;
}

export type Done = Record<string, never>;

// --- CIB ------------------------------------------------------------------------------------

export interface CibReply {
  /** XML text of the result; null when the operation has none. */
  output: string | null;
  /** Whether the CIB became another (queries: false). */
  changed: boolean;
  /** Version after the operation, `admin_epoch.epoch.num_updates`. */
  version: string;
  /** The configuration was changed on a node without quorum, so the change may be discarded later. */
  withoutQuorum?: true;
}

// --- Cluster --------------------------------------------------------------------------------

export interface ClusterInfo {
  nodeId: number;
  nodeName: string;
  /** Key of the node in the CIB: the node id as text. */
  uuid: string;
  clusterName: string;
  /** Pid of the engine. */
  pid: number;
  /** Name of the DC; null while there is none. */
  dc: string | null;
  dcVersion: string | null;
  quorate: boolean;
  /** starting: the CIB is not yet agreed with the peers; stopping: an orderly stop is under way. */
  state: "starting" | "running" | "stopping" | "disconnected";
  /** Ring members and those known to the cluster, by ascending id. */
  peers: {
    nodeId: number;
    uuid: string;
    name: string;
    /** In the ring's membership now. */
    member: boolean;
    /** Its engine is in the group now. */
    engine: boolean;
    /** Seconds since 1970 when it was last seen to join or leave. */
    since: number;
  }[];
  /** Remote nodes as the CIB knows them. */
  remotes: { name: string; state: string }[];
  /** Version of the CIB held, `admin_epoch.epoch.num_updates`. */
  cibVersion: string;
  /** Seconds since 1970 when the engine started. */
  startedAt: number;
  /** Those that it has led since then. Older engines do not say. */
  transitions?: { count: number; totalMs: number };
  /** How far the DC's clock is ahead of this node's, if they differ by a second or more. */
  dcAheadMs?: number;
  /** Why this node cannot write its CIB to disk, while that lasts. */
  unsaved?: string;
  unsavedElsewhere?: { node: string; reason: string }[];
  /** The recipients that the built-in alert cannot reach. */
  undelivered?: { recipient: string; reason: string }[];
  /** The ACLs hide from the caller something that the scheduler reads. */
  partialView?: true;
  /** The ACLs hide a part of the configuration from the caller. */
  hiddenConfiguration?: true;
}

export interface ControllerStatus {
  node: string;
  /** S_IDLE, S_TRANSITION_ENGINE, S_POLICY_ENGINE, S_INTEGRATION, S_NOT_DC, S_PENDING, S_STARTING … */
  state: string;
  isDc: boolean;
  /** The load of the node's machine; absent from an engine of 0.6.0 or earlier. */
  loadPerCore?: number | undefined;
}

// --- Attributes -----------------------------------------------------------------------------

export interface AttributeQueryReply {
  name: string;
  values: { node: string; value: string | null }[];
}

// --- Fencing --------------------------------------------------------------------------------

export interface FenceReply {
  /** Node that carried it out; null when none did. */
  delegate: string | null;
  action: string;
}

/** One entry of the fencing history; times in ms since 1970. */
export interface FenceHistoryEntry {
  id: string;
  target: string;
  action: string;
  state: "pending" | "success" | "failed";
  client: string;
  origin: string;
  delegate: string | null;
  completedMs: number | null;
  exitReason: string | null;
  /** Pacemaker's tools show a fencing that was called off as failed. */
  cancelled?: boolean;
}

export interface FenceHistoryReply {
  entries: FenceHistoryEntry[];
}

export interface FenceDeviceReply {
  code: number;
  output: string;
  exitReason: string | null;
}

// --- Watching -------------------------------------------------------------------------------

export type WatchLine =
  /** First line when the CIB was asked for, and again whenever it was replaced whole. */
  | { type: "cib"; xml: string }
  /** A version 2 patchset over what was sent before. */
  | { type: "patch"; xml: string }
  | { type: "fencing"; entries: FenceHistoryEntry[] }
  | { type: "cluster"; info: ClusterInfo }
  /** On a remote node: no cluster node is connected. First lines follow when one is. */
  | { type: "lost" }
  /** Nothing happened for a while: the connection lives. */
  | { type: "alive" };
