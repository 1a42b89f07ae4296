import { Limits } from "../../../foundations/base/mod.ts";
import {
  changeBetween,
  judge,
  noFacts,
  Outages,
  type Overview,
} from "../../../reports/status/mod.ts";
import { callerEnvironment } from "../callers.ts";
import type { Identity } from "../identity.ts";
import type { PcsdWorld } from "../world.ts";

const RESTART_MS = 1_000;
/** The process speaks every few seconds, and within 20 s even when the engine and the ring do not. */
const SILENCE_MS = 60_000;

/** The cluster as one user may see it, kept up to date by one process for all that user's watchers. */
export class Feed {
  readonly outages = new Outages();
  readonly watchers = new Set<() => void>();
  /** Tells this feed's event ids from those of another node, or from before a restart. */
  readonly #name: string;
  readonly #begun = Promise.withResolvers<void>();
  readonly #ending = new AbortController();
  readonly #events: string[] = [];
  #characters = 0;
  #count = 0;
  #overview: Overview | null = null;

  constructor(world: PcsdWorld, who: Identity, silenceMs: number = SILENCE_MS) {
    this.#name = world.uuid().slice(0, 8);
    void this.#follow(world, who, silenceMs);
  }

  get lastId(): string {
    return `${this.#name}.${this.#count}`;
  }

  async overview(): Promise<Overview> {
    await this.#begun.promise;
    return this.#overview!;
  }

  /** The events after that one, as they are sent; the whole state where they are not known. */
  since(id: string): string {
    const missed = id.startsWith(`${this.#name}.`) ? this.#count - Number(id.split(".")[1]) : -1;
    const known = Number.isInteger(missed) && missed >= 0 && missed <= this.#events.length;
    return known
      ? this.#events.slice(this.#events.length - missed).join("")
      : this.#event("state", this.#overview);
  }

  end(): void {
    this.#ending.abort();
  }

  #event(name: string, data: unknown): string {
    return `id: ${this.lastId}\nevent: ${name}\ndata: ${JSON.stringify(data)}\n\n`;
  }

  async #follow(world: PcsdWorld, who: Identity, silenceMs: number): Promise<void> {
    // An old "all is well" must not stand.
    const seeSilence = (): void =>
      this.#see(judge(noFacts("silent", this.#overview?.seenFrom ?? "this node")), world.nowMs());
    while (!this.#ending.signal.aborted) {
      const before = this.#overview;
      const hung = new AbortController();
      const deadline = setTimeout(() => {
        seeSilence();
        hung.abort();
      }, silenceMs).unref();
      try {
        const signal = AbortSignal.any([this.#ending.signal, hung.signal]);
        for await (const line of world.follow(callerEnvironment(who), signal)) {
          deadline.refresh();
          this.#see(JSON.parse(line), world.nowMs());
        }
      } catch (error) {
        world.log.write("error", `cannot follow the cluster: ${(error as Error).message}`);
      }
      clearTimeout(deadline);
      if (this.#overview === before) seeSilence();
      await Bun.sleep(RESTART_MS);
    }
  }

  #see(overview: Overview, nowMs: number): void {
    const change = this.#overview && changeBetween(this.#overview, overview, nowMs);
    this.#overview = overview;
    this.#begun.resolve();
    this.outages.see(overview, performance.now());
    if (change === null) return;
    this.#count += 1;
    const event = this.#event("change", change);
    this.#events.push(event);
    this.#characters += event.length;
    while (this.#characters > Limits.pcsdEventCharacters)
      this.#characters -= this.#events.shift()!.length;
    for (const wake of this.watchers) wake();
  }
}
