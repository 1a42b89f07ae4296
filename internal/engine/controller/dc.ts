import { INFINITY_SCORE, Limits } from "../../foundations/base/mod.ts";
import { propertiesOf, recordedNodeName } from "../../foundations/cib/mod.ts";
import { recorded } from "../../foundations/events/mod.ts";
import { bootstrapChanges, propertyChange } from "./bootstrap.ts";
import { ActionRunner, endsGuest, endsRemote } from "./dc-actions.ts";
import type {
  ChangeReason,
  CibChange,
  DcEffect,
  DcEvent,
  DcOptions,
  DcView,
  HistoryResult,
} from "./dc-types.ts";
import { DeviceWork } from "./device-work.ts";
import { Forewarnings } from "./forewarnings.ts";
import { type GraphAction, movesRemote, readGraph } from "./graph.ts";
import { MigrationTargets, stillBusy, stillMigrating } from "./migrating.ts";
import { findNodeState, isRemoteNode } from "./node-state.ts";
import { staleShutdowns } from "./remote-shutdown.ts";
import { renumberChanges } from "./renumber.ts";
import { LOSS_MS, Roster } from "./roster.ts";
import { endsLock } from "./shutdown-lock.ts";
import { barredChanges } from "./split.ts";
import { SuppressedActions } from "./suppressed.ts";
import type { Transition } from "./transition.ts";
import { type LiveTransition, TICK_TIMER, Transitions } from "./transitions.ts";
import { Unannounced } from "./unannounced.ts";
import { type Wait, Waits } from "./waits.ts";

/** How long members may take to join before the DC goes on without them, unless configured. */
const INTEGRATION_MS = 30_000;
/** The same of a node's fencing: a decision without its record would fence it once more. */
const FENCED_MS = 2_000;
/** After a failure its fail count is awaited so long, since the scheduler needs both. */
const FAIL_COUNT_MS = 2_000;
/** An action that a node could not take leaves no history that would call for a new decision. */
const REFUSED_RETRY_S = 2;
/** Pauses after the scheduler has failed: it may have lacked memory, but so may the input be wrong. */
const SCHEDULER_RETRY_S = [2, 4, 8, 16, 32, 64];
const STALL_RETRIES = 3;
/**
 * After so many graphs in a row were outdated, a change of node attributes waits until the next one has begun.
 * Otherwise nothing would be done while some program writes them more often than the scheduler can run.
 */
const OUTDATED_RUNS = 3;

/** Changes of the CIB after which the scheduler runs again, with what the log says. */
const DECIDE_ANEW: Partial<Record<ChangeReason, string>> = {
  client: "configuration change",
  attributes: "attribute change",
  image: "CIB replaced",
  membership: "membership change",
};

/** How long a decision waits for `dc-version` to be in the CIB again. */
const DC_VERSION_MS = 2_000;
const FENCING_RETRY = "fencing-retry";
/** These waits only spare needless fencings and moves, and a side without quorum makes none. */
const NOT_FOR_STOPS: readonly Wait[] = ["start-up", "fencing-failed", "transition-delay"];

export type DcState =
  | "S_NOT_DC"
  | "S_INTEGRATION"
  | "S_POLICY_ENGINE"
  | "S_TRANSITION_ENGINE"
  | "S_IDLE";

/**
 * The designated controller: brings members in, has the scheduler decide whenever something
 * changed, walks what it decided, and records who is lost. A `step(event)` machine; all it knows
 * of the cluster beside its events is the CIB of the view.
 */
export class DesignatedController {
  #options: DcOptions;
  #out: DcEffect[] = [];
  #state: DcState = "S_NOT_DC";
  #joined = new Set<string>();
  readonly #waits: Waits;
  readonly #roster: Roster;
  /** Number of scheduler runs, and of transitions: each run that was walked has its own. */
  #run = 0;
  /** The first since the members last joined. */
  #firstRun = 0;
  #runPending = false;
  /** Runs in a row that gave no graph. */
  #failedRuns = 0;
  /** Graphs in a row that were outdated when they arrived. */
  #outdatedRuns = 0;
  /** Node attributes have changed during this run, whose graph is begun nevertheless. */
  #attributesWait = false;
  /** Transitions in a row that did a part of their work and stalled. */
  #stalls = 0;
  /** Something changed since the last run was asked for. */
  #wanted = false;
  readonly #transitions: Transitions;
  readonly #unannounced = new Unannounced();
  readonly #forewarnings = new Forewarnings();
  /** When time alone changes what the scheduler decides, seconds since 1970. */
  #recheckBy: number | null = null;
  readonly #targets = new MigrationTargets();
  /** The transition has let this node go, which stays until the rest of it is done. */
  #leaving = false;
  /** A node was lost or is being fenced, and the cluster has not come to rest since. */
  #isFailingOver = false;
  readonly #deviceWork = new DeviceWork();
  #actions: ActionRunner;
  #waiters: string[] = [];

  constructor(options: DcOptions) {
    this.#options = options;
    const isMember = (node: string) => this.#roster.members.some((member) => member.name === node);
    const emit = (effect: DcEffect): void => {
      if (effect.type === "shutdown" && effect.node === options.nodeName) this.#leaving = true;
      else this.#out.push(effect);
    };
    this.#actions = new ActionRunner(options, isMember, emit);
    this.#transitions = new Transitions(options, emit);
    this.#waits = new Waits(emit);
    this.#roster = new Roster(options, this.#waits, {
      emit,
      isFencing: (node) => this.#actions.isFencing(node),
      reconsider: (abortFor) => {
        if (abortFor !== null) this.#transitions.abort(abortFor);
        this.#wanted = true;
      },
    });
  }

  get state(): DcState {
    return this.#state;
  }

  step(event: DcEvent, view: DcView): DcEffect[] {
    this.#out = [];
    this.#dispatch(event, view);
    return this.#out;
  }

  #dispatch(event: DcEvent, view: DcView): void {
    if (event.type === "quorum") {
      this.#onQuorum(event, view);
      return;
    }
    if (event.type === "elected") {
      this.#onElected(event, view);
      return;
    }
    if (event.type === "migration-ordered") {
      this.#targets.ordered(event.action);
      return;
    }
    if (this.#state === "S_NOT_DC") {
      // To keep up: the DC has them probed.
      if (event.type === "result") this.#targets.reprobeAfter(event.result, view.cib);
      return;
    }
    switch (event.type) {
      case "deposed":
        this.#onDeposed();
        return;
      case "integrating":
        this.#roster.members = event.members;
        this.#integrate(view);
        return;
      case "left":
        this.#onLeft(event, view);
        return;
      case "joined":
        this.#onJoined(event.node, view);
        return;
      case "cib-changed":
        this.#onCibChanged(event.reason, view);
        return;
      case "scheduled":
        this.#onScheduled(event, view);
        return;
      case "result":
        this.#onResult(event.result, view);
        return;
      case "acknowledged":
        this.#onAcknowledged(event, view);
        return;
      case "queued":
        for (const key of event.transitionKeys)
          this.#actions.onQueued(key, this.#transitions.of(key));
        return;
      case "overwritten":
        this.#onOverwritten(event.nodes, view);
        return;
      case "fence-reply":
        this.#onFenceReply(event, view);
        return;
      case "fenced":
        this.#onFenced(event.target, event.action, view);
        return;
      case "wait-idle":
        if (this.#waiters.length < Limits.idleWaiters) this.#waiters.push(event.token);
        this.#flushWaiters();
        return;
      case "timer":
        this.#onTimer(event.id, view);
        return;
    }
  }

  // --- Becoming and ceasing to be DC ----------------------------------------------------------

  #onElected(event: Extract<DcEvent, { type: "elected" }>, view: DcView): void {
    this.#log("notice", `State transition: ${this.#options.nodeName} is the Designated Controller`);
    this.#roster.members = event.members;
    this.#roster.ring = new Set(event.ring);
    this.#transitions.forget();
    this.#runPending = false;
    this.#waits.releaseAll();
    if (event.fresh) this.#roster.waitForStartUp(event.uptimeMs, view);
    this.#integrate(view, event.joining);
    if (event.joining) return;
    for (const { uuid, name } of this.#roster.members) {
      if (findNodeState(view.cib, uuid)?.get("join") === "member") this.#joined.add(name);
    }
    this.#endIntegration();
    this.#startRun(view);
  }

  #onDeposed(): void {
    this.#state = "S_NOT_DC";
    this.#transitions.forget();
    this.#unannounced.forget();
    this.#forewarnings.forget();
    this.#runPending = false;
    this.#waits.releaseAll();
    this.#actions.reset();
    this.#deviceWork.forget();
    this.#out.push({ type: "clear-timer", id: "recheck" });
    // A tool asks the next DC again.
    this.#waiters = [];
  }

  /** All members join (again): their state and history go into the CIB that was agreed on. */
  #integrate(view: DcView, joining = true): void {
    this.#state = "S_INTEGRATION";
    this.#firstRun = this.#run + 1;
    this.#targets.note(view.cib);
    for (const node of this.#roster.answerable(view)) this.#unannounced.remember(node, view.cib);
    this.#roster.markEngineless(view);
    this.#bootstrap(view, joining);
    this.#roster.markAbsent(view);
    this.#joined.clear();
    for (const { transition } of this.#transitions.live)
      transition.abort(INFINITY_SCORE, "node join");
    this.#wanted = true;
    this.#roster.welcomeMembers();
    this.#waits.add("integration", integrationMs(view));
  }

  #bootstrap(view: DcView, joining = true): void {
    const renumbered = renumberChanges(view.cib, [
      ...this.#roster.members,
      ...this.#options.configured,
    ]);
    if (renumbered.length > 0) {
      this.#log(
        "notice",
        "The node ids in the CIB differ from those in corosync.conf: correcting the CIB",
      );
      this.#change("bootstrap", renumbered);
    }
    const self = this.#roster.members.find((node) => node.name === this.#options.nodeName);
    // A node that was added and never started would be fenced as unseen, ahead of the last DC's services.
    const configured = this.#options.configured.filter(
      ({ nodeId }) => joining || this.#roster.ring.has(nodeId),
    );
    const changes = bootstrapChanges(
      view.cib,
      { ...this.#options, configured },
      self?.uuid ?? "",
      this.#roster.quorate,
    );
    if (changes.length > 0) this.#change("bootstrap", changes);
  }

  #onOverwritten(nodes: string[], view: DcView): void {
    const whose = nodes.join(", ") || "remote or absent nodes";
    this.#log(
      "notice",
      `A change of the CIB overwrote the status of ${whose}: asking the nodes to report it again`,
    );
    this.#state = "S_INTEGRATION";
    this.#bootstrap(view);
    for (const node of [...nodes, this.#options.nodeName]) this.#joined.delete(node);
    this.#waits.add("integration", integrationMs(view));
  }

  #onJoined(node: string, view: DcView): void {
    this.#joined.add(node);
    this.#reprobe(this.#targets.reprobeAfterJoin(view.cib), "a service", view);
    if (!this.#waits.has("integration")) {
      this.#evaluate(`${node} joined`, view);
      return;
    }
    this.#endIntegration();
    if (!this.#waits.has("integration")) this.#evaluate("all members joined", view);
  }

  /** All members that there are have joined. */
  #endIntegration(): void {
    const all = this.#roster.members.every((member) => this.#joined.has(member.name));
    if (all) this.#waits.release("integration");
  }

  // --- Nodes that are lost --------------------------------------------------------------------

  #onLeft(event: Extract<DcEvent, { type: "left" }>, view: DcView): void {
    this.#roster.members = event.members;
    this.#joined.delete(event.node.name);
    this.#targets.note(view.cib);
    this.#isFailingOver = true;
    this.#deviceWork.forget(event.node.name);
    for (const { transition } of this.#transitions.live)
      this.#actions.onNodeLost(event.node.name, transition);
    this.#roster.left(event.node, event.nodeDown, view);
    this.#endIntegration();
    this.#pump(view);
  }

  #onQuorum(event: Extract<DcEvent, { type: "quorum" }>, view: DcView): void {
    const { quorate: had, ring: before } = this.#roster;
    this.#roster.setQuorum(event);
    if (this.#state === "S_NOT_DC") return;
    this.#roster.ringChanged(before, had, view);
    if (had === event.quorate) return;
    // A graph that is being calculated still counts on quorum.
    if (had && this.#runPending) this.#wanted = true;
    this.#transitions.abort(event.quorate ? "quorum acquired" : "quorum lost");
    this.#pump(view);
  }

  // --- Scheduling and walking -----------------------------------------------------------------

  #onCibChanged(reason: ChangeReason, view: DcView): void {
    if (reason === "attributes") this.#waits.release("fail-count");
    // It may be about the devices.
    if (reason === "client") this.#waits.release("fencing-failed");
    if (reason === "membership" || reason === "state") this.#waits.release("loss");
    if (reason === "fenced") this.#waits.release("fenced");
    if (reason === "bootstrap") this.#waits.release("dc-version");
    if (reason === "client") this.#restoreVersion(view);
    const why = DECIDE_ANEW[reason];
    if (reason === "attributes" && this.#runPending && this.#outdatedRuns >= OUTDATED_RUNS)
      this.#attributesWait = true;
    else if (why !== undefined) this.#evaluate(why, view);
    else this.#startRun(view);
  }

  /** Tools choose the scheduler's rules by `dc-version`, also for a saved input. A pushed configuration may lack ours. */
  #restoreVersion(view: DcView): void {
    const change = propertyChange(view.cib, { "dc-version": this.#options.dcVersion });
    if (change === null) return;
    this.#change("bootstrap", [change]);
    this.#waits.add("dc-version", DC_VERSION_MS);
  }

  /** Something changed: what is under way ends early, and the scheduler runs again. */
  #evaluate(reason: string, view: DcView): void {
    this.#wanted = true;
    this.#transitions.abort(reason);
    if (this.#transitions.any) this.#pump(view);
    else this.#startRun(view);
  }

  #startRun(view: DcView, delayed = false): void {
    if (this.#runPending || (this.#leaving && this.#transitions.any)) return;
    if (this.#transitions.keepsFreeSetWaiting)
      return this.#evaluate("resources that had to wait are free", view);
    if (!this.#transitions.isDecisionDue(this.#wanted)) return;
    this.#wanted = true;
    if (this.#waits.anyBut(view.isEmptying ? NOT_FOR_STOPS : [])) return;
    const delayMs = delayed || view.isEmptying ? 0 : propertiesOf(view).get("transition-delay");
    if (delayMs > 0) return this.#waits.add("transition-delay", delayMs);
    for (const node of staleShutdowns(view.cib))
      this.#out.push({ type: "forget-attributes", node, sparesPrivate: true });
    this.#wanted = false;
    this.#attributesWait = false;
    this.#runPending = true;
    this.#run += 1;
    this.#state = "S_POLICY_ENGINE";
    this.#out.push({ type: "clear-timer", id: "recheck" });
    this.#transitions.noteInput();
    const { quorumLost } = this.#roster;
    this.#out.push({
      type: "schedule",
      run: this.#run,
      quorumLost,
      unannounced: this.#unannounced.all,
    });
  }

  #onScheduled(event: Extract<DcEvent, { type: "scheduled" }>, view: DcView): void {
    if (event.run !== this.#run || !this.#runPending) return;
    this.#runPending = false;
    if (event.graph === null) {
      this.#log("error", `Scheduler failed: ${event.error ?? "unknown error"}`);
      const pauseS = SCHEDULER_RETRY_S[this.#failedRuns++];
      this.#recheckBy = pauseS === undefined ? null : Math.floor(view.nowMs / 1000) + pauseS;
      this.#settle(view);
      this.#recheckMeanwhile(view);
      return;
    }
    this.#failedRuns = 0;
    this.#outdatedRuns = this.#wanted ? this.#outdatedRuns + 1 : 0;
    if (this.#wanted) {
      this.#startRun(view);
      return;
    }
    const graph = readGraph(event.graph);
    this.#recheckBy = graph.recheckBy;
    this.#unannounced.keepPlanned(graph);
    this.#forewarnings.keepPlanned(graph);
    // In a split, the marks must stay as they were before it.
    const marks = this.#roster.members.length > 1 ? barredChanges(view.cib, graph.barredNode) : [];
    if (marks.length > 0) this.#change("history", marks);
    const term = { uuid: this.#options.uuid, firstTransition: this.#firstRun };
    const migrating = stillMigrating(view.cib, this.#roster.members, term);
    const busy = stillBusy(view.cib, term);
    this.#transitions.add(
      event.run,
      graph,
      (walked) => new SuppressedActions(walked, migrating, busy),
    );
    this.#leaving = false;
    this.#state = "S_TRANSITION_ENGINE";
    if (this.#attributesWait) {
      this.#advance(this.#transitions.live.at(-1)!, view);
      this.#onCibChanged("attributes", view);
    } else this.#pump(view);
    this.#recheckMeanwhile(view);
  }

  /** Starts what may start; then schedules again, or comes to rest when nothing is left. */
  #pump(view: DcView): void {
    const { live } = this.#transitions;
    if (live.length === 0) return;
    for (const { transition } of live)
      if (transition.aborted && this.#isFailingOver) this.#deviceWork.detach(transition);
    for (const each of live) this.#advance(each, view);
    for (const each of live) if (each.transition.over) this.#end(each);
    this.#transitions.keepTicking();
    this.#settle(view);
  }

  #advance({ transition, suppressed }: LiveTransition, view: DcView): void {
    for (let start = transition.next(); start.length > 0; start = transition.next()) {
      for (const guest of start.filter(endsGuest).flatMap(({ downed }) => downed))
        this.#onGuestFenced(guest, view);
      for (const action of start) {
        if (suppressed.has(action) || this.#deviceWork.holdsBack(action))
          transition.end(action.id, false);
        else if (this.#forewarnings.wasGiven(action)) transition.end(action.id, true);
        else this.#begin(action, transition, view);
      }
    }
  }

  #end(ended: LiveTransition): void {
    const { transition, withheld } = ended;
    const { total, done, failed } = transition.counts();
    const how = transition.aborted ? `Stopped (${transition.abortReason})` : "Complete";
    if (total > 0 || transition.aborted) {
      const counts = { run: transition.id, done, failed, total };
      const more = withheld > 0 && { withheld };
      this.#out.push(recorded({ kind: "transition-ended", ...counts, outcome: how, ...more }));
    }
    if (!transition.aborted && failed === 0 && done < total) this.#onStalled(transition);
    else if (!transition.aborted) this.#stalls = 0;
    this.#transitions.remove(ended);
    if (this.#leaving) this.#out.push({ type: "shutdown", node: this.#options.nodeName });
  }

  #begin(action: GraphAction, transition: Transition, view: DcView): void {
    if (action.operation === "stonith" && !this.#roster.mayFence(action.node, view)) {
      // The scheduler took the node for a member: the record of its loss is still on its way into the CIB.
      this.#wanted = true;
      this.#waits.add("loss", LOSS_MS);
      this.#transitions.abort(`${action.node} has left, and there is no quorum to fence it`);
      return transition.end(action.id, false);
    }
    if (action.operation === "stonith" && action.downed.length > 0) {
      this.#isFailingOver = true;
      // They were decided while the node was well.
      this.#transitions.abort(`${action.node} is to be fenced`, transition);
    }
    this.#unannounced.noteBegun(action, transition.graph);
    this.#forewarnings.noteBegun(action);
    // Once they are free, resources may belong elsewhere.
    if (endsLock(action) || endsRemote(action) || movesRemote(action)) this.#wanted = true;
    if (transition.graph.interim && action.kind === "rsc_op") this.#wanted = true;
    this.#actions.start(action, transition, view);
  }

  /** What was done before may have broken the loop, and only the next recheck would find that out. */
  #onStalled(transition: Transition): void {
    const { total, done } = transition.counts();
    const text = `${total - done} actions of transition ${transition.id} never ran`;
    if (!this.#roster.quorate) this.#log("info", `${text}, and this partition has no quorum`);
    else
      this.#log(
        "warning",
        `${text}, because they wait for each other. Check the order constraints`,
      );
    if (transition.operated && this.#stalls++ < STALL_RETRIES) this.#wanted = true;
  }

  #settle(view: DcView): void {
    this.#startRun(view);
    if (this.#wanted || this.#runPending) return;
    if (this.#transitions.any || this.#deviceWork.any) return;
    this.#isFailingOver = false;
    this.#forewarnings.forget();
    this.#state = "S_IDLE";
    this.#setRecheck(view);
    this.#flushWaiters();
  }

  /** A failure that expires, or a rule about the time, must not wait for an unrelated operation either. */
  #recheckMeanwhile(view: DcView): void {
    const { any, canOverlap } = this.#transitions;
    if (any && canOverlap && !this.#runPending && this.#recheckBy !== null) this.#setRecheck(view);
  }

  #setRecheck(view: DcView): void {
    let delayMs = propertiesOf(view).get("cluster-recheck-interval");
    if (this.#recheckBy !== null) {
      const due = Math.max(1_000, this.#recheckBy * 1000 - view.nowMs);
      delayMs = delayMs > 0 ? Math.min(delayMs, due) : due;
    }
    if (delayMs > 0) this.#out.push({ type: "set-timer", id: "recheck", delayMs });
  }

  #flushWaiters(): void {
    const busy = this.#wanted || this.#runPending || this.#transitions.any;
    if (busy || this.#state !== "S_IDLE" || this.#waiters.length === 0) return;
    this.#out.push({ type: "idle", tokens: this.#waiters });
    this.#waiters = [];
  }

  #onResult(result: HistoryResult, view: DcView): void {
    const transition = this.#transitions.of(result.transitionKey);
    const outcome = this.#actions.onResult(result, transition, view);
    if (outcome === "failed") this.#transitions.abort("operation failed", transition);
    this.#reprobe(this.#targets.reprobeAfter(result, view.cib), result.resource, view);
    // The scheduler needs the fail count too, which is on its way into the CIB.
    if (outcome === "failed") this.#waits.add("fail-count", FAIL_COUNT_MS);
    if (outcome === "failed") this.#wanted = true;
    if (outcome !== "ignored") this.#onDeviceAnswer(result.transitionKey, view);
    if (outcome === "unexpected") this.#evaluate("unexpected result", view);
    this.#pump(view);
    this.#startRun(view);
  }

  #onAcknowledged(
    { transitionKey, ok }: Extract<DcEvent, { type: "acknowledged" }>,
    view: DcView,
  ): void {
    const transition = this.#transitions.of(transitionKey);
    const action = this.#actions.onAcknowledged(transitionKey, ok, transition);
    if (ok && action !== null) this.#forewarnings.noteAcknowledged(action);
    if (!ok) this.#recheckBy = Math.floor(view.nowMs / 1000) + REFUSED_RETRY_S;
    this.#onDeviceAnswer(transitionKey, view);
    this.#pump(view);
    if (!ok) this.#recheckMeanwhile(view);
  }

  #onDeviceAnswer(transitionKey: string, view: DcView): void {
    if (this.#deviceWork.answered(transitionKey, this.#options.uuid))
      this.#evaluate("a fence device has answered", view);
  }

  #reprobe(reprobes: CibChange[], what: string, view: DcView): void {
    if (reprobes.length === 0) return;
    this.#change("membership", reprobes);
    this.#waits.add("loss", LOSS_MS);
    this.#evaluate(`${what} may have migrated`, view);
  }

  // --- Fencing --------------------------------------------------------------------------------

  #onFenceReply(event: Extract<DcEvent, { type: "fence-reply" }>, view: DcView): void {
    const outcome = this.#actions.onFenceReply(event, this.#transitions, view);
    if (outcome?.givenUp === true) {
      // Not again for its own sake. The transition goes on with what does not wait for it.
      this.#out.push({ type: "set-timer", id: FENCING_RETRY, delayMs: outcome.retryMs });
    } else if (outcome !== null) {
      // A device that fails at once must not be asked in a tight loop.
      if (!event.ok && this.#roster.mayFence(outcome.target, view))
        this.#waits.add("fencing-failed", outcome.retryMs);
      if (!event.ok) this.#evaluate(`fencing of ${outcome.target} failed`, view);
    }
    this.#pump(view);
  }

  #onFenced(target: string, action: string, view: DcView): void {
    if (!this.#actions.isFencing(target)) {
      // A device's port or a mistyped name may be the id of a node that lives.
      if (!this.#isNode(target, view)) return;
      this.#transitions.abort(`${target} was fenced`);
      this.#wanted = true;
    }
    const reprobes = action === "on" ? [] : this.#lookForMigrated(target, view);
    if (action !== "on") this.#unannounced.remember(target, view.cib);
    this.#actions.onFenced(target, action, reprobes, view);
    this.#roster.endWaitFor(target);
    if (action !== "on") {
      this.#waits.add("fenced", FENCED_MS);
      // The record erases the node's history, which frees what had to be left alone there.
      this.#wanted = true;
    }
    this.#startRun(view);
  }

  /** The changes that have a fenced source's targets probed. */
  #lookForMigrated(source: string, view: DcView): CibChange[] {
    const sought = this.#targets.reprobeAfterFencing(source, view.cib);
    for (const { suppressed } of this.#transitions.live)
      suppressed.afterFencing(source, [...sought.keys()]);
    return [...sought.values()].flat();
  }

  #onGuestFenced(guest: string, view: DcView): void {
    const sought = this.#targets.reprobeAfterFencing(guest, view.cib);
    this.#targets.forgetSource(guest);
    if (sought.size === 0) return;
    for (const { suppressed } of this.#transitions.live)
      suppressed.afterGuestFencing(guest, [...sought.keys()]);
    this.#change("fenced", [...sought.values()].flat());
    this.#waits.add("fenced", FENCED_MS);
  }

  #isNode(name: string, { cib }: DcView): boolean {
    const configured = this.#options.configured.some((node) => node.name === name);
    return configured || recordedNodeName(cib, name) !== null || isRemoteNode(cib, name);
  }

  // --- Timers ---------------------------------------------------------------------------------

  #onTimer(id: string, view: DcView): void {
    if (id === FENCING_RETRY) {
      if (this.#state !== "S_NOT_DC") this.#evaluate("fencing is tried again", view);
      return;
    }
    if (id === "recheck") {
      this.#evaluate("cluster-recheck-interval", view);
      return;
    }
    if (id.startsWith("action:")) {
      const timedOut =
        this.#deviceWork.timedOut(id) ||
        this.#transitions.live.some(({ transition }) =>
          this.#actions.onTimeout(id, transition, view),
        );
      if (timedOut) this.#evaluate("action timed out", view);
      this.#pump(view);
      return;
    }
    if (id === TICK_TIMER) {
      this.#transitions.tick();
      this.#pump(view);
      return;
    }
    if (!this.#waits.expire(id)) return;
    if (id.startsWith("respawn:")) this.#roster.onRespawnExpired(id.slice("respawn:".length), view);
    if (id === "integration") this.#onIntegrationExpired();
    this.#startRun(view, id === "transition-delay");
  }

  #onIntegrationExpired(): void {
    const late = this.#roster.members.filter((member) => !this.#joined.has(member.name));
    for (const node of late) this.#log("error", `${node.name} did not join in time`);
  }

  #change(reason: ChangeReason, changes: CibChange[]): void {
    this.#out.push({ type: "change", reason, changes });
  }

  #log(level: Extract<DcEffect, { type: "log" }>["level"], message: string): void {
    this.#out.push({ type: "log", level, message });
  }
}

function integrationMs(view: DcView): number {
  const properties = propertiesOf(view);
  if (properties.configured("join-integration-timeout") === undefined) return INTEGRATION_MS;
  return properties.get("join-integration-timeout") || INTEGRATION_MS;
}
