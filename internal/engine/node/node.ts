import type { Instant } from "../../foundations/base/mod.ts";
import type { RingEvent } from "../../foundations/ports/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { RunOutcome } from "../executor/mod.ts";
import type { Effect } from "./effects.ts";
import { expireJobs } from "./job-expiry.ts";
import { Parts } from "./parts.ts";
import type { NodeEffect, NodeEvent, NodeOptions } from "./types.ts";

/**
 * One cluster node: the pure modules put together. Events in, effects out; no clock, socket, file or
 * process of its own, so that the simulator runs the same code as the engine.
 */
export class Node {
  readonly #parts: Parts;

  constructor(options: NodeOptions) {
    this.#parts = new Parts(options);
  }

  /** The CIB held; read only. */
  get cib(): Element {
    return this.#parts.cib;
  }

  get dcState(): string {
    return this.#parts.leadership.state;
  }

  /** This member and its peers hold the same CIB. */
  get synced(): boolean {
    return this.#parts.group.synced;
  }

  /** Changes of this node that are ordered, held back or written, and not answered. */
  get waitingChanges(): number {
    return this.#parts.group.outbox.waiting;
  }

  /** Messages of this node that are on their way round the ring. */
  get backlog(): number {
    return this.#parts.group.backlog;
  }

  get dcName(): string | null {
    return this.#parts.leadership.dcName;
  }

  /** Takes one event; gives what is to be done, in order. */
  step(event: NodeEvent, now: Instant): NodeEffect[] {
    const { absentPeers, changes, effects, leaving } = this.#parts;
    const todo: NodeEffect[] = [];
    // The alerts about its last moments outlive the node.
    const ofAlert = event.type === "run-done" && event.run.startsWith("al/");
    if (leaving.exited && !ofAlert) return todo;
    this.#parts.now = now;
    effects.afterwards(() => this.#take(event));
    effects.afterwards(() => changes.persist());
    if (event.type === "ring") effects.afterwards(() => absentPeers.note());
    if (event.type === "ring" || event.type === "stop")
      effects.afterwards(() => this.#parts.idleNote.update());
    for (let effect = effects.take(); effect !== undefined; effect = effects.take()) {
      try {
        this.#carryOut(effect, todo);
      } catch (error) {
        // A message reaches all nodes, and can be sent again: to end here would stop the cluster.
        if (!isMessage(event)) throw error;
        this.#parts.tripped(error);
      }
    }
    return todo;
  }

  /** What is for the world goes to `todo`. */
  #carryOut(effect: Effect, todo: NodeEffect[]): void {
    const { attributes, controller, executor, fencer, group, remotes } = this.#parts;
    switch (effect.type) {
      case "to-controller":
        return controller.step(effect.event);
      case "to-executor":
        return executor.step(effect.event);
      case "to-fencer":
        return fencer.step(effect.event);
      case "to-attributes":
        return attributes.step(effect.event);
      case "from-controller":
        return controller.translate(effect.effect);
      case "from-executor":
        return executor.translate(effect.effect);
      case "from-fencer":
        return fencer.translate(effect.effect);
      case "from-attributes":
        return attributes.translate(effect.effect);
      case "send":
        return group.send(effect.message);
      case "change":
        return group.change(effect.message, effect.done, effect.lasting);
      case "resume":
        return effect.resume();
      case "log":
        todo.push(effect);
        return effect.event && this.#parts.incidents.see(effect.event);
      // Tools of remote nodes are answered by way of their connection.
      case "answer":
        if (!remotes.answer(effect.id, effect.answer)) todo.push(effect);
        return;
      case "watch-line":
        if (!remotes.line(effect.id, effect.line)) todo.push(effect);
        return;
      default:
        todo.push(effect);
    }
  }

  #take(event: NodeEvent): void {
    const { changes, effects, leaving, remotes, requests, watchers } = this.#parts;
    switch (event.type) {
      case "start":
        return this.#start();
      case "ring":
        return this.#onRing(event.event);
      case "request":
        return requests.handle(event.id, event.command, event.body, event.peer);
      case "request-gone":
        return requests.gone(event.id);
      case "watch":
        return watchers.add(event.id, event.what, event.peer);
      case "watch-gone":
        return watchers.remove(event.id);
      case "timer":
        return this.#onTimer(event.id);
      case "scheduled":
        return effects.toController(event);
      case "look-planned":
        return this.#parts.emptying.planned(event.round, event.look);
      case "found":
        return this.#parts.searches.found(event.found);
      case "persisted":
        return changes.persisted(event.sequence, event.error);
      case "run-done":
        return this.#onRunDone(event.run, event.outcome);
      case "unit-crashed":
      case "unit-started":
      case "unit-job":
      case "service-changed":
      case "address-added":
        return this.#parts.executor.noticed(event);
      case "health-sample":
        return this.#parts.health.sampled(event.id, event.report);
      case "remote":
        return remotes.event(event.link, event.event);
      case "sbd-disks":
        return this.#parts.sbdAttribute.update(event.disks);
      case "disk-state":
        return this.#parts.diskTrouble.update(event.trouble);
      case "clock-stepped":
        return this.#onClockStepped();
      case "stop":
        return leaving.stop(event.withRing);
      case "contact":
        return this.#parts.lease.answered(event.askedMs, event.contact);
    }
  }

  #start(): void {
    const { effects, fencer, options } = this.#parts;
    const { nodeName: node, nodeId: id, lastEngineLeftServices: restarted } = options;
    effects.record({
      kind: "engine-started",
      node,
      id,
      restarted,
      lastAliveMs: options.lastAliveMs,
    });
    this.#parts.lease.configure();
    fencer.startWatchdog();
  }

  #onClockStepped(): void {
    const { cib, effects, group } = this.#parts;
    effects.record({ kind: "clock-stepped" });
    this.#parts.dcClock.stepped();
    effects.toController({ type: "timer", id: "recheck" });
    if (group.synced) effects.toFencer({ type: "cib", cib });
  }

  #onRing(event: RingEvent): void {
    const { group, membership } = this.#parts;
    switch (event.type) {
      case "hello":
        return membership.ringFound(event);
      case "membership":
        return group.membership(event);
      case "message":
        return group.payload(event.from, event.payload);
      case "quorum":
        return membership.ringChanged(event.quorum);
      case "silent":
        return this.#parts.fencer.silent(event.silence);
      case "closed":
        return membership.ringLost(event.reason);
    }
  }

  /** A run's id begins with whose it is. */
  #onRunDone(run: string, outcome: RunOutcome): void {
    const { alerts, effects } = this.#parts;
    const event = { type: "run-done" as const, run: run.slice(2), outcome };
    if (run.startsWith("al/")) alerts.done(run, outcome);
    else if (run.startsWith("incident/")) this.#parts.incidents.done(run, outcome);
    else if (run.startsWith("x/")) effects.toExecutor(event);
    else effects.toFencer(event);
  }

  /** A timer's id begins with whose it is. */
  #onTimer(id: string): void {
    const { effects, remotes, waiting } = this.#parts;
    const colon = id.indexOf(":");
    const event = { type: "timer" as const, id: id.slice(colon + 1) };
    switch (id.slice(0, colon)) {
      case "dc":
        return effects.toController(event);
      case "x":
        return effects.toExecutor(event);
      case "f":
        return effects.toFencer(event);
      case "a":
        return effects.toAttributes(event);
      case "r":
        return remotes.timer(event.id);
      case "remote-health":
        return this.#parts.remoteHealth.review(event.id);
      case "stray":
        return this.#parts.executor.strays.timer(event.id);
      case "wait":
        return waiting.timedOut(id);
      case "node":
        return this.#onOwnTimer(event.id);
    }
  }

  #onOwnTimer(id: string): void {
    const { group, leaving, membership, watchdog } = this.#parts;
    switch (id) {
      case "persist":
        return group.outbox.retry();
      case "watchdog":
        this.#parts.lastVotes.tick();
        this.#parts.emptying.tick();
        this.#parts.lease.tick();
        this.#parts.leftRunningMarks.review();
        this.#parts.remotePromises.tick();
        watchdog?.due();
        return leaving.leaveIfSpared();
      case "quorum-seen":
        return membership.quorumSeen();
      case "health":
        return this.#parts.health.review();
      case "takeovers":
        return this.#parts.takeovers.review();
      case "reminder":
        return this.#parts.takeovers.remind();
      case "load":
        return this.#parts.jobLimits.measure();
      case "watchers":
        return this.#parts.watchers.gathered();
      case "searches":
        return this.#parts.searches.rested();
      case "jobs":
        return expireJobs(this.#parts);
      case "incidents":
        return this.#parts.incidents.tick();
      case "held":
        return group.outbox.refuseQueued();
      case "stop-alone":
      case "unprobed":
      case "escalate":
        return leaving.timer(id);
    }
  }
}

/** Whether somebody outside has chosen what the event holds. */
function isMessage(event: NodeEvent): boolean {
  if (event.type === "ring" || event.type === "remote") return event.event.type === "message";
  return event.type === "request" || event.type === "watch" || event.type === "found";
}
