import type { DcEffect } from "./dc-types.ts";

/** Why scheduling has to wait. */
export type Hold =
  | "integration"
  | "start-up"
  | "loss"
  | "fail-count"
  | "fencing-failed"
  | "fenced"
  | "transition-delay"
  | `hand-over:${string}`
  | `straggler:${string}`
  | `respawn:${string}`;

/** What the DC waits for before it decides. Each hold ends by itself, with the timer of its name. */
export class Holds {
  readonly #held = new Set<string>();
  readonly #emit: (effect: DcEffect) => void;

  constructor(emit: (effect: DcEffect) => void) {
    this.#emit = emit;
  }

  get any(): boolean {
    return this.#held.size > 0;
  }

  has(hold: Hold): boolean {
    return this.#held.has(hold);
  }

  add(hold: Hold, delayMs: number): void {
    this.#held.add(hold);
    this.#emit({ type: "set-timer", id: hold, delayMs });
  }

  release(hold: Hold): void {
    if (this.#held.delete(hold)) this.#emit({ type: "clear-timer", id: hold });
  }

  releaseAll(): void {
    for (const id of this.#held) this.#emit({ type: "clear-timer", id });
    this.#held.clear();
  }

  /** False if the timer is no hold's. */
  expire(timer: string): boolean {
    return this.#held.delete(timer);
  }
}
