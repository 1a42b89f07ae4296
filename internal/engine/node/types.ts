import type { Instant, TimeZone } from "../../foundations/base/mod.ts";
import type { ClusterEvent } from "../../foundations/events/mod.ts";
import type { LogLevel, RingContact, RingEvent, Silence } from "../../foundations/ports/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { AgentId, RunOutcome, ServiceNews, ServiceStep } from "../executor/mod.ts";
import type { FenceAgentInfo } from "../fencer/mod.ts";
import type { Report, Vacancy, Watch } from "../health/mod.ts";
import type { ClusterReport, DiskStatus, WatchdogProof } from "../sbd/mod.ts";
import type { Look } from "../scheduler/mod.ts";
import type { Baseline } from "./group/baseline.ts";
import type { Lineage } from "./group/lineage.ts";
import type { RemoteProtocol } from "./remote/session.ts";
import type { LocalAnswer, LocalCommand, WatchLine } from "./tools/local.ts";
import type { Found, Search } from "./tools/search.ts";
import type { WatchdogOptions } from "./watchdog/feeder.ts";

/** Who is on the other end of a local connection. */
export interface Peer {
  user: string;
  /** The groups that the user is in; absent for root and hacluster. */
  groups?: string[];
  pid: number;
  /** The remote node that it is on; absent: this node. */
  remote?: string;
}

/** A copy of the CIB that has lost against another one, and had changes which that one lacks. */
export interface DiscardedCib {
  checkpoint: string;
  cib: Element;
}

/** What one write puts on disk. */
export interface StoredCib {
  cib: Element;
  baseline: Baseline | null;
  lineage: Lineage;
  discarded: DiscardedCib | null;
}

export type NodeEvent =
  | { type: "start" }
  | { type: "ring"; event: RingEvent }
  /** A tool's request; `body` is untrusted. Answered by effect `answer` with the same id. */
  | { type: "request"; id: number; command: LocalCommand; body: unknown; peer: Peer }
  /** The tool went away; nobody waits for the answer. */
  | { type: "request-gone"; id: number }
  | { type: "watch"; id: number; what: unknown; peer: Peer }
  | { type: "watch-gone"; id: number }
  | { type: "timer"; id: string }
  | { type: "scheduled"; run: number; graph: Element | null; error: string | null }
  /** Null if the scheduler has failed. */
  | { type: "look-planned"; round: number; look: Look | null }
  | { type: "found"; found: Found }
  /** The CIB of effect `persist` is on disk, or could not be put there. */
  | { type: "persisted"; sequence: number; error: string | null }
  | { type: "run-done"; run: string; outcome: RunOutcome }
  | ServiceNews
  /** The result of the effect `health-watch` with this id has changed. */
  | { type: "health-sample"; id: number; report: Report }
  /** Of a connection that effect `remote-connect` asked for; `closed` is the last. */
  | {
      type: "remote";
      link: string;
      event:
        | { type: "opened"; protocol: RemoteProtocol }
        | { type: "message"; payload: string }
        | { type: "closed"; reason: string };
    }
  /** The wall clock was set, or local time has another distance from UTC. */
  | { type: "clock-stepped" }
  /** How the SBD watcher sees its disks; null if it does not run any more. */
  | { type: "sbd-disks"; disks: DiskStatus[] | null }
  /** What is wrong with the disk that holds the CIB, if anything. */
  | { type: "disk-state"; trouble: string | null }
  | { type: "contact"; askedMs: number; contact: RingContact }
  /** Stop in an orderly way (SIGTERM). `withRing`: the ring is stopped next, as at a shutdown of the machine. */
  | { type: "stop"; withRing?: boolean };

export type NodeEffect =
  /** To the group, in this order. */
  | { type: "multicast"; payload: Uint8Array }
  | { type: "answer"; id: number; answer: LocalAnswer }
  | { type: "watch-line"; id: number; line: WatchLine }
  /** Put the configuration on disk durably, then say so. */
  | ({ type: "persist"; sequence: number } & StoredCib)
  /** Put JSON into the journal before the next effect is carried out; null deletes the key. */
  | { type: "note"; key: string; value: unknown }
  /** Call `runSearch` outside the loop; answer with `found`. The document is as for `schedule`. */
  | { type: "search"; cib: Element; search: Search }
  /** Run the scheduler. The document may be read until the next step. */
  | { type: "schedule"; run: number; cib: Element }
  /** Call `lookOf` outside the loop; answer with `look-planned`. The document is as for `schedule`. */
  | { type: "plan-look"; round: number; cib: Element; node: string }
  | {
      type: "run";
      run: string;
      agent: AgentId;
      action: string;
      env: Record<string, string>;
      timeoutMs: number;
      sparesChildren?: boolean;
      service?: ServiceStep;
      killAfterMs?: number;
    }
  | {
      type: "run-fence";
      run: string;
      device: string;
      agent: string;
      stdin: string;
      timeoutMs: number;
    }
  | {
      type: "run-unit";
      run: string;
      unit: string;
      operation: "start" | "stop" | "reload" | "status" | "inspect";
      timeoutMs: number;
      killAfterMs?: number;
    }
  /** Run an alert agent as the cluster's own user, with `env` on top of the usual. */
  | {
      type: "run-alert";
      run: string;
      path: string;
      /** With the path of the built-in agent: run `muster look` with this question instead. */
      question?: string;
      env: Record<string, string>;
      timeoutMs: number;
    }
  /** Begin to repeat a check, change it, or with null end it. */
  | { type: "health-watch"; id: number; watch: Watch | Vacancy | null }
  /** Put these on disk, for the option `passedChecks` of the next engine. Nothing waits for it. */
  | { type: "store-passed-checks"; checks: string[] }
  /** Repeat `muster check` in a process of its own, if that is due. Nothing waits for it. */
  | { type: "refresh-check" }
  /** Keep the result of a check that ended `agoMs` ago, where the commands read it. */
  | { type: "store-check"; result: string; agoMs: number }
  /** Connect to a remote node's daemon, with the cluster's key. */
  | { type: "remote-connect"; link: string; host: string; port: number }
  | { type: "remote-send"; link: string; payload: string }
  /** `discards`: what has not arrived yet must not arrive any more. */
  | { type: "remote-close"; link: string; discards: boolean }
  | { type: "kill"; run: string }
  /** End the ring of that node, which may be this one; it stays down. */
  | { type: "expel"; nodeId: number; reason: string }
  /** The ring need not wait for this member any longer. */
  | { type: "known-dead"; silence: Silence }
  /** Ask the ring, and answer with `contact` if it replies. */
  | { type: "ask-contact"; askedMs: number; leaving: number[] }
  /** feed: the machine lives on for another timeout. disarm: the device stops watching. */
  | { type: "watchdog"; order: "feed" | "disarm" }
  /** In place of those orders where the SBD watcher owns the watchdog. */
  | { type: "sbd-report"; report: Omit<ClusterReport, "atMs"> }
  | { type: "set-timer"; id: string; delayMs: number }
  | { type: "clear-timer"; id: string }
  /** `defect`: an exception of ours that the node has outlived. */
  | { type: "log"; level: LogLevel; message: string; defect?: true; event?: ClusterEvent }
  /** The engine is done; nothing but waiting alerts comes out of this node. */
  /** The machine is to be reset at once; an exit follows, in case it cannot be. */
  | { type: "panic" }
  /** `clean`: nothing that the cluster runs is left active on this node. */
  | { type: "exit"; code: number; clean: boolean };

export interface NodeOptions {
  nodeId: number;
  nodeName: string;
  pid: number;
  clusterName: string;
  /** Nodes of corosync.conf. */
  nodes: { nodeId: number; name: string }[];
  /** The CIB found on disk, or an empty one. */
  cib: Element;
  /** As it was kept with the CIB; null when there is none. */
  baseline: Baseline | null;
  lineage?: Lineage;
  startedAt: Instant;
  /** How long ago the machine booted. */
  uptimeMs: () => number;
  /** An engine before this one ended without having stopped everything. */
  lastEngineLeftServices: boolean;
  /** The wall clock at the last sign of life of the engine before this one. */
  lastAliveMs?: number | undefined;
  /** What that engine has noted; empty without one. */
  journal: ReadonlyMap<string, unknown>;
  /** The health checks that have passed on some node. */
  passedChecks?: string[];
  dcVersion: string;
  /** Null when this machine has none that is used. */
  watchdog: WatchdogOptions | null;
  watchdogProof?: WatchdogProof | null;
  /** The kernel may hold locks and write to shared disks, whatever the resources do. */
  usesDlm?: () => boolean;
  ocfRoot: string;
  runFolder: string;
  operationLimit: number;
  /** The machine's load average of the last minute, divided by its cores; absent: not known. */
  loadPerCore?: () => number;
  /** The resources that `crm_resource --force-start` has started on this machine. */
  forcedStarts?: { has(resource: string): boolean; delete(resource: string): void };
  agentEnv: Record<string, string>;
  timeZone: TimeZone;
  random: () => number;
  uuid: () => string;
  fenceAgentInfo: (agent: string) => FenceAgentInfo | null;
}
