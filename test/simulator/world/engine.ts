import type { RunOutcome } from "../../../internal/engine/executor/mod.ts";
import {
  type LocalAnswer,
  type LocalCommand,
  Node,
  type NodeEffect,
  type NodeEvent,
  runSearch,
  type StoredCib,
  Timers,
  watcherOptions,
} from "../../../internal/engine/node/mod.ts";
import { lookOf, schedule } from "../../../internal/engine/scheduler/mod.ts";
import { localTime } from "../../../internal/foundations/base/mod.ts";
import { upgradeCib } from "../../../internal/foundations/cib/mod.ts";
import type { RingQuorum } from "../../../internal/foundations/ports/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { SimulatedChecks } from "./clients/checks.ts";
import type { HeldCib } from "./disk.ts";
import type { Machine, MachineContext } from "./machine.ts";
import { malformedMessage } from "./malformed.ts";
import { BABBLE, SILENT } from "./world.ts";
import { timeZone } from "./zones.ts";

/** Time of a search in a Worker. */
const SEARCH_MS = 5;
/** Events that reach a process that does not run; what is beyond was lost by whoever sent it. */
const WAITING_LIMIT = 100_000;

/** One life of an engine. */
export class Engine {
  readonly node: Node;
  readonly #machine: Machine;
  readonly #pid: number;
  readonly #context: MachineContext;
  readonly #timers: Timers;
  readonly #checks: SimulatedChecks;
  readonly #answers = new Map<number, (answer: LocalAnswer) => void>();
  #requests = 0;
  #alive = true;
  /** Not scheduled by its machine: what reaches it meanwhile, in order. */
  #paused = false;
  /** Since when. */
  pausedMs = 0;
  stopping = false;
  /** Its ring has told it of quorum at some time. */
  hadQuorum = false;
  /** The last report of quorum that it has read. */
  quorum: RingQuorum | null = null;
  /** How many of those reports have said that it has none. */
  quorumLosses = 0;
  /** A broken copy follows each message that it sends. */
  garbles = false;
  /** What kills each of its agents at work, by run. */
  readonly #kills = new Map<string, () => void>();
  #waiting: NodeEvent[] = [];

  constructor(
    machine: Machine,
    pid: number,
    lastEngineLeftServices: boolean,
    held: HeldCib,
    context: MachineContext,
  ) {
    this.#machine = machine;
    this.#pid = pid;
    this.#context = context;
    const { random, nodes, queue } = context;
    const after = (delayMs: number, due: () => void) =>
      queue.after(delayMs * machine.clockRate, due);
    this.#timers = new Timers(after, (id) => this.step({ type: "timer", id }));
    this.#checks = new SimulatedChecks(machine, context, (id, report) =>
      this.step({ type: "health-sample", id, report }),
    );
    const ownWatchdog = context.watchdogMs === null ? null : { timeoutMs: context.watchdogMs };
    this.node = new Node({
      nodeId: machine.nodeId,
      nodeName: machine.name,
      pid,
      clusterName: "simulated",
      nodes,
      ...held,
      startedAt: machine.now,
      uptimeMs: () => machine.hostUptimeMs + machine.now.monotonicMs,
      lastEngineLeftServices,
      journal: new Map(machine.journal),
      dcVersion: "3.0.0-muster",
      watchdog: machine.sbd?.status ? watcherOptions(machine.sbd.status) : ownWatchdog,
      ocfRoot: "/usr/lib/ocf",
      runFolder: "/run",
      operationLimit: 4,
      agentEnv: { ...machine.defaults },
      forcedStarts: machine.forcedStarts,
      watchdogProof: machine.watchdogProof,
      usesDlm: () => machine.usesDlm,
      timeZone: timeZone(context.zone),
      random: () => random.uint32(),
      uuid: () => random.uuid(),
      fenceAgentInfo: () => context.fenceAgent,
    });
  }

  /** Timers that are set, and requests that were not answered. */
  get open(): { timers: number; requests: number } {
    return { timers: this.#timers.size, requests: this.#answers.size };
  }

  get paused(): boolean {
    return this.#paused;
  }

  get pid(): number {
    return this.#pid;
  }

  join(): void {
    this.step({ type: "start" });
    const { ring } = this.#context;
    ring.join(this.#machine.nodeId, this.#pid, (event) => {
      if (event.type === "quorum" && event.quorum.quorate) this.hadQuorum = true;
      this.step({ type: "ring", event });
    });
  }

  stop(): void {
    this.#alive = false;
    this.#timers.clear();
    this.#checks.close();
  }

  pause(): void {
    if (!this.#paused) this.pausedMs = this.#context.queue.nowMs;
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const event of waiting) this.step(event);
  }

  request(command: LocalCommand, body: unknown, answer: (answer: LocalAnswer) => void): void {
    this.#requests += 1;
    const id = this.#requests;
    this.#answers.set(id, answer);
    this.step({ type: "request", id, command, body, peer: { user: "root", pid: 1 } });
  }

  step(event: NodeEvent): void {
    if (!this.#alive) return;
    if (this.#paused) {
      if (this.#waiting.length < WAITING_LIMIT) this.#waiting.push(event);
      return;
    }
    if (event.type === "stop") this.stopping = true;
    if (event.type === "ring" && event.event.type === "quorum") {
      this.quorum = event.event.quorum;
      if (this.quorum.quorate) this.#machine.quorums += 1;
      else this.quorumLosses += 1;
    }
    for (const effect of this.#effects(event)) {
      if (this.#alive) this.#do(effect);
    }
  }

  /** A defect ends the process, which is a finding and no end of the simulation. */
  #effects(event: NodeEvent): NodeEffect[] {
    try {
      return this.node.step(event, this.#machine.now);
    } catch (error) {
      this.#context.defect(this.#machine, error);
      this.#machine.killEngine();
      this.#machine.respawn();
      return [];
    }
  }

  #do(effect: NodeEffect): void {
    this.#machine.onEffect?.(effect);
    switch (effect.type) {
      case "multicast":
        this.#multicast(effect.payload);
        return;
      case "answer":
        this.#answers.get(effect.id)?.(effect.answer);
        this.#answers.delete(effect.id);
        return;
      case "persist":
        this.#persist(effect.sequence, effect);
        return;
      case "note":
        if (effect.value === null) this.#machine.journal.delete(effect.key);
        else this.#machine.journal.set(effect.key, effect.value);
        return;
      case "search": {
        const found = runSearch(effect.cib, effect.search);
        this.#context.queue.after(SEARCH_MS, () => this.step({ type: "found", found }));
        return;
      }
      case "schedule":
        this.#schedule(effect.run, effect.cib);
        return;
      case "plan-look":
        this.#planLook(effect);
        return;
      case "run":
        this.#run(effect);
        return;
      case "health-watch":
        this.#checks.set(effect.id, effect.watch);
        return;
      case "run-fence":
        this.#runFence(effect);
        return;
      case "run-unit":
        this.#runUnit(effect);
        return;
      case "set-timer":
      case "clear-timer":
        this.#timers.do(effect);
        return;
      case "log":
        if (effect.defect) this.#context.defect(this.#machine, effect.message);
        if (effect.event !== undefined) this.#context.recorded(effect.event);
        // Every monitor of every minute would be told.
        if (effect.level === "debug") return;
        this.#context.log(this.#machine.name, effect.level, effect.message);
        return;
      case "expel":
        this.#context.expel(effect.nodeId);
        return;
      case "known-dead":
        this.#context.ring.knownDead(this.#machine.nodeId, effect.silence);
        return;
      case "ask-contact":
        this.#context.ring.contact?.(this.#machine.nodeId, effect.leaving, (contact) =>
          this.step({ type: "contact", askedMs: effect.askedMs, contact }),
        );
        return;
      case "panic":
        this.#context.queue.after(0, () => this.#machine.powerOff());
        return;
      case "exit":
        this.#machine.ended(effect.code, effect.clean);
        return;
      case "watchdog":
        this.#machine.watchdog(effect.order);
        return;
      case "sbd-report":
        this.#machine.sbd!.report = {
          ...effect.report,
          atMs: this.#context.queue.nowMs - this.#machine.suspendedMs,
        };
        return;
      case "kill":
        this.#kills.get(effect.run)?.();
        return;
      case "remote-connect":
      case "remote-send":
      case "remote-close":
        this.#context.remote(this.#machine, effect);
        return;
      case "watch-line":
      case "run-alert":
        return;
    }
  }

  #multicast(payload: Uint8Array): void {
    const { ring, random } = this.#context;
    const from = { nodeId: this.#machine.nodeId, pid: this.#pid };
    ring.multicast(from, payload);
    if (this.garbles) ring.multicast(from, malformedMessage(payload, random));
  }

  #persist(sequence: number, stored: StoredCib): void {
    // A machine without power writes nothing more; a write under way may or may not have landed.
    this.#machine.disk.write(stored, (error) => {
      if (this.#alive) this.step({ type: "persisted", sequence, error });
    });
  }

  /** The scheduler is pure, so it may run at once; its result is there when its thread is done. */
  #schedule(run: number, cib: Element): void {
    this.#context.scheduled(this.#machine, cib);
    const graph = this.#graphOf(cib);
    const error = graph === null ? "the scheduler failed" : null;
    const { queue } = this.#context;
    const takesMs = this.#machine.schedulerMs() + this.#machine.schedulerLagMs;
    if (this.#machine.schedulerLagMs > 0) this.#machine.scheduledUntilMs = queue.nowMs + takesMs;
    queue.after(takesMs, () => this.step({ type: "scheduled", run, graph, error }));
  }

  #planLook({ round, cib, node }: Extract<NodeEffect, { type: "plan-look" }>): void {
    const upgraded = upgradeCib(cib);
    const now = localTime(this.#machine.clockMs, timeZone(this.#context.zone));
    const look = upgraded.ok ? lookOf(upgraded.value, node, { ...now, rules: "muster" }) : null;
    this.#context.queue.after(this.#machine.schedulerMs() + this.#machine.schedulerLagMs, () =>
      this.step({ type: "look-planned", round, look }),
    );
  }

  #graphOf(cib: Element): Element | null {
    try {
      const upgraded = upgradeCib(cib);
      if (!upgraded.ok) throw new Error(upgraded.error.message);
      const now = localTime(this.#machine.clockMs, timeZone(this.#context.zone));
      const result = schedule(upgraded.value, { ...now, rules: "muster", namesTiedSets: true });
      for (const { kind, text } of result.violations()) {
        // Order constraints can close a cycle that no scheduler could avoid.
        if (kind !== "cycle" || cib.descendants("rsc_order").length === 0)
          throw new Error(`unsafe graph: ${text}`);
      }
      return result.graph;
    } catch (error) {
      this.#context.defect(this.#machine, error);
      return null;
    }
  }

  #runUnit(effect: Extract<NodeEffect, { type: "run-unit" }>): void {
    const kill = this.#machine.systemd.run(effect, (outcome) => {
      this.#kills.delete(effect.run);
      this.step({ type: "run-done", run: effect.run, outcome });
    });
    this.#kills.set(effect.run, kill);
  }

  #runFence(effect: Extract<NodeEffect, { type: "run-fence" }>): void {
    const { queue, world } = this.#context;
    const { run } = effect;
    const begunMs = queue.nowMs;
    const end = (outcome: "exited" | "timeout" | "signalled", code: number): void => {
      if (!this.#kills.delete(run)) return;
      const runMs = Math.round(queue.nowMs - begunMs);
      const printed = world.devicesBabble ? BABBLE : SILENT;
      this.step({ type: "run-done", run, outcome: { outcome, code, ...printed, runMs } });
    };
    this.#kills.set(run, () => queue.after(0, () => end("signalled", 9)));
    this.#context.fence(this.#machine.name, effect, (code) =>
      end(code === null ? "timeout" : "exited", code ?? 0),
    );
  }

  #run(effect: Extract<NodeEffect, { type: "run" }>): void {
    const { queue, world } = this.#context;
    const { name, agents } = this.#machine;
    const { action, env, run, timeoutMs } = effect;
    const takes = Math.min(world.begin(name, effect, queue.nowMs), timeoutMs);
    const real =
      action === "meta-data" ? undefined : world.realAgents.get(env["OCF_RESOURCE_INSTANCE"] ?? "");
    const cancel = (): void => {
      if (!agents.delete(cancel)) return;
      this.#kills.delete(run);
      for (const each of ends) each();
    };
    const end = (outcomeOf: () => RunOutcome): void => {
      if (!agents.has(cancel)) return;
      cancel();
      // The agent is a process of the machine: it ends its work although its engine died.
      this.#machine.whenRunning(() => this.step({ type: "run-done", run, outcome: outcomeOf() }));
    };
    const finish = (code?: number): void =>
      end(() => world.finish(name, effect, queue.nowMs, code));
    const ends =
      real === undefined
        ? [queue.after(takes, finish)]
        : [
            real(name, effect, (code) => queue.after(takes, () => finish(code))),
            queue.after(timeoutMs, () => end(() => world.timeOut(name, effect, queue.nowMs))),
          ];
    agents.add(cancel);
    this.#kills.set(run, () => {
      cancel();
      const outcome = world.interrupt(name, effect, queue.nowMs);
      queue.after(1, () => this.step({ type: "run-done", run, outcome }));
    });
  }
}
