import { ExitCode, type Instant } from "../../../foundations/base/mod.ts";
import { recorded } from "../../../foundations/events/mod.ts";
import type { LogLevel } from "../../../foundations/ports/mod.ts";
import {
  changesState,
  Executor,
  type ExecutorEffect,
  type ExecutorEvent,
  type ExecutorOptions,
  type OperationResult,
  type RunOutcome,
  type UnitNews,
} from "../../executor/mod.ts";
import { Complaints } from "../complaints.ts";
import { RunningParameters } from "../history/running-parameters.ts";
import { START_STATE } from "../start-state.ts";
import { bringsUp } from "../stray-copies.ts";
import type { NodeEffect, NodeEvent } from "../types.ts";
import { type CheckEffect, DaemonChecks } from "./daemon-checks.ts";
import { DaemonEmptying } from "./daemon-emptying.ts";
import { DaemonFailures } from "./daemon-failures.ts";
import { DaemonMonitors } from "./daemon-monitors.ts";
import { DaemonPeers, type PeerEffect } from "./daemon-peers.ts";
import { DaemonTools, type ToolEffect, type ToolEvent } from "./daemon-tools.ts";
import {
  DaemonWatchdog,
  LEASE_INTERVAL_MS,
  type RemoteWatcher,
  type WatcherEffect,
} from "./daemon-watchdog.ts";
import { Registry } from "./lrmd/registry.ts";
import type { ToRemote } from "./messages.ts";
import type { RemoteProtocol } from "./session.ts";

/** Results kept while no cluster node is connected. */
const MOST_RESULTS = 1_000;
/** Pacemaker paces operations itself, and takes time spent in a queue for a failure. */
const PACEMAKER_OPERATIONS = 256;
const RENEW_WATCH_MS = 1_000;

export interface RemotedOptions extends ExecutorOptions {
  startedAt: Instant;
  uuid(): string;
  /** Absent where SBD does not run. */
  watcher?: RemoteWatcher | undefined;
  /** Whether this machine may run virtual machines. */
  mayHaveGuests?: () => boolean;
}

export type RemotedEvent =
  | { type: "start" }
  /** A cluster node greeted with the right key. */
  | { type: "opened"; peer: number; protocol: RemoteProtocol }
  | { type: "message"; peer: number; payload: string }
  | { type: "closed"; peer: number }
  | { type: "run-done"; run: string; outcome: RunOutcome }
  | UnitNews
  | Extract<NodeEvent, { type: "health-sample" }>
  | { type: "timer"; id: string }
  | ToolEvent
  | { type: "stop" };

export type RemotedEffect =
  | PeerEffect
  | ToolEffect
  | WatcherEffect
  | CheckEffect
  | Extract<
      NodeEffect,
      { type: "run" | "run-unit" | "kill" | "set-timer" | "clear-timer" | "log" | "exit" }
    >;

/**
 * A remote node: an executor that a cluster node drives, and a endpoint through which the tools here
 * reach the cluster. It decides nothing; without a cluster node its services run on as they are.
 */
export class Remoted {
  readonly #executor: Executor;
  readonly #peers: DaemonPeers;
  readonly #tools: DaemonTools;
  readonly #checks: DaemonChecks;
  readonly #emptying = new DaemonEmptying({
    busy: () => [...this.#executor.busy(), ...this.#executor.delayed().filter(changesState)],
    mayHaveGuests: () => this.#mayHaveGuests(),
    execute: (request) => this.#execute({ type: "execute", request }),
    log: (level, message) => this.#log(level, message),
  });
  #results: OperationResult[] = [];
  readonly #monitors: DaemonMonitors;
  readonly #failures = new DaemonFailures();
  /** The driver's probes are failed for what `#failures` holds. */
  #probesFail = false;
  /** For the next driver. */
  readonly #running = new RunningParameters();
  /** A cluster node has heard this daemon's welcome, and the monitors have not been ended since. */
  #known = false;
  readonly #drops = new Complaints((line) => this.#log("warning", line));
  readonly #timers = new Map<string, () => void>();
  readonly #watchdog: DaemonWatchdog | undefined;
  /** The driver answers requests for a lease. */
  #leases = false;
  #counter = 0;
  #stopping = false;
  #out: RemotedEffect[] = [];
  #now: Instant = { monotonicMs: 0, wallMs: 0 };

  readonly #startState: string | undefined;
  readonly #mayHaveGuests: () => boolean;

  constructor(options: RemotedOptions) {
    this.#startState = options.env[START_STATE];
    this.#mayHaveGuests = options.mayHaveGuests ?? (() => false);
    this.#executor = new Executor(options);
    this.#monitors = new DaemonMonitors(this.#executor);
    const emit = (effect: RemotedEffect): void => void this.#out.push(effect);
    this.#peers = new DaemonPeers({
      registry: new Registry(this.#executor),
      uuid: options.uuid,
      uptimeS: () => Math.floor((this.#now.monotonicMs - options.startedAt.monotonicMs) / 1000),
      emit,
      after: (delayMs, due) => this.#after(delayMs, due),
      deliver: (peer, message) => this.#obey(peer, message),
      drop: (why) =>
        this.#drops.tell(`Dropped a message of the cluster: ${why}`, this.#now.monotonicMs),
      watchdogExpected: (timeout) => this.#lackWatchdog(timeout),
    });
    this.#tools = new DaemonTools(this.#peers, emit);
    this.#checks = new DaemonChecks(this.#executor, emit, (news) => this.#peers.tell(news));
    this.#watchdog = options.watcher && new DaemonWatchdog(options.watcher, emit);
  }

  step(event: RemotedEvent, now: Instant): RemotedEffect[] {
    this.#out = [];
    this.#now = now;
    this.#take(event);
    this.#checks.tellMonitors();
    return this.#out;
  }

  #take(event: RemotedEvent): void {
    switch (event.type) {
      case "start":
        return this.#renewLease();
      case "opened":
        return this.#peers.opened(event.peer, event.protocol);
      case "message":
        return this.#peers.receive(event.peer, event.payload);
      case "closed":
        return this.#closed(event.peer);
      case "run-done":
        return this.#execute(event);
      case "health-sample":
        return this.#checks.sampled(event.id, event.report);
      case "unit-crashed":
        // This daemon does not know the fail counts, so it takes the careful view.
        for (const resource of this.#executor.resourcesOfUnit(event.unit))
          this.#execute({ type: "monitor-early", resource, hasFailedBefore: true });
        return;
      case "unit-started":
      case "unit-job":
        return;
      case "timer": {
        const due = this.#timers.get(event.id);
        this.#timers.delete(event.id);
        return due === undefined ? this.#execute(event) : due();
      }
      case "stop":
        return this.#stop();
      default:
        if (event.type === "request") this.#monitors.toolAsks();
        return this.#tools.take(event, this.#now.monotonicMs);
    }
  }

  /** Requests and watches that are on their way to the cluster and back. */
  backlog({ monotonicMs }: Instant): number {
    return this.#tools.backlog(monotonicMs);
  }

  #after(delayMs: number, due: () => void): void {
    const id = `daemon${++this.#counter}`;
    this.#timers.set(id, due);
    this.#out.push({ type: "set-timer", id, delayMs });
  }

  #obey(peer: number, message: ToRemote): void {
    if (message.kind === "hello")
      return this.#emptying.isWorking ? this.#peers.close(peer) : this.#greet(peer, message);
    if (message.kind === "order" && this.#peers.stillOperates(peer)) return this.#follow(message);
    // Else one that was replaced has no more to say.
    if (peer !== this.#peers.driver) return;
    this.#known = true;
    this.#follow(message);
    if (!this.#tools.waiting) this.#monitors.toolsAnswered();
  }

  #follow(message: Exclude<ToRemote, { kind: "hello" }>): void {
    switch (message.kind) {
      case "order":
        if (message.events.some((event) => this.#comesTooLate(event))) return this.#disconnect();
        for (const event of message.events) {
          if (event.type === "forget") this.#running.drop(event.resource);
          if (event.type === "execute") this.#failures.ordered(event.request);
          this.#execute(event);
        }
        return;
      case "ping":
        return this.#peers.tell({ kind: "pong", number: message.number });
      case "answer":
        return this.#tools.answer(message.id, message.answer);
      case "watch-line":
        return this.#tools.line(message.id, message.line);
      case "lease":
        this.#emptying.granted(message);
        return this.#watchdog?.granted(message, this.#now.monotonicMs);
      case "check":
        return this.#checks.order(message);
      case "check-verdict":
        return this.#execute({
          type: "health",
          resource: message.resource,
          failure: message.failure,
        });
      case "bye":
        if (message.disarm === true || this.#stopping || this.#running.all.length === 0)
          this.#watchdog?.release(message.isFree === true);
        this.#log("notice", "The cluster is closing its connection to this remote node");
        for (const { resource } of this.#running.all) this.#running.drop(resource);
        this.#endMonitors();
        this.#lost();
        return;
    }
  }

  /** Step 8: an empty node outlives its lease, so it may count as fenced by now. */
  #comesTooLate(event: ExecutorEvent): boolean {
    if (event.type !== "execute" || !bringsUp(event.request)) return false;
    return this.#watchdog?.hasOutlivedGrant(this.#now.monotonicMs) === true;
  }

  /** The next host finds a daemon without monitors, and probes everything. */
  #disconnect(): void {
    const { driver } = this.#peers;
    this.#endMonitors();
    this.#results = [];
    if (driver === null) return;
    this.#peers.close(driver);
    this.#peers.driver = null;
    this.#tools.driverLost();
    this.#checks.end();
  }

  #greet(peer: number, hello: Extract<ToRemote, { kind: "hello" }>): void {
    if (peer !== this.#peers.driver) {
      this.#tools.driverChanged();
      this.#failures.driverChanged();
      this.#peers.handTo(peer);
    }
    this.#out.push(recorded({ kind: "driver-connected", node: hello.from, remote: hello.remote }));
    this.#checks.end();
    this.#leases = hello.leases === true;
    if (!this.#leases) this.#emptying.granted({});
    this.#watchdog?.driverConnected(hello.promised === true);
    this.#probesFail = hello.notFenced === true;
    if (!this.#probesFail) this.#failures.settle();
    if (hello.fresh) {
      this.#results = [];
      this.#execute({ type: "forget-all" });
      for (const { resource } of this.#running.all) this.#running.doubt(resource);
    }
    for (const request of this.#monitors.takeDoubted()) {
      this.#results = this.#results.filter((result) => result.request !== request);
      this.#execute({ type: "execute", request });
    }
    this.#results = this.#results.filter((result) => !this.#isLeftToProbe(result));
    const watchdogMs = this.#watchdog?.timeoutMs;
    this.#peers.tell({
      kind: "welcome",
      startState: this.#startState,
      restarted: !this.#known,
      // Without those that have yet to be sent.
      failing: this.#monitors.failing.filter((result) => !this.#results.includes(result)),
      running: this.#running.all,
      checks: true,
      ...(watchdogMs !== undefined && { watchdogMs }),
    });
    for (const result of this.#results) this.#peers.tell({ kind: "result", result });
    this.#results = [];
    if (this.#stopping) this.#peers.tell({ kind: "stopping" });
    const { drivenByPacemaker } = this.#peers;
    this.#execute({ type: "limit", operations: drivenByPacemaker ? PACEMAKER_OPERATIONS : 0 });
    this.#renewWatches();
    this.#askForLease();
  }

  #renewLease(): void {
    if (this.#watchdog === undefined) return;
    this.#after(LEASE_INTERVAL_MS, () => this.#renewLease());
    if (this.#emptying.canBegin && this.#watchdog.isAbandoned(this.#now.monotonicMs)) {
      this.#disconnect();
      this.#emptying.begin();
    }
    this.#askForLease();
    const isLeft = this.#peers.driver === null && !this.#emptying.isWorking;
    if (this.#stopping && isLeft) this.#exit("no cluster node is connected");
  }

  #askForLease(): void {
    const request = this.#watchdog?.due(this.#now.monotonicMs, this.#emptying.isEmpty);
    if (request !== undefined && this.#leases)
      this.#peers.tell({ ...request, isProbed: this.#emptying.isProbed });
  }

  #renewWatches(): void {
    if (this.#tools.renewWatch()) this.#after(RENEW_WATCH_MS, () => this.#renewWatches());
  }

  /** The cluster would start this node's services elsewhere while they still run here. */
  #lackWatchdog(timeout: string): void {
    this.#log(
      "error",
      `Shutting down: stonith-watchdog-timeout is ${timeout}, but Pacemaker cannot use this node's watchdog ` +
        "(to run without watchdog fencing, create a fence_watchdog device whose pcmk_host_list omits this node)",
    );
    this.#out.push({ type: "exit", code: ExitCode.FATAL, clean: false });
  }

  /** Our cluster counts on monitors to outlive a connection that breaks; Pacemaker on their end. */
  #closed(peer: number): void {
    const { driver, drivenByPacemaker } = this.#peers;
    this.#peers.closed(peer);
    if (peer !== driver) return;
    if (drivenByPacemaker) this.#endMonitors();
    this.#lost();
  }

  #endMonitors(): void {
    this.#known = false;
    for (const each of this.#executor.recurring()) this.#execute({ ...each, type: "cancel" });
  }

  #lost(): void {
    this.#peers.driver = null;
    this.#tools.driverLost();
    this.#checks.end();
    this.#log("warning", "No cluster node is connected");
    if (this.#stopping) this.#exit("the cluster has released this node");
  }

  /** Waits for as long as the connection lasts: to end sooner would get this node fenced. */
  #stop(): void {
    if (this.#stopping) return;
    this.#stopping = true;
    if (this.#peers.driver === null) {
      this.#exit("no cluster node is connected");
      return;
    }
    this.#log("notice", "Asking the cluster to move the resources away");
    this.#peers.tell({ kind: "stopping" });
  }

  #exit(why: string): void {
    this.#log("notice", `Ending: ${why}`);
    if (this.#emptying.isEmpty) this.#watchdog?.release(true);
    this.#watchdog?.leave(this.#running.all.length > 0);
    this.#out.push({ type: "exit", code: ExitCode.OK, clean: true });
  }

  #execute(event: ExecutorEvent): void {
    for (const effect of this.#executor.step(event, this.#now)) this.#onEffect(effect);
  }

  #onEffect(effect: ExecutorEffect): void {
    switch (effect.type) {
      case "unit":
        this.#out.push({ ...effect, type: "run-unit" });
        return;
      case "result":
        return this.#report(this.#failures.counted(effect.result, this.#now.monotonicMs));
      case "queued":
        this.#peers.tell({ kind: "queued", transitionKeys: effect.transitionKeys });
        return;
      case "device":
      case "remote": {
        // Fence devices and connections belong to cluster nodes.
        const error = "not possible on a remote node";
        const outcome = { outcome: "failed", code: 0, stdout: "", stderr: "", error } as const;
        this.#execute({ type: "run-done", run: effect.run, outcome: { ...outcome, runMs: 0 } });
        return;
      }
      default:
        this.#out.push(effect);
    }
  }

  #report(result: OperationResult): void {
    this.#running.note(result);
    const isEntitled = this.#watchdog?.isInDoubt(this.#now.monotonicMs) !== true;
    const isLate = this.#emptying.isWorking;
    // The next host probes what has ended since the connection was given up.
    if (this.#emptying.noted(result, isEntitled) || isLate) return;
    if (this.#isLeftToProbe(result)) return;
    // In the history that Pacemaker has just erased, it would take the place of the probe.
    if (!this.#monitors.isNews(result) && this.#peers.drivenByPacemaker) return;
    if (this.#peers.driver !== null) this.#peers.tell({ kind: "result", result });
    else if (this.#results.length < MOST_RESULTS) this.#results.push(result);
  }

  /** Without a probe that fails in its place, an untold failure could leave a service running. */
  #isLeftToProbe(result: OperationResult): boolean {
    return this.#probesFail && this.#monitors.isExcused(result);
  }

  #log(level: LogLevel, message: string): void {
    this.#out.push({ type: "log", level, message });
  }
}
