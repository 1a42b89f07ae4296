/** A clock that jumps from timer to timer, and processes that can be killed between any two of their steps. */

export class Time {
  nowMs = 1_000;
  readonly #timers: { atMs: number; wake: () => void }[] = [];

  sleep(ms: number): Promise<void> {
    const atMs = this.nowMs + ms;
    const later = this.#timers.findLastIndex((timer) => timer.atMs <= atMs) + 1;
    return new Promise((wake) => this.#timers.splice(later, 0, { atMs, wake }));
  }

  /** Lets time pass. Returns whether it became so. */
  async passUntil(isSo: () => boolean, limitMs: number): Promise<boolean> {
    const deadline = this.nowMs + limitMs;
    for (;;) {
      await new Promise(setImmediate);
      if (isSo()) return true;
      if (this.#timers[0]!.atMs > deadline) return false;
      this.nowMs = this.#timers[0]!.atMs;
      while (this.#timers[0]?.atMs === this.nowMs) this.#timers.shift()!.wake();
    }
  }
}

/** What a killed process gets from a port that answers at once, so that none of its handlers has any effect. */
export class Killed extends Error {}

export function killed(): never {
  throw new Killed("the process has been killed");
}

/** What it gets from any other. */
export function never(): Promise<never> {
  return new Promise(() => {});
}

export class Process {
  static #count = 0;
  readonly pid = ++Process.#count;
  isAlive = true;
  readonly ended: Promise<void>;
  readonly #end: () => void;

  constructor() {
    ({ promise: this.ended, resolve: this.#end } = Promise.withResolvers<void>());
  }

  kill(): void {
    this.isAlive = false;
    this.#end();
  }
}
