import { askRing } from "./ring-control.ts";

/** An answer that comes this soon was only held up by our own loop. Later, the work may be unwanted. */
const GRACE_MS = 250;

/** Tells a ring process that stands still from one that has nothing to say. */
export class RingPulse {
  readonly #socketPath: string;
  #asking = false;
  #silent = false;
  #owed: { work: () => void; untilMs: number } | null = null;

  constructor(socketPath: string) {
    this.#socketPath = socketPath;
  }

  /** The last work was held back, and there is still no answer. */
  get stands(): boolean {
    return this.#owed !== null;
  }

  /**
   * Does `work` unless the ring owes the answer to an earlier call. One that is gone owes nothing: the
   * engine hears of that by itself.
   */
  ifAlive(work: () => void): void {
    if (this.#silent) this.#owed = { work, untilMs: performance.now() + GRACE_MS };
    else work();
    if (!this.#asking) void this.#ask();
  }

  async #ask(): Promise<void> {
    this.#asking = true;
    this.#silent = true;
    const answer = await askRing(this.#socketPath, "status", {});
    this.#asking = false;
    if (!answer.ok && answer.reason === "timeout") return;
    this.#silent = false;
    if (this.#owed !== null && performance.now() < this.#owed.untilMs) this.#owed.work();
    this.#owed = null;
  }
}
