import type { DcEffect } from "./dc-types.ts";

/** Why scheduling has to wait. */
export type Wait =
  | "integration"
  | "start-up"
  | "loss"
  | "fail-count"
  | "fencing-failed"
  | "fenced"
  | "dc-version"
  | "transition-delay"
  | `hand-over:${string}`
  | `straggler:${string}`
  | `respawn:${string}`;

/** What the DC waits for before it decides. Each wait ends by itself, with the timer of its name. */
export class Waits {
  readonly #active = new Set<string>();
  readonly #emit: (effect: DcEffect) => void;

  constructor(emit: (effect: DcEffect) => void) {
    this.#emit = emit;
  }

  anyBut(ignored: readonly string[]): boolean {
    return this.#active.values().some((wait) => !ignored.includes(wait));
  }

  has(wait: Wait): boolean {
    return this.#active.has(wait);
  }

  add(wait: Wait, delayMs: number): void {
    this.#active.add(wait);
    this.#emit({ type: "set-timer", id: wait, delayMs });
  }

  release(wait: Wait): void {
    if (this.#active.delete(wait)) this.#emit({ type: "clear-timer", id: wait });
  }

  releaseAll(): void {
    for (const id of this.#active) this.#emit({ type: "clear-timer", id });
    this.#active.clear();
  }

  /** False if the timer belongs to no wait. */
  expire(timer: string): boolean {
    return this.#active.delete(timer);
  }
}
