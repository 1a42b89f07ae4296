/** When a monitor may run before its interval is over. */

/** The pause between two early runs. It doubles with each one, until a whole interval has passed without any. */
const FIRST_PAUSE_MS = 1_000;

/** The early runs of one recurring monitor. All times are on the monotonic clock. */
export class EarlyRuns {
  #wanted = false;
  #regularRuns = 0;
  #notBeforeMs = -Infinity;
  #pauseMs = FIRST_PAUSE_MS;

  /**
   * The service seems to have crashed. Returns false if that is left to the regular run: a resource that
   * has failed before first has to last for one interval. Otherwise one that dies after each start would
   * reach its migration-threshold on all nodes within seconds.
   */
  want(hasFailedBefore: boolean): boolean {
    this.#wanted ||= !hasFailedBefore || this.#regularRuns > 1;
    return this.#wanted;
  }

  /** When the next run should begin, given when the regular one is due. */
  nextMs(dueMs: number): number {
    return this.#wanted ? Math.min(dueMs, this.#notBeforeMs) : dueMs;
  }

  /** To be called when any run of the monitor begins. */
  began(nowMs: number, intervalMs: number): void {
    if (this.#wanted) {
      this.#notBeforeMs = nowMs + this.#pauseMs;
      this.#pauseMs = Math.min(2 * this.#pauseMs, intervalMs);
    } else {
      this.#regularRuns += 1;
      this.#pauseMs = FIRST_PAUSE_MS;
    }
    this.#wanted = false;
  }
}
