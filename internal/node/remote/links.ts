import { type Instant, Ocf } from "../../base/mod.ts";
import { type CibChange, findNodeState } from "../../controller/mod.ts";
import {
  type ExecutorEffect,
  type ExecutorEvent,
  type OperationResult,
  OpStatus,
  type RunOutcome,
} from "../../executor/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { Complaints } from "../complaints.ts";
import type { LocalOrder } from "../group/messages.ts";
import type { LocalOutcome } from "../local-resources.ts";
import type { LocalAnswer, WatchLine } from "../tools/local.ts";
import type { NodeEffect, NodeEvent } from "../types.ts";
import { AbsentNodes, type AbsentOptions } from "./absent.ts";
import { RECEIPT } from "./flow.ts";
import { RemoteLifecycle } from "./lifecycle.ts";
import { connectionLost, ended, linkAddress, newLink, type RemoteLink, succeeded } from "./link.ts";
import { DriverSession } from "./lrmd/driver-session.ts";
import { type FromRemote, readFromRemote } from "./messages.ts";
import { RemoteOutput } from "./output.ts";
import { type RemoteProtocol, sealedSession } from "./session.ts";
import {
  connectionSerial,
  downChanges,
  leftoversOfRemote,
  leftWithServices,
  missedChanges,
  upChanges,
} from "./state.ts";
import {
  connectionsToResume,
  isRecorded,
  lastParameters,
  leavesFromHere,
  leavingThrough,
  recordedMonitor,
  renewalChanges,
  staleFailureChanges,
  supersededConnections,
  unfinishedChanges,
} from "./takeover.ts";
import { RemoteTools, type RemoteToolsOptions } from "./tools.ts";
import { checkWatchdog, type WatchdogCheckOptions } from "./watchdog-check.ts";

type RemoteEffect = Extract<ExecutorEffect, { type: "remote" }>;
type RemoteEvent = Extract<NodeEvent, { type: "remote" }>["event"];

/** A DC that has sent actions over a lost connection for this long does not go by its failure. */
const UNHEEDED_MS = 5_000;

export interface RemoteLinksOptions
  extends RemoteToolsOptions,
    AbsentOptions,
    WatchdogCheckOptions {
  nodeName: string;
  /** A remote node that joins wants to be in standby, or online. */
  startState?(node: string, state: string | undefined): void;
  now(): Instant;
  emit(effect: NodeEffect): void;
  execute(event: ExecutorEvent): void;
  /** Records an outcome; orders to the executor inside it were taken out before. */
  record(outcome: LocalOutcome, done: ((error: string | null) => void) | null): void;
  /** Stops a connection, and records that, without the DC having asked. */
  stop(node: string): void;
  /** Records a connection as failed. */
  fail(node: string): void;
  result(node: string, result: OperationResult): void;
  isDeleted(resource: string): boolean;
  /** Its connection has a recurring monitor at present. */
  isMonitored(node: string): boolean;
  stopsOrphans(node: string): boolean;
  /** These operations wait for their turn on a remote node. */
  queued(transitionKeys: string[]): void;
  /** The DC breaks its transition off for it, unless the reason is `state`. */
  change(changes: CibChange[], reason?: "state"): void;
  /** Forgets the node's transient attributes everywhere. */
  forgetAttributes(node: string): void;
  setAttribute(node: string, name: string, value: string): void;
}

/**
 * This node's connections to remote nodes: what ocf:pacemaker:remote stands for. Operations for a
 * remote node go over its connection, results come back over it, and its tools are answered here.
 */
export class RemoteLinks {
  readonly #options: RemoteLinksOptions;
  readonly #output: RemoteOutput;
  readonly #lifecycle: RemoteLifecycle;
  readonly #tools: RemoteTools;
  readonly #absent: AbsentNodes;
  readonly #drops = new Complaints((line) => this.#output.log("warning", line));
  readonly #links = new Map<string, RemoteLink>();

  constructor(options: RemoteLinksOptions) {
    this.#options = options;
    this.#output = new RemoteOutput((effect) => options.emit(effect));
    this.#tools = new RemoteTools(options, (link, message) => this.#output.tell(link, message));
    this.#absent = new AbsentNodes(options, this.#output);
    const lifecycle = {
      nodeName: options.nodeName,
      monotonicMs: () => options.now().monotonicMs,
      dropped: (link: RemoteLink) => this.#dropped(link),
      isAwaited: ({ name, resources }: RemoteLink) =>
        resources.awaitedKeys.size > 0 || options.isMonitored(name),
      lost: (link: RemoteLink) => {
        link.watched &&= options.isMonitored(link.name);
        if (this.#mayGo(link)) options.stop(link.name);
        else options.execute({ type: "recheck", resource: link.name });
      },
      abandoned: ({ name }: RemoteLink) => {
        this.#links.delete(name);
        this.#absent.expect(name);
      },
    };
    this.#lifecycle = new RemoteLifecycle(lifecycle, this.#output);
  }

  // --- The connection as a resource -----------------------------------------------------------

  /** An operation on the connection. Its end is told to the executor. */
  operate(effect: RemoteEffect): void {
    const { run, resource, parameters, timeoutMs } = effect;
    const link = this.#links.get(resource);
    switch (effect.operation) {
      case "start":
      case "migrate_from":
        this.#start(effect);
        return;
      case "stop":
        this.#stop(resource);
        this.#finish(run, succeeded);
        return;
      case "probe":
        this.#finish(run, this.#probe(link));
        return;
      case "monitor":
        if (link === undefined) this.#finish(run, ended(Ocf.notRunning, ""));
        else this.#monitor(link, run, timeoutMs);
        return;
      case "migrate_to":
        if (link !== undefined) link.handedOver = true;
        this.#finish(run, succeeded);
        return;
      case "reload":
        if (link !== undefined)
          link.address = linkAddress(resource, parameters, this.#options.port);
        this.#finish(run, succeeded);
        return;
    }
  }

  #finish(run: string, outcome: RunOutcome): void {
    this.#options.execute({ type: "run-done", run, outcome });
  }

  #start({ run, resource, operation, parameters, timeoutMs }: RemoteEffect): void {
    const known = this.#links.get(resource);
    if (known?.phase === "up") {
      this.#finish(run, succeeded);
      return;
    }
    const link = newLink(
      resource,
      linkAddress(resource, parameters, this.#options.port),
      operation === "start",
    );
    const patience = this.#absent.patience(resource, timeoutMs);
    link.attemptsLeft = patience.attempts;
    this.#links.set(resource, link);
    this.#wait(link, run, operation === "start" ? "start" : "migrate_from", patience.ms);
    this.#lifecycle.connect(link);
  }

  /** With the history the cluster has forgotten a loss or a migration. */
  #probe(link: RemoteLink | undefined): RunOutcome {
    // The daemon has hung up for its next driver.
    const replaced = link?.phase === "lost" && link.handedOver;
    if (replaced) this.#links.delete(link.name);
    if (link === undefined || replaced) return ended(Ocf.notRunning, "");
    link.handedOver = false;
    if (link.phase !== "lost") return succeeded;
    // "Not running" would mean an orderly end.
    link.watched = false;
    return connectionLost;
  }

  #monitor(link: RemoteLink, run: string, timeoutMs: number): void {
    link.watched = true;
    if (link.phase === "lost") {
      this.#finish(run, connectionLost);
      return;
    }
    link.patienceMs = timeoutMs;
    this.#wait(link, run, "monitor", timeoutMs);
    if (link.phase === "up") this.#lifecycle.ping(link, true);
  }

  #wait(
    link: RemoteLink,
    run: string,
    operation: "start" | "migrate_from" | "monitor",
    timeoutMs: number,
  ): void {
    const beganMs = this.#options.now().monotonicMs;
    // The DC dates an operation by how long it took: a failed migration is older than the stops it causes.
    const done = (outcome: RunOutcome): void =>
      this.#finish(run, { ...outcome, runMs: this.#options.now().monotonicMs - beganMs });
    this.#lifecycle.wait(link, run, operation, timeoutMs, done);
  }

  #stop(name: string): void {
    const link = this.#links.get(name);
    if (link === undefined) return;
    // A migration was given up: nobody else would record the end, or finish its shutdown.
    link.handedOver &&= !leavesFromHere(this.#options.cib(), this.#options.uuid, name);
    const inOrder = link.phase === "up" && !link.overdue;
    if (inOrder && !link.handedOver) this.#output.tell(link, { kind: "bye" });
    this.#lifecycle.drop(link);
    this.#links.delete(name);
    if (link.handedOver) return;
    this.#options.forgetAttributes(name);
    // The transition may go on to connect elsewhere. A new one would restart a guest that has no driver.
    this.#options.change(downChanges(this.#options.cib(), name, inOrder), "state");
  }

  #appeared(link: RemoteLink, keepsAttributes: boolean): void {
    if (!keepsAttributes) this.#options.forgetAttributes(link.name);
    const cib = this.#options.cib();
    this.#options.change([
      ...staleFailureChanges(cib, link.name),
      ...upChanges(cib, link, keepsAttributes),
      ...leftoversOfRemote(cib, link.name),
    ]);
  }

  #resumed(link: RemoteLink): void {
    const state = this.#stateOf(link);
    link.resources.adoptFailures(state);
    const changes = unfinishedChanges(link.name, state);
    const unfinished = changes.length > 0;
    if (unfinished) changes.push(...leftoversOfRemote(this.#options.cib(), link.name));
    if (link.session?.stock === true) {
      link.inherited = state?.clone() ?? null;
      changes.push(...renewalChanges(link, state));
    }
    // The DC decides anew after a migration. To break that off would restart guests that have no driver.
    const migrates = link.runs.values().some(({ operation }) => operation === "migrate_from");
    if (changes.length > 0)
      this.#options.change(changes, migrates && !unfinished ? "state" : undefined);
  }

  #stateOf({ name }: RemoteLink): Element | null {
    return findNodeState(this.#options.cib(), name);
  }

  /** In maintenance a node goes as it likes: nothing is moved first, and it is no failure. */
  #mayGo(link: RemoteLink): boolean {
    return !link.handedOver && this.#stateOf(link)?.get("node_in_maintenance") === "1";
  }

  #dropped(link: RemoteLink): void {
    this.#tools.gone(link);
    this.#lifecycle.failWaiting(link);
    for (const outcome of link.resources.abandon()) this.#options.record(outcome, null);
  }

  // --- What the host, the clock and the cluster tell ------------------------------------------

  /** The host tells of a connection. */
  event(id: string, event: RemoteEvent): void {
    const link = [...this.#links.values()].find((each) => each.id === id);
    if (link === undefined) {
      if (event.type === "opened") this.#absent.opened(id);
    } else if (event.type === "opened") this.#opened(link, event.protocol);
    else if (event.type === "message") link.session?.receive(event.payload);
    else this.#lifecycle.closed(link, event.reason);
  }

  #opened(link: RemoteLink, protocol: RemoteProtocol): void {
    const { now } = this.#options;
    const ends = {
      write: (payload: string) => this.#output.write(link, payload),
      deliver: (message: FromRemote) => this.#message(link, message),
      drop: (why: string) =>
        this.#drops.tell(`Dropped a message of ${link.name}: ${why}`, now().monotonicMs),
      wallMs: () => now().wallMs,
      recorded: (key: string) =>
        link.handedOver
          ? null
          : (recordedMonitor(this.#stateOf(link), key) ?? recordedMonitor(link.inherited, key)),
      // Pacemaker's daemon leaves it to the old driver to hang up.
      newClient: () => {
        if (link.handedOver) this.#lifecycle.lost(link, "its next driver has connected");
      },
      refused: (why: string) => {
        this.#output.close(link);
        this.#lifecycle.closed(link, why);
      },
    };
    const sealed = protocol === "sealed";
    link.session = sealed ? sealedSession(readFromRemote, ends) : new DriverSession(ends);
    this.#lifecycle.opened(link);
  }

  timer(id: string): void {
    const [what, name = "", run = ""] = id.split(":");
    const link = this.#links.get(name);
    if (link !== undefined) this.#lifecycle.timer(link, what, run);
    else if (what === "knock") this.#absent.knock(name);
  }

  /** A node was fenced: whatever its connection looks like, nobody is there any more. */
  fenced(name: string): void {
    const link = this.#links.get(name);
    if (link?.phase === "up") this.#lifecycle.lost(link, "it was fenced");
    // Nobody is left to end their shutdown, which would keep them away for good.
    for (const remote of leavingThrough(this.#options.cib(), name))
      this.#options.forgetAttributes(remote);
  }

  /** The cluster waits for a node's watchdog, which sbd feeds for as long as it reaches the cluster. */
  selfFence(name: string): void {
    const link = this.#links.get(name);
    if (link !== undefined && link.phase !== "lost")
      this.#lifecycle.lost(link, "it is to fence itself");
  }

  /**
   * An engine before this one held connections, as the CIB has it: they are made again, and what
   * runs on those nodes goes on.
   */
  takeOver(cib: Element, uuid: string, adopt: (resource: Element) => void): void {
    this.#absent.recall();
    for (const resource of connectionsToResume(cib, uuid)) {
      const { id } = resource;
      if (this.#links.has(id)) continue;
      adopt(resource);
      this.#output.log("notice", `Taking over the connection to remote node ${id}`);
      const link = newLink(id, linkAddress(id, lastParameters(cib, id), this.#options.port), false);
      link.resources.continueAfter(findNodeState(cib, id));
      this.#links.set(id, link);
      this.#lifecycle.takeOver(link);
    }
  }

  /** Back from a split: to have lost a connection to its next driver is no failure of that node. */
  giveWay(cib: Element, forget: (resource: string) => void): void {
    for (const name of supersededConnections(cib, this.#options.uuid, [...this.#links.values()])) {
      this.#output.log("notice", `Another node drives remote node ${name} now`);
      // First, to call off the monitor that would fail.
      forget(name);
      const link = this.#links.get(name);
      if (link !== undefined) this.#lifecycle.drop(link);
      this.#links.delete(name);
    }
  }

  /** Back from a split: what was done on the nodes that are still driven from here. */
  missedHistory(cib: Element): CibChange[] {
    const driven = [...this.#links.values()].filter(
      ({ phase, handedOver }) => phase === "up" && !handedOver,
    );
    return driven.flatMap((link) => missedChanges(cib, link));
  }

  // --- Operations on the remote node ----------------------------------------------------------

  /** Carries out an action for a remote node; false when it is not connected to here. */
  execute(node: string, xml: string, transitionKey: string, notifies = false): boolean {
    const link = this.#links.get(node);
    if (link?.phase === "lost" && !(link.handedOver && notifies)) this.#reportLoss(link);
    if (link?.phase !== "up") return false;
    const outcome = link.resources.execute(xml, transitionKey, this.#options.now().wallMs);
    this.#carryOut(link, outcome, null);
    return true;
  }

  /**
   * The DC would send an action for ever: a connection that is due to stop gets no monitor, the
   * failure of a monitor may be ignored, and a migration may have lost its target.
   */
  #reportLoss(link: RemoteLink): void {
    const nowMs = this.#options.now().monotonicMs;
    link.refusingSinceMs ??= nowMs;
    if ((link.watched || link.handedOver) && nowMs - link.refusingSinceMs < UNHEEDED_MS) return;
    link.watched = true;
    link.refusingSinceMs = nowMs;
    this.#options.fail(link.name);
  }

  /** What a tool asks of a remote node; false when it is not connected to here. */
  order(node: string, order: LocalOrder, done: (error: string | null) => void): boolean {
    const link = this.#links.get(node);
    if (link === undefined || leftWithServices(this.#options.cib(), node)) return false;
    const leftovers = leftoversOfRemote(this.#options.cib(), node);
    if (leftovers.length > 0) this.#options.change(leftovers, "state");
    this.#carryOut(link, link.resources.order(order, this.#options.now().wallMs), done);
    this.#probeDeleted(link, !this.#options.stopsOrphans(node));
    return true;
  }

  /** Everything on the nodes that are connected to here is probed again. */
  reprobe(): void {
    for (const name of this.#links.keys()) this.order(name, { order: "reprobe" }, () => {});
  }

  /** Looks for deleted resources on the nodes that are connected to here. */
  probeDeleted(): void {
    for (const link of this.#links.values()) this.#probeDeleted(link);
  }

  #probeDeleted(link: RemoteLink, letGo = false): void {
    if (link.phase !== "up" || link.handedOver) return;
    const outcome = link.resources.probeDeleted(this.#options.isDeleted, letGo);
    if (outcome.executor.length > 0) this.#carryOut(link, outcome, null);
  }

  #carryOut(
    link: RemoteLink,
    outcome: LocalOutcome,
    done: ((error: string | null) => void) | null,
  ): void {
    const { executor: events } = outcome;
    this.#options.record({ ...outcome, executor: [] }, done);
    if (events.length > 0) this.#output.tell(link, { kind: "order", events });
  }

  #message(link: RemoteLink, message: FromRemote): void {
    this.#lifecycle.heard(link);
    switch (message.kind) {
      case "welcome":
        this.#welcome(link, message);
        return;
      case "pong":
        if (message.number === RECEIPT) this.#tools.receipt(link);
        else this.#lifecycle.pong(link, message.number);
        checkWatchdog(link, this.#options);
        return;
      case "result":
        this.#result(link, message.result);
        return;
      case "queued":
        this.#options.queued([
          ...link.resources.awaitedKeys.intersection(new Set(message.transitionKeys)),
        ]);
        return;
      case "stopping": {
        this.#output.log("notice", `Remote node ${link.name} asks to be shut down`);
        if (this.#mayGo(link)) return this.#options.stop(link.name);
        const now = String(Math.floor(this.#options.now().wallMs / 1000));
        this.#options.setAttribute(link.name, "shutdown", now);
        return;
      }
      case "request":
      case "watch":
      case "request-gone":
      case "watch-gone":
        this.#tools.message(link, message);
        return;
    }
  }

  #welcome(link: RemoteLink, welcome: Extract<FromRemote, { kind: "welcome" }>): void {
    if (link.phase !== "connecting") return;
    if (link.fresh) this.#options.startState?.(link.name, welcome.startState);
    const state = this.#stateOf(link);
    // The scheduler reads what stays of its history in the order of the call ids.
    link.resources.continueAfter(state);
    link.resources.inherit(welcome.running ?? []);
    // Only the node that drove it has died: what agents have set, promotion scores too, still holds.
    const ranOn = welcome.restarted === false && state?.get("in_ccm") === "true";
    const anew = link.fresh || welcome.restarted === true;
    link.serial = connectionSerial(state) + Number(anew);
    if (anew) this.#appeared(link, ranOn);
    else this.#resumed(link);
    this.#lifecycle.welcome(link);
    for (const result of welcome.failing ?? []) {
      if (!isRecorded(state, result)) this.#result(link, result);
    }
    this.#probeDeleted(link);
  }

  #result(link: RemoteLink, result: OperationResult): void {
    const deleted = this.#options.isDeleted(result.request.resource);
    this.#carryOut(link, link.resources.result(result, deleted), null);
    if (result.status !== OpStatus.CANCELLED) this.#options.result(link.name, result);
  }

  /** True when it was a remote tool that had asked. */
  answer(id: number, answer: LocalAnswer): boolean {
    return this.#tools.answer(id, answer);
  }

  line(id: number, line: WatchLine): boolean {
    return this.#tools.line(id, line);
  }
}
