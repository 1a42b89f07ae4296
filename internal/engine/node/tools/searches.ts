import { FairQueue, Limits } from "../../../foundations/base/mod.ts";
import { CibFailures, isPrivileged, type Place, placesOf } from "../../../foundations/cib/mod.ts";
import type { Parts } from "../parts.ts";
import { type Asked, failed, tooMany } from "./asked.ts";
import type { Found, Search } from "./search.ts";
import { viewFor } from "./views.ts";

interface Job {
  asked: Asked;
  search: Search;
  done(output: string | null, matches: Place[], epoch: string): void;
}

/** Hands searches to the host, one at a time, each on what its caller may read when its turn comes. */
export class Searches {
  readonly #parts: Parts;
  readonly #queue = new FairQueue<Job>();
  /** Users whose search used up its steps: asking again in a loop must not take a whole processor. */
  readonly #resting = new Set<string>();
  #running: ((found: Found) => void) | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  add(job: Job): void {
    const { asked } = job;
    if (this.#queue.waiting(asked.peer) >= Limits.waitingSearches) {
      return asked.answer(tooMany("XPath searches"));
    }
    this.#queue.add(asked.peer, job);
    asked.onGone = () => this.#queue.remove(asked.peer, (each) => each === job);
    this.#next();
  }

  found(found: Found): void {
    const finish = this.#running;
    this.#running = null;
    finish?.(found);
    this.#next();
  }

  rested(): void {
    this.#resting.clear();
    this.#next();
  }

  #rest(user: string): void {
    if (isPrivileged(user)) return;
    if (this.#resting.size === 0)
      this.#parts.effects.setTimer("node:searches", Limits.searchRestMs);
    this.#resting.add(user);
  }

  #next(): void {
    while (this.#running === null) {
      const job = this.#queue.take(this.#resting);
      if (job === undefined) return;
      this.#parts.requests.guarded(job.asked, () => this.#start(job));
    }
  }

  #start({ asked, search, done }: Job): void {
    const { cib, effects, requests } = this.#parts;
    const view = viewFor(cib, asked.peer);
    const seen = view === null ? cib : view.root;
    if (seen === null) return asked.answer(failed(CibFailures.accessDenied));
    const epoch = cib.get("epoch") ?? "";
    const places = (numbers: number[]): Place[] => {
      if (numbers.length === 0) return [];
      const all = [...seen.walk()];
      return placesOf(cib, new Set(numbers.map((at) => view?.original(all[at]!) ?? all[at]!)));
    };
    this.#running = (found) => {
      if (!found.ok) {
        if (found.error.legacy === CibFailures.tooCostly.legacy) this.#rest(asked.peer.user);
        return asked.answer(failed(found.error));
      }
      requests.guarded(asked, () => done(found.value.output, places(found.value.matches), epoch));
    };
    effects.emit({ type: "search", cib: seen, search });
  }
}
