import type { Instant } from "../../foundations/base/mod.ts";
import { agentName } from "./environment.ts";
import { HealthFailures } from "./health-failures.ts";
import {
  awaitsOrigin,
  changesState,
  effectOf,
  isEmpty,
  type Job,
  jobKey,
  keepsItsTime,
  mainMonitor,
  newJob,
  newQueue,
  type Pool,
  poolOf,
  type ResourceQueue,
  unitOf,
} from "./job.ts";
import { needsMetadata } from "./metadata.ts";
import { MetadataStore } from "./metadata-store.ts";
import { judge, type Verdict } from "./outcome.ts";
import {
  type ExecutorEffect,
  type ExecutorEvent,
  type ExecutorOptions,
  type HealthFailure,
  type OperationRequest,
  OpStatus,
  type RunOutcome,
} from "./types.ts";

/** No exit code: the operation never gave one. */
const NO_RC = 193;
/** How often it is told which operations have not begun. */
const QUEUED_MS = 1_000;
const QUEUED_TIMER = "queued";
/** A run that is not over this long after its timeout cannot be killed. */
const KILL_MS = 5_000;

/**
 * Runs operations on this node's resources: one at a time per resource, a bounded number at a time
 * on the node, recurring ones on their interval. Monitors and other operations are bounded apart,
 * so that monitors that hang never keep a stop or a start waiting.
 */
export class Executor {
  readonly #options: ExecutorOptions;
  readonly #resources = new Map<string, ResourceQueue>();
  readonly #metadata: MetadataStore;
  /** By run id. */
  readonly #running = new Map<string, Job>();
  readonly #timers = new Map<string, () => void>();
  /** Fence devices whose start succeeded here: what a probe of them says. */
  readonly #startedDevices = new Set<string>();
  /** Jobs that only wait for the node's limit, oldest first. */
  readonly #ready: Record<Pool, Job[]> = { once: [], recurring: [], connection: [] };
  /** The running jobs that count against the limit. */
  readonly #active: Record<Pool, Set<Job>> = {
    once: new Set(),
    recurring: new Set(),
    connection: new Set(),
  };
  /** Jobs whose result somebody waits for, and that wait for their turn. */
  readonly #unbegun = new Set<Job>();
  readonly #unhealthy = new HealthFailures();
  #limit: number;
  #counter = 0;
  /** Of the current step. */
  #now: Instant = { monotonicMs: 0, wallMs: 0 };
  #effects: ExecutorEffect[] = [];

  constructor(options: ExecutorOptions) {
    this.#options = options;
    this.#limit = Math.max(1, options.operationLimit);
    this.#metadata = new MetadataStore(options);
  }

  /** Takes one event; gives what is to be done, in order. */
  step(event: ExecutorEvent, now: Instant): ExecutorEffect[] {
    this.#effects = [];
    this.#now = now;
    this.#take(event);
    this.#startReady();
    this.#watchUnbegun();
    return this.#effects;
  }

  /** Operations that are running or waiting to: what a shutdown waits for. */
  busy(): OperationRequest[] {
    return [...this.#resources.values()].flatMap((queue) => {
      const running = queue.running === null ? [] : [queue.running];
      return [...running, ...queue.waiting].map((job) => job.request);
    });
  }

  /** Operations that wait for their delay to pass. */
  delayed(): OperationRequest[] {
    return [...this.#resources.values()].flatMap(({ delayed }) =>
      [...delayed].map((job) => job.request),
    );
  }

  /** Recurring operations, in any state. */
  recurring(): OperationRequest[] {
    const jobs = [...this.#resources.values()].flatMap((queue) => [...queue.recurring.values()]);
    return jobs.map((job) => job.request);
  }

  /** The monitored resources that stand for a systemd unit. */
  resourcesOfUnit(unit: string): string[] {
    return [...this.#resources]
      .filter(([, { recurring }]) => recurring.values().some((job) => unitOf(job) === unit))
      .map(([resource]) => resource);
  }

  #take(event: ExecutorEvent): void {
    switch (event.type) {
      case "execute":
        this.#execute(event.request);
        break;
      case "cancel":
        this.#cancel(event.resource, jobKey(event));
        break;
      case "forget":
        this.#cancelAll(event.resource, "silent");
        this.#startedDevices.delete(event.resource);
        break;
      case "forget-all":
        for (const name of Array.from(this.#resources.keys())) this.#cancelAll(name, "silent");
        this.#startedDevices.clear();
        break;
      case "recheck": {
        const queue = this.#resources.get(event.resource);
        for (const job of queue?.recurring.values() ?? []) this.#runNow(queue!, job);
        break;
      }
      case "cancel-all":
        for (const name of Array.from(this.#resources.keys())) this.#cancelAll(name, "told");
        break;
      case "run-done":
        if (this.#metadata.owns(event.run)) this.#metadata.done(event.run, event.outcome);
        else this.#runDone(event.run, event.outcome);
        break;
      case "timer":
        this.#timer(event.id);
        break;
      case "monitor-early":
        this.#monitorEarly(event.resource, event.hasFailedBefore);
        break;
      case "health":
        this.#health(event.resource, event.failure);
        break;
      case "limit":
        this.#limit = Math.max(1, event.operations || this.#options.operationLimit);
        break;
    }
  }

  #queueOf(resource: string): ResourceQueue {
    let queue = this.#resources.get(resource);
    if (queue === undefined) {
      queue = newQueue();
      this.#resources.set(resource, queue);
    }
    return queue;
  }

  #execute(request: OperationRequest): void {
    const queue = this.#queueOf(request.resource);
    if (queue.running?.request.inBackground) this.#cancelJob(queue, queue.running, "silent");
    if (needsMetadata(request.agent.class, request.action)) {
      this.#effects.push(...this.#metadata.ask(request));
    }
    const probes = request.action === "monitor" && request.intervalMs === 0;
    if (changesState(request) || probes) {
      // A former DC's start that is still in its delay would run behind this stop, or belie this probe.
      const overtaken = [...queue.delayed].filter((job) => changesState(job.request));
      const monitors = probes ? [] : queue.recurring.values();
      for (const job of [...monitors, ...overtaken]) this.#cancelJob(queue, job, "told");
    }
    if (request.intervalMs > 0) {
      const known = queue.recurring.get(jobKey(request));
      if (known !== undefined) {
        this.#renew(queue, known, request);
        return;
      }
    }
    this.#counter += 1;
    const job = newJob(this.#counter, request, this.#now);
    if (request.intervalMs > 0) queue.recurring.set(jobKey(request), job);
    if (request.startDelayMs > 0) this.#delay(queue, job);
    else this.#enqueue(queue, job);
  }

  #delay(queue: ResourceQueue, job: Job): void {
    job.state = "delayed";
    job.dueMs = this.#now.monotonicMs + job.request.startDelayMs;
    queue.delayed.add(job);
    this.#setTimer(job, job.request.startDelayMs, () => {
      queue.delayed.delete(job);
      this.#enqueue(queue, job);
    });
  }

  /** A recurring operation is asked for again: it runs at once, or at its time of day, and reports under the new request. */
  #renew(queue: ResourceQueue, job: Job, request: OperationRequest): void {
    const edited = job.state === "delayed" && !keepsItsTime(job, request, this.#now.monotonicMs);
    // The same request comes again for a result that is doubted. Its delay is spent.
    const timed = request !== job.request && awaitsOrigin(request);
    job.request = request;
    job.last = null;
    // Each transition asks until it has answered: begun anew each time, one that hangs would never fail.
    if (timed && job.state === "running") return;
    if (edited || (timed && job.state === "idle")) {
      this.#clearTimer(job);
      this.#delay(queue, job);
    }
    if (job.state !== "delayed") this.#unbegun.add(job);
    if (job.state === "running") job.again = true;
    else if (job.state === "idle") {
      this.#clearTimer(job);
      this.#enqueue(queue, job);
    }
  }

  #enqueue(queue: ResourceQueue, job: Job): void {
    job.state = "queued";
    job.queued = this.#now;
    queue.waiting.push(job);
    if (job.last === null && !job.request.inBackground) this.#unbegun.add(job);
    this.#promote(queue);
  }

  /** Chooses the resource's next job when none is running. */
  #promote(queue: ResourceQueue): void {
    if (queue.running !== null) return;
    // What the cluster asked for goes before a monitor that only came round again.
    const at = queue.waiting.findIndex((job) => job.request.intervalMs === 0);
    const [job] = queue.waiting.splice(Math.max(0, at), 1);
    if (job === undefined) return;
    queue.running = job;
    // So does a monitor's first run, for which a transition waits.
    const ready = this.#ready[poolOf(job)];
    const routine = job.last === null ? ready.findIndex((other) => other.last !== null) : -1;
    ready.splice(routine < 0 ? ready.length : routine, 0, job);
  }

  #watchUnbegun(): void {
    const id = QUEUED_TIMER;
    // Monitors that only came round again need it too: a place may be freed by time alone.
    if (this.#unbegun.size === 0 && this.#ready.recurring.length === 0) {
      if (this.#timers.delete(id)) this.#effects.push({ type: "clear-timer", id });
    } else if (!this.#timers.has(id)) {
      this.#timers.set(id, () => this.#tellUnbegun());
      this.#effects.push({ type: "set-timer", id, delayMs: QUEUED_MS });
    }
  }

  /** Behind a process that cannot even be killed a job would wait for ever: that is no excuse. */
  #tellUnbegun(): void {
    const inTime = (job: Job): boolean =>
      this.#now.monotonicMs - job.started.monotonicMs <= job.request.timeoutMs;
    const moving = new Set([...this.#running.values()].filter(inTime).map(poolOf));
    const excused = [...this.#unbegun].filter((job) => {
      const ahead = this.#resources.get(job.request.resource)?.running ?? job;
      return ahead.state === "running" ? inTime(ahead) : moving.has(poolOf(ahead));
    });
    const transitionKeys = excused.map((job) => job.request.userData);
    if (transitionKeys.length > 0) this.#effects.push({ type: "queued", transitionKeys });
  }

  /** Monitors that wait for lost storage cannot be killed, and would hold their places for ever. */
  #passOverStuck(): void {
    for (const job of this.#active.recurring) {
      const { action, resource, timeoutMs } = job.request;
      if (this.#now.monotonicMs - job.started.monotonicMs <= timeoutMs + KILL_MS) continue;
      this.#active.recurring.delete(job);
      this.#log(
        "warning",
        `The ${action} of ${resource} is still running after its timeout; other operations no longer wait for it`,
      );
    }
  }

  #startReady(): void {
    if (this.#ready.recurring.length > 0) this.#passOverStuck();
    for (const job of this.#ready.connection.splice(0)) this.#start(job);
    // Under a limit of 1, a monitor that hangs would leave all other services unwatched.
    const recurring = Math.max(this.#limit, this.#options.operationLimit);
    const limits = { once: this.#limit, recurring };
    for (const pool of ["once", "recurring"] as const) {
      while (this.#ready[pool].length > 0 && this.#active[pool].size < limits[pool]) {
        this.#start(this.#ready[pool].shift()!);
      }
    }
  }

  #start(job: Job): void {
    const { request } = job;
    this.#counter += 1;
    job.run = `x${this.#counter}`;
    job.state = "running";
    job.started = this.#now;
    job.early.began(this.#now.monotonicMs, request.intervalMs);
    this.#running.set(job.run, job);
    this.#unbegun.delete(job);
    this.#active[poolOf(job)].add(job);
    const what = `${request.action} of ${request.resource} (${agentName(request.agent)})`;
    this.#log("debug", `executing ${what}, call ${request.callId}`);
    const effect = effectOf(job, this.#options, this.#metadata.known(request));
    if (effect !== null) {
      this.#effects.push(this.#unhealthy.withLastResort(job, effect));
      return;
    }
    const code = this.#startedDevices.has(request.resource) ? 0 : 7;
    this.#runDone(job.run, { outcome: "exited", code, stdout: "", stderr: "", runMs: 0 });
  }

  #runDone(run: string, outcome: RunOutcome): void {
    const job = this.#running.get(run);
    if (job === undefined) return;
    this.#running.delete(run);
    this.#active[poolOf(job)].delete(job);
    if (this.#isUnitAfterAll(job, outcome)) {
      job.asUnit = true;
      this.#start(job);
      return;
    }
    const { resource } = job.request;
    const queue = this.#queueOf(resource);
    if (queue.running === job) queue.running = null;
    job.run = "";
    this.#noteDevice(job, outcome);
    if (job.cancelled !== "no") this.#reportCancelled(job);
    else if (job.again) {
      job.again = false;
      this.#enqueue(queue, job);
    } else this.#settle(queue, job, outcome);
    this.#promote(queue);
    if (isEmpty(queue)) this.#resources.delete(resource);
  }

  /** `service:NAME` is an init script if there is one, else a systemd unit. */
  #isUnitAfterAll(job: Job, outcome: RunOutcome): boolean {
    const missing = outcome.outcome === "failed" && outcome.errno === "ENOENT";
    const service = job.request.agent.class === "service" && !job.asUnit;
    return missing && service && job.cancelled === "no";
  }

  #settle(queue: ResourceQueue, job: Job, outcome: RunOutcome): void {
    const { request, last } = job;
    const agent = job.asUnit ? { ...request.agent, class: "systemd" } : request.agent;
    const verdict = this.#unhealthy.overrule(job, judge({ ...request, agent }, outcome));
    if (last?.rc !== verdict.rc) job.lastRcChangeMs = job.started.wallMs;
    if (last?.rc !== verdict.rc || last.status !== verdict.status) {
      job.last = verdict;
      this.#report(job, verdict, outcome);
    }
    if (queue.recurring.get(jobKey(request)) === job) {
      job.state = "idle";
      job.dueMs = this.#now.monotonicMs + request.intervalMs;
      this.#awaitNextRun(queue, job);
    }
  }

  #awaitNextRun(queue: ResourceQueue, job: Job): void {
    const delayMs = Math.round(job.early.nextMs(job.dueMs) - this.#now.monotonicMs);
    if (delayMs > 0) this.#setTimer(job, delayMs, () => this.#enqueue(queue, job));
    else this.#runNow(queue, job);
  }

  /** A run that is under way may have looked too early, so another one follows it. */
  #monitorEarly(resource: string, hasFailedBefore: boolean): void {
    const queue = this.#resources.get(resource);
    const job = queue && mainMonitor(queue);
    if (queue === undefined || job === undefined || !job.early.want(hasFailedBefore)) return;
    this.#log(
      "info",
      `The monitor of ${resource} runs early, because a process has ended or an address is gone. ` +
        "This alone is not a failure (see the meta attribute muster-watch).",
    );
    if (job.state === "idle") this.#awaitNextRun(queue, job);
  }

  /** The failure is reported at once, because the agent's monitor may hang with its service. */
  #health(resource: string, failure: HealthFailure | null): void {
    if (failure === null) {
      if (this.#unhealthy.end(resource)) this.#take({ type: "recheck", resource });
      return;
    }
    this.#unhealthy.begin(resource, failure);
    for (const job of this.#resources.get(resource)?.recurring.values() ?? []) {
      const verdict = job.last && this.#unhealthy.overrule(job, job.last);
      if (verdict === null || verdict === job.last) continue;
      Object.assign(job, { last: verdict, lastRcChangeMs: this.#now.wallMs });
      this.#report(job, verdict, { outcome: "exited", code: 0, stdout: "", stderr: "", runMs: 0 });
    }
  }

  #noteDevice(job: Job, outcome: RunOutcome): void {
    const { request } = job;
    if (request.agent.class !== "stonith" || outcome.outcome !== "exited") return;
    if (request.action === "start" && outcome.code === 0) {
      this.#startedDevices.add(request.resource);
    } else if (request.action === "stop") {
      this.#startedDevices.delete(request.resource);
    }
  }

  /** Gives the result, as soon as the agent's meta-data is known or known not to be had. */
  #report(job: Job, verdict: Verdict, outcome: RunOutcome): void {
    const { request } = job;
    const result = {
      request,
      ...verdict,
      output: outcome.stdout,
      queueTimeMs: Math.round(job.started.monotonicMs - job.queued.monotonicMs),
      execTimeMs: outcome.runMs,
      lastRunMs: job.started.wallMs,
      lastRcChangeMs: job.lastRcChangeMs,
    };
    this.#metadata.whenKnown(request, (metadata) => {
      this.#effects.push({ type: "result", result: { ...result, metadata } });
    });
  }

  #reportCancelled(job: Job): void {
    if (job.cancelled === "silent") return;
    const result = {
      request: job.request,
      status: OpStatus.CANCELLED,
      rc: NO_RC,
      exitReason: "",
      output: "",
      queueTimeMs: 0,
      execTimeMs: 0,
      lastRunMs: job.started.wallMs,
      lastRcChangeMs: job.lastRcChangeMs,
      metadata: null,
    };
    this.#effects.push({ type: "result", result });
  }

  #cancel(resource: string, key: string): void {
    const queue = this.#resources.get(resource);
    if (queue === undefined) return;
    const candidates = [...queue.recurring.values(), ...queue.waiting, ...queue.delayed];
    const job = candidates.find((candidate) => jobKey(candidate.request) === key);
    if (job !== undefined) this.#cancelJob(queue, job, "told");
  }

  #cancelJob(queue: ResourceQueue, job: Job, how: "told" | "silent"): void {
    const key = jobKey(job.request);
    if (queue.recurring.get(key) === job) queue.recurring.delete(key);
    job.cancelled = how;
    this.#unbegun.delete(job);
    if (job.state === "running") {
      // What it would say is of no interest; what waits behind it is.
      this.#effects.push({ type: "kill", run: job.run });
      return;
    }
    this.#unqueue(queue, job);
    this.#reportCancelled(job);
    this.#promote(queue);
  }

  /** Takes a job that is not running out of every list. */
  #unqueue(queue: ResourceQueue, job: Job): void {
    this.#clearTimer(job);
    queue.delayed.delete(job);
    queue.waiting = queue.waiting.filter((other) => other !== job);
    if (queue.running === job) queue.running = null;
    const pool = poolOf(job);
    this.#ready[pool] = this.#ready[pool].filter((other) => other !== job);
  }

  #cancelAll(resource: string, how: "told" | "silent"): void {
    const queue = this.#resources.get(resource);
    if (queue === undefined) return;
    const { running, recurring, waiting, delayed } = queue;
    const jobs = new Set([...recurring.values(), ...waiting, ...delayed]);
    // A one-shot operation under way ends by itself, and is reported.
    if (running?.state === "queued" && how === "silent") jobs.add(running);
    for (const job of jobs) this.#cancelJob(queue, job, how);
    if (isEmpty(queue)) this.#resources.delete(resource);
  }

  #runNow(queue: ResourceQueue, job: Job): void {
    if (job.state !== "idle") return;
    this.#clearTimer(job);
    this.#enqueue(queue, job);
  }

  /** A job has one timer at most: its start delay or its interval. */
  #setTimer(job: Job, delayMs: number, due: () => void): void {
    const id = `x${job.serial}`;
    this.#timers.set(id, due);
    this.#effects.push({ type: "set-timer", id, delayMs });
  }

  #clearTimer(job: Job): void {
    const id = `x${job.serial}`;
    if (this.#timers.delete(id)) this.#effects.push({ type: "clear-timer", id });
  }

  #timer(id: string): void {
    const due = this.#timers.get(id);
    // One that was cleared while it was on its way here.
    if (due === undefined) return;
    this.#timers.delete(id);
    due();
  }

  #log(level: "debug" | "info" | "warning", message: string): void {
    this.#effects.push({ type: "log", level, message });
  }
}
