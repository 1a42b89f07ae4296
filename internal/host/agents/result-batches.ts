import type { Cancel, Clock } from "../../foundations/ports/mod.ts";

/** The longest that a result waits. */
const WAIT_MS = 20;
/** An agent that has run for longer is not one of the quick ones, and is not waited for. */
const QUICK_MS = 100;

/**
 * Lets the results of agents that have started together leave together. Each batch wakes every ring and
 * engine of the cluster once, however many results it holds, and that costs more than a quick agent does.
 */
export class ResultBatches<Result> {
  readonly #clock: Pick<Clock, "monotonicMs" | "timer">;
  readonly #send: (results: Result[]) => void;
  /** When each running agent started. */
  readonly #running = new Map<number, number>();
  readonly #waiting: Result[] = [];
  #cancel: Cancel | null = null;

  constructor(clock: Pick<Clock, "monotonicMs" | "timer">, send: (results: Result[]) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  started(id: number): void {
    this.#running.set(id, this.#clock.monotonicMs());
  }

  ended(id: number, result: Result): void {
    this.#running.delete(id);
    this.#waiting.push(result);
    const sinceMs = this.#clock.monotonicMs() - QUICK_MS;
    if (this.#running.values().some((startedMs) => startedMs > sinceMs))
      this.#cancel ??= this.#clock.timer(WAIT_MS, () => this.flush());
    else this.flush();
  }

  flush(): void {
    this.#cancel?.();
    this.#cancel = null;
    if (this.#waiting.length > 0) this.#send(this.#waiting.splice(0));
  }
}
