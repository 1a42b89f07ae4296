/** What goes into and comes out of the fencer. Deadlines are timers. */

import type { TimeZone } from "../../foundations/base/mod.ts";
import type { Silence, SpawnResult } from "../../foundations/ports/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { WatchdogProof } from "../sbd/mod.ts";
import type { FenceMessage } from "./messages.ts";

export type FenceAction = "off" | "reboot" | "on";

/** A device as configured in the CIB. */
export interface FenceDevice {
  id: string;
  /** fence_xvm, fence_ipmilan, … */
  agent: string;
  parameters: Record<string, string>;
  /** cib: configured, and neither disabled nor banned on this node. api: registered by a start. */
  source: "cib" | "api";
  /** provides=unfencing: turning a node on needs this device, whatever its agent says. */
  unfences?: true;
  /** muster-power-check=false: it is not asked whether a silent member has power. */
  skipsPowerCheck?: true;
}

/** One level of the fencing topology. */
export interface FenceLevel {
  /** A node's name, a pattern over names, or an attribute with the value it must have. */
  target:
    | { kind: "name"; name: string }
    | { kind: "pattern"; pattern: string }
    | { kind: "attribute"; name: string; value: string };
  index: number;
  devices: string[];
}

export interface FenceRequest extends Fencing {
  /** Chosen by the caller; comes back in `reply`. */
  requestId: string;
  /** A success for the same target and action this recent counts; 0 turns it off. */
  toleranceMs: number;
}

/** Where this side stands in a split in which both may fence. */
export interface Split {
  /** How many head starts the other side gets. */
  turns: number;
  /** How much later than the other side this one may be asking. */
  lateMs: number;
}

/** What is to be done to whom, as whoever leads the operation must know it. */
export interface Fencing {
  target: string;
  action: FenceAction;
  timeoutMs: number;
  /** Base delay asked for (priority-fencing-delay); -1 turns every delay off. */
  delayMs: number;
  /** Who asks: `pacemaker-controld.NNN`, `stonith_admin.NNN`. */
  client: string;
}

/** Result of a request as stonith_admin and the controller see it. */
export interface FenceResult {
  requestId: string;
  target: string;
  action: FenceAction;
  /** 0 is success. An exit code of crm_exit_t, e.g. 105 no device, 124 timeout. */
  exitStatus: number;
  /** An OpStatus number: 0 done, 2 timeout, 4 error, 10 no fence device. */
  status: number;
  reason: string;
  /** The node that did it. */
  delegate: string | null;
}

export type FenceState = "query" | "exec" | "done" | "duplicate" | "failed";

/** An entry of the fencing history, the same on all nodes. */
export interface FenceRecord {
  /** Operation uuid. */
  id: string;
  target: string;
  action: FenceAction;
  /** Node where the request was made. */
  origin: string;
  client: string;
  delegate: string | null;
  state: FenceState;
  /** Wall clock of its end, 0 while it is pending. */
  completedMs: number;
  exitStatus: number;
  status: number;
  reason: string;
}

export type { FenceMessage };

export type FencerEvent =
  /** The CIB changed in resources, constraints, crm_config, fencing-topology or node attributes. */
  | { type: "cib"; cib: Element }
  /** Cluster nodes that are members of the engine's group now, by name, self included. */
  | { type: "members"; names: string[] }
  | { type: "message"; from: string; message: FenceMessage }
  /** The ring has not heard from this member for a while. */
  | { type: "silent"; target: string; silence: Silence }
  /** With `split`, the target may be fencing this node right now. */
  | { type: "fence"; request: FenceRequest; split?: Split | null }
  /** An administrator swears that the node is down (stonith_admin -C). Answered by `reply`. */
  | { type: "confirm"; requestId: string; target: string; client: string }
  /** Clear the history of one target or of all (stonith_admin --cleanup), on every node. */
  | { type: "history-cleanup"; target: string | null }
  /** From the executor's effect `device`; answered by `device-done` with the same run. */
  | {
      type: "device";
      run: string;
      device: string;
      agent: string;
      operation: "register" | "remove" | "monitor";
      parameters: Record<string, string>;
      timeoutMs: number;
    }
  /** The executor has given up a run; if it is a device's, `device-done` follows soon. */
  | { type: "cancel"; run: string }
  /** `stonith_admin --list`: what a device says it can fence; answered by `list-done`. */
  | { type: "list"; requestId: string; device: string }
  | { type: "run-done"; run: string; outcome: SpawnResult }
  | { type: "timer"; id: string };

export type FencerEffect =
  /** Run a fence agent with its options on standard input (`host/agent-runner`). */
  | { type: "run"; run: string; device: string; agent: string; stdin: string; timeoutMs: number }
  | { type: "kill"; run: string }
  /** To one node's fencer, or to all (self included) when `to` is null. */
  | { type: "send"; to: string | null; message: FenceMessage }
  /** To whoever asked on this node. */
  | { type: "reply"; result: FenceResult }
  | { type: "list-done"; requestId: string; exitStatus: number; targets: string[]; reason: string }
  | { type: "device-done"; run: string; outcome: SpawnResult }
  /**
   * On every node, in the same order: an operation ended. The controller updates the target's
   * node_state, and knows from `byUs` that it was this node's request. `tookMs` is 0 when unknown.
   * `sawBegin`: this fencer was a member when the operation began.
   */
  | { type: "notify"; record: FenceRecord; byUs: boolean; tookMs: number; sawBegin: boolean }
  /** The member of that silence has no power. */
  | { type: "known-dead"; silence: Silence }
  /** Nobody feeds this node's watchdog any more: a peer counts on it to reset us. */
  | { type: "self-fence" }
  /** The same of another node: if this one drives it, it has to let go. */
  | { type: "cut-off"; target: string; operation: string }
  /** Peers would count on a watchdog that this node does not have: it must not run resources. */
  | { type: "unfit"; reason: string }
  | { type: "set-timer"; id: string; delayMs: number }
  | { type: "clear-timer"; id: string }
  | { type: "log"; level: "error" | "warning" | "notice" | "info" | "debug"; message: string };

export interface FencerOptions {
  timeZone: TimeZone;
  nodeName: string;
  /** A node's id in the ring; remote nodes have none. */
  nodeIdOf: (name: string) => number | undefined;
  /** Unsigned 32 bits, for pcmk_delay_max. */
  random: () => number;
  /** A fresh operation id. */
  uuid: () => string;
  /** What the agent's meta-data says; null while unknown. `anew`: have it read again. */
  agentInfo: (agent: string, anew?: boolean) => FenceAgentInfo | null;
  /** When this node's watchdog device resets it unless it is fed; null without one. */
  watchdogTimeoutMs: number | null;
  /** The ring's `consensus`, where it is known. */
  consensusMs?: () => number | undefined;
  /** The quorum device's sync_timeout; 0 without one. */
  deviceSyncMs?: () => number;
  watchdogProofOf?: (nodeId: number) => WatchdogProof | null;
  /** Null if the wait for that node's watchdog is simply `fullMs` from now. */
  awaitReset?: (nodeId: number, fullMs: number) => ResetWait | null;
  /** The same for a remote node. */
  awaitRemoteReset?: (node: string, operation: string, fullMs: number) => ResetWait | null;
  /** As with `two_node`. */
  bothSidesMayFence?: () => boolean;
  /** That node has disarmed its watchdog, and its services may still run. */
  leftDisarmed?: (name: string) => boolean;
  /** That node is a member, and this one runs no SBD watcher with disks. Members are set up alike. */
  lacksSbdWatcher?: (name: string) => boolean;
  /** The timeout that the device was asked for, where it may have taken another. */
  watchdogAskedMs?: number | undefined;
}

export interface FenceAgentInfo {
  parameters: string[];
  actions: string[];
  /** `on` with automatic="1": nodes must be unfenced at start. */
  automaticUnfence: boolean;
  /** `on` with on_target="1": unfencing runs on the target itself. */
  onTarget: boolean;
}

/** The state of a wait for a watchdog whose end follows from what the ring has seen. `void`: waiting proves nothing any more. */
export type ResetWait = () => "running" | "over" | "void";
