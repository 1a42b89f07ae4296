import { ExitCode, type Instant, Limits } from "../../base/mod.ts";
import { isPrivileged } from "../../cib/mod.ts";
import {
  Executor,
  type ExecutorEffect,
  type ExecutorEvent,
  type ExecutorOptions,
  type OperationRequest,
  type OperationResult,
  type RunOutcome,
} from "../../executor/mod.ts";
import type { LogLevel } from "../../ports/mod.ts";
import { Complaints } from "../complaints.ts";
import { wentAsHoped } from "../local-resources.ts";
import { START_STATE } from "../start-state.ts";
import { admit } from "../tools/admit.ts";
import { failed, NOT_CONNECTED, tooMany } from "../tools/asked.ts";
import type { LocalAnswer, LocalCommand } from "../tools/local.ts";
import type { NodeEffect, Peer } from "../types.ts";
import {
  BEYOND_FRAME,
  type FromRemote,
  fitsFrame,
  readToRemote,
  type ToRemote,
} from "./messages.ts";

/** Results kept while no cluster node is connected. */
const MOST_RESULTS = 1_000;
/** How long a stop waits for the cluster to move the resources away. */
const STOP_MS = 20 * 60_000;
/** What has had no answer for this long waits for something else than the connection. */
const UNDER_WAY_MS = 1_000;
const TOO_LARGE = failed({
  code: ExitCode.DATAERR,
  message: `From a remote node only root may send more than ${Limits.restrictedInputCharacters} characters: use a cluster node`,
  legacy: -22,
});

export type RemotedEvent =
  /** A cluster node greeted with the right key. */
  | { type: "opened"; peer: number }
  | { type: "message"; peer: number; payload: string }
  | { type: "closed"; peer: number }
  | { type: "run-done"; run: string; outcome: RunOutcome }
  | { type: "unit-changed"; unit: string }
  | { type: "timer"; id: string }
  | { type: "request"; id: number; command: LocalCommand; body: unknown; peer: Peer }
  | { type: "request-gone"; id: number }
  | { type: "watch"; id: number; what: unknown; peer: Peer }
  | { type: "watch-gone"; id: number }
  | { type: "stop" };

export type RemotedEffect =
  | { type: "send"; peer: number; payload: string }
  | { type: "close"; peer: number }
  | Extract<
      NodeEffect,
      {
        type:
          | "run"
          | "run-unit"
          | "kill"
          | "set-timer"
          | "clear-timer"
          | "log"
          | "answer"
          | "watch-line"
          | "exit";
      }
    >;

/**
 * A remote node: an executor that a cluster node drives, and a door through which the tools here
 * reach the cluster. It decides nothing; without a cluster node its services run on as they are.
 */
export class Remoted {
  readonly #executor: Executor;
  /** The cluster node that said hello last; only it is obeyed. */
  #provider: number | null = null;
  #results: OperationResult[] = [];
  readonly #lastResults = new WeakMap<OperationRequest, OperationResult>();
  /** A cluster node has heard this daemon's welcome. */
  #known = false;
  /** Tools that wait for an answer, and those that watch. */
  readonly #requests = new Set<number>();
  readonly #watches = new Map<number, FromRemote>();
  /** Watches that began before the present provider came. */
  #earlierWatches: number[] = [];
  readonly #drops = new Complaints((line) => this.#log("warning", line));
  /** When each was sent of which nothing has come back, whether or not its tool still waits. */
  readonly #underWay = new Map<number, number>();
  /** Sizes of the large requests of users other than root. Only the answer tells that one was read. */
  readonly #large = new Map<number, number>();
  #stopping = false;
  #out: RemotedEffect[] = [];
  #now: Instant = { monotonicMs: 0, wallMs: 0 };

  readonly #startState: string | undefined;

  constructor(options: ExecutorOptions) {
    this.#startState = options.env[START_STATE];
    this.#executor = new Executor(options);
  }

  step(event: RemotedEvent, now: Instant): RemotedEffect[] {
    this.#out = [];
    this.#now = now;
    this.#take(event);
    return this.#out;
  }

  #take(event: RemotedEvent): void {
    switch (event.type) {
      case "opened":
        return;
      case "message":
        this.#message(event.peer, event.payload);
        return;
      case "closed":
        if (event.peer === this.#provider) this.#lost();
        return;
      case "run-done":
      case "unit-changed":
        this.#execute(event);
        return;
      case "timer":
        if (event.id === "stop") this.#exit("the cluster did not answer");
        else this.#execute(event);
        return;
      case "request":
      case "watch":
        this.#forward(event);
        return;
      case "request-gone":
        if (this.#requests.delete(event.id) && !this.#large.has(event.id))
          this.#tell({ kind: "request-gone", id: event.id });
        return;
      case "watch-gone":
        if (this.#watches.delete(event.id)) this.#tell({ kind: "watch-gone", id: event.id });
        return;
      case "stop":
        this.#stop();
        return;
    }
  }

  /** Requests and watches that are on their way to the cluster and back. */
  backlog({ monotonicMs }: Instant): number {
    for (const [id, sentMs] of this.#underWay) {
      if (monotonicMs - sentMs >= UNDER_WAY_MS) this.#underWay.delete(id);
    }
    return this.#underWay.size;
  }

  /** Checked here already: a tool that breaks the connection would have this node fenced. */
  #forward(event: Extract<RemotedEvent, { type: "request" | "watch" }>): void {
    const { id } = event;
    const refuse = (answer: LocalAnswer): void =>
      void this.#out.push({ type: "answer", id, answer });
    const admitted =
      event.type === "watch"
        ? admit("watch", event.what, event.peer)
        : admit(event.command, event.body, event.peer);
    if (!admitted.ok) return refuse(admitted);
    const { call, peer } = admitted.value;
    if (event.type === "watch") {
      const watch = { kind: "watch", id, what: call, ...peer } as const;
      this.#watches.set(id, watch);
      this.#tell(watch);
    } else {
      if (this.#provider === null) return refuse(NOT_CONNECTED);
      const request = { kind: "request", id, command: event.command, body: call, ...peer } as const;
      if (!fitsFrame(JSON.stringify(request))) return refuse(BEYOND_FRAME);
      const refusal = isPrivileged(peer.user)
        ? null
        : this.#reserve(id, JSON.stringify(call).length);
      if (refusal !== null) return refuse(refusal);
      this.#requests.add(id);
      this.#tell(request);
    }
    this.#underWay.set(id, this.#now.monotonicMs);
  }

  /** Null when the connection has room for a member's request. */
  #reserve(id: number, size: number): LocalAnswer | null {
    if (size <= Limits.remoteSmallCharacters) return null;
    if (size > Limits.restrictedInputCharacters) return TOO_LARGE;
    const held = [...this.#large.values()].reduce((sum, each) => sum + each, 0);
    if (held >= Limits.remoteHeldCharacters.requests) return tooMany("large requests");
    this.#large.set(id, size);
    return null;
  }

  #message(peer: number, payload: string): void {
    const drop = (why: unknown): void =>
      this.#drops.tell(`Dropped a message of the cluster: ${why}`, this.#now.monotonicMs);
    const read = readToRemote(payload);
    if (!read.ok) return drop(read.error);
    try {
      this.#obey(peer, read.value);
    } catch (error) {
      drop(error);
    }
  }

  #obey(peer: number, message: ToRemote): void {
    if (message.kind === "hello") {
      this.#greet(peer, message);
      return;
    }
    // One that was replaced has no more to say.
    if (peer !== this.#provider) return;
    this.#known = true;
    switch (message.kind) {
      case "order":
        for (const event of message.events) this.#execute(event);
        return;
      case "ping":
        this.#tell({ kind: "pong", number: message.number });
        this.#renewWatch();
        return;
      case "answer":
        this.#large.delete(message.id);
        this.#underWay.delete(message.id);
        if (this.#requests.delete(message.id)) this.#out.push({ ...message, type: "answer" });
        return;
      case "watch-line":
        this.#underWay.delete(message.id);
        if (this.#watches.has(message.id)) this.#out.push({ ...message, type: "watch-line" });
        return;
      case "bye":
        this.#log("notice", "The cluster ends its connection");
        this.#lost();
        return;
    }
  }

  #greet(peer: number, hello: Extract<ToRemote, { kind: "hello" }>): void {
    const before = this.#provider;
    if (before !== null && before !== peer) {
      this.#failRequests();
      this.#out.push({ type: "close", peer: before });
    }
    if (before !== peer) this.#earlierWatches = [...this.#watches.keys()];
    this.#provider = peer;
    this.#log("notice", `Node ${hello.from} drives this node as ${hello.remote}`);
    if (hello.fresh) {
      this.#results = [];
      this.#execute({ type: "forget-all" });
    }
    this.#tell({
      kind: "welcome",
      startState: this.#startState,
      restarted: !hello.fresh && !this.#known,
      failing: this.#failing(),
    });
    for (const result of this.#results) this.#tell({ kind: "result", result });
    this.#results = [];
    if (this.#stopping) this.#tell({ kind: "stopping" });
  }

  /** Without those that have yet to be sent. */
  #failing(): OperationResult[] {
    return this.#executor
      .recurring()
      .flatMap((request) => this.#lastResults.get(request) ?? [])
      .filter((result) => !wentAsHoped(result) && !this.#results.includes(result));
  }

  /** One at a time: each costs the provider a whole CIB. */
  #renewWatch(): void {
    this.#earlierWatches = this.#earlierWatches.filter((id) => this.#watches.has(id));
    const id = this.#earlierWatches.shift();
    if (id !== undefined) this.#tell(this.#watches.get(id)!);
  }

  #lost(): void {
    this.#provider = null;
    this.#failRequests();
    this.#log("warning", "No cluster node is connected");
    if (this.#stopping) this.#exit("the cluster has let this node go");
  }

  #failRequests(): void {
    for (const id of this.#requests) this.#out.push({ type: "answer", id, answer: NOT_CONNECTED });
    this.#requests.clear();
    this.#large.clear();
  }

  #stop(): void {
    if (this.#stopping) return;
    this.#stopping = true;
    if (this.#provider === null) {
      this.#exit("no cluster node is connected");
      return;
    }
    this.#log("notice", "Asking the cluster to move the resources away");
    this.#tell({ kind: "stopping" });
    this.#out.push({ type: "set-timer", id: "stop", delayMs: STOP_MS });
  }

  #exit(why: string): void {
    this.#log("notice", `Ending: ${why}`);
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
        this.#lastResults.set(effect.result.request, effect.result);
        if (this.#provider !== null) this.#tell({ kind: "result", result: effect.result });
        else if (this.#results.length < MOST_RESULTS) this.#results.push(effect.result);
        return;
      case "queued":
        this.#tell({ kind: "queued", transitionKeys: effect.transitionKeys });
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

  #tell(message: FromRemote): void {
    if (this.#provider === null) return;
    const payload = JSON.stringify(message);
    this.#out.push({ type: "send", peer: this.#provider, payload });
  }

  #log(level: LogLevel, message: string): void {
    this.#out.push({ type: "log", level, message });
  }
}
