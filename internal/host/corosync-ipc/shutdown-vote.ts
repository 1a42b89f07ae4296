/** A request to stop the ring, on which the programs that track libcfg are asked first. */
import type { Cancel, Clock } from "../../foundations/ports/mod.ts";
import { Cs, message, status } from "./messages.ts";
import type { LibraryClient } from "./service.ts";

const QUESTION_EVENT = 10;
/** Who has not answered by then is against it. */
const ANSWER_MS = 5_000;

interface Vote {
  readonly awaited: Set<LibraryClient>;
  readonly cancelTimer: Cancel;
  readonly decided: (isAgreed: boolean) => void;
}

export class ShutdownVote {
  readonly #clock: Clock;
  readonly #trackers = new Set<LibraryClient>();
  #vote: Vote | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isOpen(): boolean {
    return this.#vote !== null;
  }

  track(client: LibraryClient): void {
    this.#trackers.add(client);
  }

  /** A program that has gone does not object. */
  untrack(client: LibraryClient): void {
    this.#trackers.delete(client);
    this.answer(client, true);
  }

  /** Resolves to whether all agree. The trackers are told the request's `flags`. */
  ask(asker: LibraryClient, flags: number): Promise<boolean> {
    const awaited = new Set([...this.#trackers].filter((client) => client !== asker));
    if (awaited.size === 0) return Promise.resolve(true);
    return new Promise((decided) => {
      const cancelTimer = this.#clock.timer(ANSWER_MS, () => this.#decide(false));
      this.#vote = { awaited, cancelTimer, decided };
      for (const client of awaited) client.event(message(QUESTION_EVENT, 32, { 24: flags }));
    });
  }

  answer(client: LibraryClient, agrees: boolean): Buffer {
    if (this.#vote?.awaited.delete(client) !== true) return status(Cs.ACCESS);
    if (!agrees || this.#vote.awaited.size === 0) this.#decide(agrees);
    return status();
  }

  #decide(isAgreed: boolean): void {
    this.#vote?.cancelTimer();
    this.#vote?.decided(isAgreed);
    this.#vote = null;
  }
}
