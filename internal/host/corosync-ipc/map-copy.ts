/** A copy of one of the ring's maps. The ring builds a map for each question, and a listing asks for every key. */

import type { Cancel, Clock } from "../../foundations/ports/mod.ts";
import type { MapName } from "../clients/mod.ts";
import type { MapValue } from "./cmap-values.ts";
import type { RingAccess } from "./service.ts";

export type Entries = ReadonlyMap<string, MapValue>;

/** Hears of one key. `before` is undefined for a new key, and `after` for a deleted one. */
export type MapWatcher = (key: string, before?: MapValue, after?: MapValue) => void;

/** The ring announces every change but those of its counters. They are this old at most. */
const FRESH_MS = 200;
/** For the same reason, a map that is watched is read this often. */
const POLL_MS = 1_000;

export class MapCopy {
  readonly #ring: RingAccess;
  readonly #name: MapName;
  readonly #clock: Clock;
  readonly #watchers = new Set<MapWatcher>();
  #entries: Entries | null = null;
  #latest: Promise<Entries | null> = Promise.resolve(null);
  #freshUntilMs = -Infinity;
  #cancelPoll: Cancel = () => {};

  constructor(ring: RingAccess, name: MapName, clock: Clock) {
    this.#ring = ring;
    this.#name = name;
    this.#clock = clock;
  }

  /** Null when the ring does not answer. Watchers hear of the differences first. */
  read(): Promise<Entries | null> {
    if (this.#clock.monotonicMs() < this.#freshUntilMs) return this.#latest;
    // One question at a time, and all who come before it is asked share it.
    this.#freshUntilMs = Infinity;
    this.#latest = this.#latest.then(() => this.#fetch());
    return this.#latest;
  }

  changed(): void {
    if (this.#freshUntilMs !== Infinity) this.#freshUntilMs = -Infinity;
    if (this.#watchers.size > 0) void this.read();
  }

  /** Read the map first: the watcher hears what differs from then on. */
  watch(watcher: MapWatcher): Cancel {
    this.#watchers.add(watcher);
    this.#poll();
    return () => this.#watchers.delete(watcher);
  }

  #poll(): void {
    this.#cancelPoll();
    if (this.#watchers.size > 0)
      this.#cancelPoll = this.#clock.timer(POLL_MS, () => this.changed());
  }

  async #fetch(): Promise<Entries | null> {
    this.#freshUntilMs = this.#clock.monotonicMs() + FRESH_MS;
    const answer = await this.#ring.ask("cmap", { map: this.#name });
    this.#poll();
    if (!answer.ok) return null;
    const before = this.#entries;
    const after = new Map(answer.value.map(({ key, ...value }) => [key, value]));
    this.#entries = after;
    if (before !== null && this.#watchers.size > 0) this.#tellDifferences(before, after);
    return after;
  }

  #tellDifferences(before: Entries, after: Entries): void {
    for (const key of new Set([...before.keys(), ...after.keys()])) {
      const [old, now] = [before.get(key), after.get(key)];
      if (old?.type === now?.type && old?.value === now?.value) continue;
      for (const watcher of this.#watchers) watcher(key, old, now);
    }
  }
}
