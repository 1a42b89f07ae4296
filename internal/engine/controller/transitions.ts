import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import type { DcEffect, DcOptions } from "./dc-types.ts";
import type { Graph, Synapse } from "./graph.ts";
import { Slots } from "./slots.ts";
import type { SuppressedActions } from "./suppressed.ts";
import { Transition } from "./transition.ts";
import { parseTransitionKey } from "./transition-key.ts";
import {
  type Busy,
  busyWith,
  concernsWholeNode,
  onlyLetsGo,
  withheldFrom,
  without,
} from "./withhold.ts";

/** Most actions end within this time, and a decision that waits for them saves one run of the scheduler. */
const TICK_MS = 500;
export const TICK_TIMER = "tick";

/** A transition that has not ended. */
export interface LiveTransition {
  transition: Transition;
  suppressed: SuppressedActions;
  /** How many actions of its graph were left to a later decision. */
  withheld: number;
}

/**
 * The transitions that are under way, oldest first. With the property `independent-recovery` there can be
 * several, each for other tied sets. Without it, a graph has no sets, and the next decision waits for its end.
 */
export class Transitions {
  readonly #options: DcOptions;
  readonly #emit: (effect: DcEffect) => void;
  #live: LiveTransition[] = [];
  #slots: Slots;
  #isTicking = false;
  /** What was busy when the scheduler's last input was taken. */
  #busyAtInput: Busy = busyWith([]);
  /** The sets that were busy when the DC first had nothing left to do for its own shutdown. */
  #busyAtLeaving: Busy["sets"] | null = null;

  constructor(options: DcOptions, emit: (effect: DcEffect) => void) {
    this.#options = options;
    this.#emit = emit;
    this.#slots = new Slots(options.jobLimit, options.fullJobLimit);
  }

  get live(): readonly LiveTransition[] {
    return this.#live;
  }

  get any(): boolean {
    return this.#live.length > 0;
  }

  /** Whether another decision may be taken before they have ended. */
  get canOverlap(): boolean {
    return this.#live.every(({ transition }) => transition.graph.hasTiedSets);
  }

  /** The transition with this number, or with the number in this key. Else the newest, if there is any. */
  of(numberOrKey: number | string | undefined): Transition | null {
    const id =
      typeof numberOrKey === "string" ? parseTransitionKey(numberOrKey)?.transition : numberOrKey;
    const live = this.#live.find(({ transition }) => transition.id === id) ?? this.#live.at(-1);
    return live?.transition ?? null;
  }

  /** Whether the scheduler may run now. `isWanted`: something has changed since its last input. */
  isDecisionDue(isWanted: boolean): boolean {
    const { sets } = this.#busyAtInput;
    if (!isWanted && sets.size === 0) return false;
    if (!this.any) return true;
    if (!this.canOverlap || this.#slots.hasNew) return false;
    const open = this.#open();
    return !open.some(concernsWholeNode) && (isWanted || this.#hasFreeSet(open));
  }

  /**
   * Whether a set that had to wait is free, and only a shutdown or the like that has not begun keeps it from
   * being decided. That may be behind a slow stop, so its transition is better aborted.
   */
  get keepsFreeSetWaiting(): boolean {
    if (this.#busyAtInput.sets.size === 0 || !this.canOverlap || this.#slots.hasNew) return false;
    const blockers = this.#live.flatMap(({ transition }) =>
      transition
        .open()
        .filter(concernsWholeNode)
        .map(({ actions }) => transition.aborted || transition.isPending(actions[0]!.id)),
    );
    return blockers.length > 0 && !blockers.includes(true) && this.#hasFreeSet(this.#open());
  }

  #open(): Synapse[] {
    return this.#live.flatMap(({ transition }) => transition.open());
  }

  /** Whether a set that the last decision had to leave out is no longer busy. */
  #hasFreeSet(open: Synapse[]): boolean {
    return !this.#busyAtInput.sets.isSubsetOf(new Set(open.map(({ set }) => set)));
  }

  /** The scheduler gets its input. Results that come later are not in it, so their sets stay withheld. */
  noteInput(): void {
    this.#busyAtInput = busyWith(this.#open());
  }

  add(id: number, graph: Graph, suppress: (graph: Graph) => SuppressedActions): void {
    const dc = { name: this.#options.nodeName, isDueToLeave: this.#isDueToLeave(graph) };
    const withheld = withheldFrom(graph, this.#busyAtInput, dc);
    const walked = without(graph, withheld);
    this.#live.push({
      transition: new Transition(id, walked, this.#slots),
      suppressed: suppress(walked),
      withheld: graph.actions.size - walked.actions.size,
    });
  }

  /**
   * The DC leaves only when no set is busy, and services that fail in turns never leave such a moment. So
   * other sets go ahead only while it waits for those that it found busy, which may take minutes.
   */
  #isDueToLeave(graph: Graph): boolean {
    const { sets } = this.#busyAtInput;
    const isReady = onlyLetsGo(graph, this.#options.nodeName);
    this.#busyAtLeaving = isReady ? (this.#busyAtLeaving ?? sets) : null;
    return this.#busyAtLeaving?.isDisjointFrom(sets) ?? false;
  }

  remove(ended: LiveTransition): void {
    this.#live = this.#live.filter((each) => each !== ended);
  }

  /** Ends all of them early, apart from `spared`. */
  abort(reason: string, spared: Transition | null = null): void {
    for (const { transition } of this.#live) {
      if (transition === spared) continue;
      const message = `Transition ${transition.id} aborted: ${reason}`;
      if (!transition.aborted) this.#emit({ type: "log", level: "info", message });
      transition.abort(INFINITY_SCORE, reason);
    }
  }

  /** To be called after actions have begun. */
  keepTicking(): void {
    if (this.#isTicking || !this.#slots.needsTicks || !this.canOverlap) return;
    this.#isTicking = true;
    this.#emit({ type: "set-timer", id: TICK_TIMER, delayMs: TICK_MS });
  }

  tick(): void {
    this.#isTicking = false;
    this.#slots.tick();
  }

  /** This node has become the DC, or has ceased to be. */
  forget(): void {
    this.#live = [];
    this.#slots = new Slots(this.#options.jobLimit, this.#options.fullJobLimit);
    this.#busyAtInput = busyWith([]);
    this.#busyAtLeaving = null;
    this.#isTicking = false;
  }
}
