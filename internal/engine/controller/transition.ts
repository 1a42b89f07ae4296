import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { type Graph, type GraphAction, movesRemote, type Synapse } from "./graph.ts";
import { ReadyQueue } from "./ready-queue.ts";
import { Slots } from "./slots.ts";
import { ranking } from "./urgency.ts";

/** An action that was started and has not ended. */
interface Pending {
  action: GraphAction;
  synapse: Synapse;
}

/**
 * Walks one transition graph. It is told what ended and says what may start next; it knows no
 * time. A walk ends (`over`) when nothing is in flight and nothing more may start.
 */
export class Transition {
  readonly id: number;
  readonly graph: Graph;
  /** Actions with a lower priority are not started any more; null: everything may start. */
  #abortPriority: number | null = null;
  #abortReason: string | null = null;
  #done = new Set<number>();
  #failed = new Set<number>();
  #pending = new Map<number, Pending>();
  /** Actions of each fired synapse that have not ended. */
  #unended = new Map<Synapse, number>();
  /** Inputs of each synapse that are not done. */
  #missing = new Map<Synapse, number>();
  /** Synapses that wait for a synapse. */
  #dependents = new Map<Synapse, Synapse[]>();
  /** Synapses that follow from a failed operation, directly or not. */
  #behindFailure = new Set<Synapse>();
  #ready: ReadyQueue;
  /** The members that connections have moved to in this transition, by remote node. */
  #drivers = new Map<string, string>();

  readonly #slots: Slots;

  /** Transitions that overlap share their `slots`. */
  constructor(id: number, graph: Graph, slots: Slots = new Slots()) {
    this.#slots = slots;
    this.id = id;
    this.graph = graph;
    const synapseOf = new Map<number, Synapse>();
    for (const synapse of graph.synapses) {
      for (const action of synapse.actions) synapseOf.set(action.id, synapse);
    }
    this.#ready = new ReadyQueue(slots, graph.migrationLimit, ranking(graph, synapseOf));

    // From the end: the queue takes an earlier synapse without a search.
    for (const synapse of graph.synapses.toReversed()) {
      // An input is done when its whole synapse is: actions of one synapse belong together.
      const inputs = new Set(synapse.inputs.map((input) => synapseOf.get(input) ?? null));

      this.#missing.set(synapse, inputs.size);
      if (inputs.size === 0) this.#ready.add(synapse);
      // One that is not in the graph is never done.
      for (const input of inputs) if (input !== null) this.#dependOn(synapse, input);
    }
  }

  #dependOn(synapse: Synapse, input: Synapse): void {
    const list = this.#dependents.get(input);
    if (list === undefined) this.#dependents.set(input, [synapse]);
    else list.push(synapse);
  }

  get aborted(): boolean {
    return this.#abortPriority !== null;
  }

  get abortReason(): string | null {
    return this.#abortReason;
  }

  /** Every action was carried out with success. */
  get complete(): boolean {
    return this.#done.size === this.graph.actions.size;
  }

  /** An operation on a resource has ended well. */
  get operated(): boolean {
    return this.#done.values().some((id) => this.action(id)?.kind === "rsc_op");
  }

  get over(): boolean {
    return this.#pending.size === 0 && this.#ready.empty;
  }

  get pending(): GraphAction[] {
    return [...this.#pending.values()].map((entry) => entry.action);
  }

  /** The synapses that are in flight, and those that will begin if all goes well. */
  open(): Synapse[] {
    const inFlight = this.#pending.values().map(({ synapse }) => synapse);
    const open = new Set([...inFlight, ...this.#ready.waiting]);
    const missing = new Map<Synapse, number>();
    // The loop also visits what it adds.
    for (const synapse of open) {
      for (const dependent of this.#dependents.get(synapse) ?? []) {
        const left = (missing.get(dependent) ?? this.#missing.get(dependent)!) - 1;
        missing.set(dependent, left);
        if (left === 0 && this.#mayStart(dependent)) open.add(dependent);
      }
    }
    return [...open];
  }

  counts(): { total: number; done: number; failed: number; pending: number } {
    return {
      total: this.graph.actions.size,
      done: this.#done.size,
      failed: this.#failed.size,
      pending: this.#pending.size,
    };
  }

  /** Starts nothing more of a lower priority than this; what is in flight is waited for. */
  abort(priority: number, reason: string): void {
    if (this.#abortPriority === null || priority > this.#abortPriority) {
      this.#abortPriority = priority;
      this.#abortReason = reason;
      this.#ready.retain((synapse) => this.#mayStart(synapse));
    }
  }

  /** The actions to start now, within the limits; they count as in flight from here on. */
  next(): GraphAction[] {
    const start: GraphAction[] = [];
    for (let synapse = this.#take(); synapse !== null; synapse = this.#take()) {
      this.#unended.set(synapse, synapse.actions.length);
      for (const action of synapse.actions.map((each) => this.#rerouted(each))) {
        this.#pending.set(action.id, { action, synapse });
        start.push(action);
      }
    }
    return start;
  }

  /** The graph may name a connection's former driver, which is cut off once the next one has connected. */
  #rerouted(action: GraphAction): GraphAction {
    const router = action.router === null ? undefined : this.#drivers.get(action.node ?? "");
    return router === undefined ? action : { ...action, router };
  }

  isPending(actionId: number): boolean {
    return this.#pending.has(actionId);
  }

  action(actionId: number): GraphAction | null {
    return this.graph.actions.get(actionId) ?? null;
  }

  /** An action ended. Behind a failed one nothing starts but the notifications of it. */
  end(actionId: number, ok: boolean): void {
    const entry = this.#pending.get(actionId);
    if (entry === undefined) return;
    this.#pending.delete(actionId);
    const action = this.action(actionId)!;
    this.#ready.release(action);
    if (ok && movesRemote(action)) this.#drivers.set(action.resource!.id, action.node!);
    (ok ? this.#done : this.#failed).add(actionId);
    const left = this.#unended.get(entry.synapse)! - 1;
    this.#unended.set(entry.synapse, left);
    if (left === 0) this.#synapseEnded(entry.synapse);
  }

  #synapseEnded(synapse: Synapse): void {
    const failed = synapse.actions.filter((action) => this.#failed.has(action.id));
    // Nobody is told that instances have stopped on a node that could not be fenced.
    if (failed.some((action) => action.kind !== "rsc_op")) return;
    const behindFailure = failed.length > 0 || this.#behindFailure.has(synapse);
    for (const dependent of this.#dependents.get(synapse) ?? []) {
      if (behindFailure) this.#behindFailure.add(dependent);
      const missing = this.#missing.get(dependent)! - 1;
      this.#missing.set(dependent, missing);
      if (missing === 0 && this.#mayStart(dependent)) this.#ready.add(dependent);
    }
  }

  #take(): Synapse | null {
    const limit = this.graph.batchLimit;
    return limit > 0 && this.#slots.inFlight >= limit ? null : this.#ready.take();
  }

  #mayStart(synapse: Synapse): boolean {
    const { priority, actions } = synapse;
    // A resource may have this priority too: its start must never pass a failed stop.
    if (priority >= INFINITY_SCORE && actions.every(onlyTells)) return true;
    if (this.#behindFailure.has(synapse)) return false;
    // They lead on to the notifications of what was done before the abort.
    if (actions.every(isMilestone)) return true;
    if (reconnectsGuest(this.graph, synapse)) return true;
    return this.#abortPriority === null || priority >= this.#abortPriority;
  }
}

/** Marks a point of the transition and does nothing; the fencing of a guest is recorded. */
function isMilestone(action: GraphAction): boolean {
  return action.kind === "pseudo_event" && action.operation !== "stonith";
}

function onlyTells(action: GraphAction): boolean {
  return isMilestone(action) || action.operation === "notify";
}

/** A guest that runs on while its connection restarts. Without one, the next decision would restart it. */
function reconnectsGuest(graph: Graph, { actions, inputs }: Synapse): boolean {
  const { operation, resource, parameters } = actions[0]!;
  const container = parameters["CRM_meta_container"];
  if (operation !== "start" || resource?.type !== "remote" || container === undefined) return false;
  const before = inputs.map((id) => graph.actions.get(id));
  const follows = (task: string, id: string): boolean =>
    before.some((input) => input?.operation === task && input.resource?.id === id);
  return follows("stop", resource.id) && !follows("start", container);
}
