import { type Client, FairQueue, Limits } from "../../foundations/base/mod.ts";

/** While the ring stands still, as when it forms anew, a request gets through this often. */
const TRICKLE_MS = 50;
/** How often a congested ring is looked at. */
const POLL_MS = 1;

type Job = () => void;

/** What a job may put on the ring. A light message costs little when it comes back. */
export type RingLoad = "none" | "light" | "heavy";

/**
 * Shares the engine's time among its clients, and between them and everything else. What goes round
 * the ring costs its time when it comes back, in an order that nobody can change then: so it is let
 * in only as fast as it comes back.
 */
export class Turns {
  readonly #backlog: () => number;
  readonly #local = new FairQueue<Job>();
  readonly #forRing = new FairQueue<Job>();
  /** Time that jobs have taken since the event loop last had its turn. */
  #spentMs = 0;
  #sentMs = 0;
  #working = false;
  #ringLast = false;
  /** The backlog from which the jobs for the ring wait. */
  #pace: number = Limits.pacedBacklog;
  #look: ReturnType<typeof setTimeout> | null = null;

  constructor(backlog: () => number) {
    this.#backlog = backlog;
  }

  /** Does the job at once if nothing else waits. */
  add(client: Client, job: Job, load: RingLoad): void {
    const needsRing = load !== "none";
    if (!needsRing && this.#free) return this.#work(job);
    if (needsRing) {
      const alone = load === "light" && this.#forRing.empty;
      this.#pace = alone ? Limits.loneBacklog : Limits.pacedBacklog;
    }
    (needsRing ? this.#forRing : this.#local).add(client, job);
    if (!this.#working) this.#work();
  }

  remove(client: Client, job: Job): void {
    for (const queue of [this.#local, this.#forRing]) queue.remove(client, (each) => each === job);
  }

  get #free(): boolean {
    const nobodyWaits = this.#local.empty && this.#forRing.empty;
    return nobodyWaits && !this.#working && this.#spentMs < Limits.localTurnMs;
  }

  #work(first?: Job): void {
    this.#working = true;
    try {
      for (let job = first ?? this.#next(); job !== undefined; job = this.#next()) this.#run(job);
    } finally {
      this.#working = false;
    }
    if (this.#forRing.empty || this.#look !== null) return;
    this.#look = setTimeout(() => {
      this.#look = null;
      this.#work();
    }, POLL_MS);
  }

  #run(job: Job): void {
    const begunMs = performance.now();
    job();
    this.#spentMs += performance.now() - begunMs;
    if (this.#spentMs < Limits.localTurnMs) return;
    setImmediate(() => {
      this.#spentMs = 0;
      this.#work();
    });
  }

  #next(): Job | undefined {
    if (this.#spentMs >= Limits.localTurnMs) return undefined;
    const nowMs = performance.now();
    const congested = this.#backlog() >= this.#pace;
    const held = this.#forRing.empty || (congested && nowMs - this.#sentMs < TRICKLE_MS);
    // The two queues alternate, so that neither starves the other.
    this.#ringLast = !held && (this.#local.empty || !this.#ringLast);
    if (!this.#ringLast) return this.#local.take();
    this.#sentMs = nowMs;
    return this.#forRing.take();
  }
}
