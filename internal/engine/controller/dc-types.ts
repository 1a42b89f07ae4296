import type { TimedCib } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { GraphAction } from "./graph.ts";
import type { NodeName } from "./node-state.ts";
import type { JobLimit } from "./slots.ts";
import type { OwedNotice } from "./unannounced.ts";

/** A change of the CIB as the controller asks for it; several are applied as one. */
export interface CibChange {
  operation: "create" | "modify" | "delete" | "replace";
  scope?: string;
  xpath?: string;
  input?: Element;
  allowCreate?: boolean;
}

export interface ClusterNode extends NodeName {
  nodeId: number;
  /** Nobody knows its name yet: `name` is its address, and not for the configuration. */
  nameless?: boolean;
}

/** An operation's result as it went into the history, at the same point of the order everywhere. */
export interface HistoryResult {
  node: string;
  resource: string;
  task: string;
  intervalMs: number;
  callId: number;
  status: number;
  rc: number;
  transitionKey: string;
}

/** Why the CIB became another. */
export type ChangeReason =
  | "client"
  | "attributes"
  | "history"
  | "state"
  /** Nodes or quorum were lost or gained: decided anew once it is in the CIB. */
  | "membership"
  /** A node was fenced. */
  | "fenced"
  | "join"
  | "bootstrap"
  | "image";

export type DcEvent =
  /**
   * This node is the DC from here on. `fresh`: no node of this partition was running before.
   * `joining`: all members will write their states; else the DC before was lost, and they have.
   */
  | {
      type: "elected";
      joining: boolean;
      members: ClusterNode[];
      ring: number[];
      fresh: boolean;
      /** How long this engine has run. */
      uptimeMs: number;
    }
  /** This node is no longer the DC. */
  | { type: "deposed" }
  /** The CIB is being agreed on with nodes that joined; all members will join again. */
  | { type: "integrating"; members: ClusterNode[] }
  /** An engine went away. `nodeDown`: its node with it. */
  | { type: "left"; node: ClusterNode; nodeDown: boolean; members: ClusterNode[] }
  /** Ring membership and quorum. `exclusive`: only one side of a split can have it. */
  | { type: "quorum"; quorate: boolean; exclusive: boolean; ring: number[] }
  /** A member wrote its own state and history. */
  | { type: "joined"; node: string }
  | { type: "cib-changed"; reason: ChangeReason; by: string }
  | { type: "scheduled"; run: number; graph: Element | null; error: string | null }
  | { type: "result"; result: HistoryResult }
  /** Some node was told to run this `migrate_to`. */
  | { type: "migration-ordered"; action: GraphAction }
  /** A node did (or could not do) something that leaves no history: cancel, delete. */
  | { type: "acknowledged"; node: string; transitionKey: string; ok: boolean }
  /** These operations still wait for their turn on their node: their time has not begun. */
  | { type: "queued"; transitionKeys: string[] }
  /** A tool took away what the CIB knew of these members; they and this node will join again. */
  | { type: "overwritten"; nodes: string[] }
  /** Our fencing request ended. */
  | { type: "fence-reply"; requestId: string; ok: boolean; reason: string }
  /** Somebody fenced a node, us or others. */
  | { type: "fenced"; target: string; action: string }
  /** A tool waits until there is nothing to do. */
  | { type: "wait-idle"; token: string }
  | { type: "timer"; id: string };

export type DcEffect =
  | { type: "change"; reason: ChangeReason; changes: CibChange[] }
  /** Answer with `scheduled` of the same run. */
  /** `quorumLost`: this engine has had quorum, and has none now. */
  | { type: "schedule"; run: number; quorumLost: boolean; unannounced: OwedNotice[] }
  /** For the executor of `node`; the key comes back with the result. */
  | { type: "execute"; node: string; action: GraphAction; transitionKey: string }
  | {
      type: "fence";
      requestId: string;
      target: string;
      action: string;
      timeoutMs: number;
      delayMs: number;
      /** priority-fencing-delay has one side of a split wait, this or the other. */
      byPriority: boolean;
    }
  /** The node may go now: everything on it is stopped. */
  | { type: "shutdown"; node: string }
  | { type: "set-attribute"; node: string; name: string; value: string; remote: boolean }
  /** Of a fenced remote node: its driver, which would do that, may be gone too. */
  | { type: "forget-attributes"; node: string; sparesPrivate: boolean }
  | {
      type: "clear-failures";
      node: string;
      resource: string;
      operation: string | null;
      intervalMs: number | null;
      remote: boolean;
      /** The cluster node that is connected to it, if it is a remote node. */
      router: string | null;
    }
  | { type: "idle"; tokens: string[] }
  | { type: "set-timer"; id: string; delayMs: number }
  | { type: "clear-timer"; id: string }
  | { type: "log"; level: "error" | "warning" | "notice" | "info" | "debug"; message: string };

export interface DcOptions {
  nodeName: string;
  /** Identity of this DC in transition keys: a fresh uuid for each start of the engine. */
  uuid: string;
  clusterName: string;
  /** Nodes of corosync.conf. */
  configured: ClusterNode[];
  dcVersion: string;
  haveWatchdog: boolean;
  /** An engine before this one ended without having stopped everything. */
  lastEngineLeftServices: boolean;
  jobLimit: JobLimit;
  /** The same without regard to the load. */
  fullJobLimit?: JobLimit;
}

/** What the DC reads with each step. */
export interface DcView extends TimedCib {
  /** This side has no quorum, and a watchdog resets each node whose services do not stop at once. */
  isEmptying?: boolean;
}
