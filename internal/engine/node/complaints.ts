import { Limits } from "../../foundations/base/mod.ts";

const MINUTE_MS = 60_000;

/** Tells of what was refused or dropped, so seldom that its sender cannot fill the disk. */
export class Complaints {
  readonly #log: (message: string) => void;
  #sinceMs = Number.NEGATIVE_INFINITY;
  #count = 0;

  constructor(log: (message: string) => void) {
    this.#log = log;
  }

  tell(message: string, monotonicMs: number): void {
    if (monotonicMs - this.#sinceMs >= MINUTE_MS) {
      this.#sinceMs = monotonicMs;
      this.#count = 0;
    }
    this.#count += 1;
    if (this.#count < Limits.complaintsPerMinute) this.#log(message);
    else if (this.#count === Limits.complaintsPerMinute) {
      this.#log(`${message} (more of these are not logged for up to a minute)`);
    }
  }
}
