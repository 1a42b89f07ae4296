import type { NodeEffect } from "../types.ts";

/** Agents at work at a time for one recipient; further calls wait. */
const MOST_RUNNING = 16;
/** Calls that wait; beyond it the newest are dropped, and that is said. */
const MOST_WAITING = 1_000;

export type RunAlert = Extract<NodeEffect, { type: "run-alert" }>;

export interface AlertOutcome {
  outcome: string;
  code: number;
  error?: string;
}

/** The calls of one alert for one recipient: when they hang, they hold up no other's. */
export class AlertQueue {
  readonly #id: string;
  readonly #emit: (effect: NodeEffect) => void;
  readonly #waiting: RunAlert[] = [];
  /** Paths of the agents, by run. */
  readonly #running = new Map<string, string>();
  #dropped = 0;

  constructor(id: string, emit: (effect: NodeEffect) => void) {
    this.#id = id;
    this.#emit = emit;
  }

  get idle(): boolean {
    return this.#running.size === 0;
  }

  add(call: RunAlert): void {
    if (this.#running.size < MOST_RUNNING) this.#start(call);
    else if (this.#waiting.length < MOST_WAITING) this.#waiting.push(call);
    else this.#dropped += 1;
  }

  done(run: string, { outcome, code, error }: AlertOutcome): void {
    const path = this.#running.get(run);
    if (!this.#running.delete(run)) return;
    if (outcome !== "exited" || code !== 0) {
      this.#warn(`Alert agent of ${this.#id} (${path}) failed: ${error ?? `${outcome} ${code}`}`);
    }
    if (this.#dropped > 0)
      this.#warn(`${this.#dropped} alerts were dropped: too many were waiting`);
    this.#dropped = 0;
    const next = this.#waiting.shift();
    if (next !== undefined) this.#start(next);
  }

  #start(call: RunAlert): void {
    this.#running.set(call.run, call.path);
    this.#emit(call);
  }

  #warn(message: string): void {
    this.#emit({ type: "log", level: "warning", message });
  }
}
