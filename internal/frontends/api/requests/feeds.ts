import { Limits } from "../../../foundations/base/mod.ts";
import type { Identity } from "../identity.ts";
import { Refusal } from "../route.ts";
import type { PcsdWorld } from "../world.ts";
import { Feed } from "./feed.ts";

/** Longer than the pause between two scrapes, whose counters live in the feed. */
const LINGER_MS = 10 * 60_000;

/** A feed for each user who looks; none while nobody does. */
export class Feeds {
  /** The one used last is last. */
  readonly #all = new Map<string, { feed: Feed; timer: Timer }>();
  readonly #world: PcsdWorld;

  constructor(world: PcsdWorld) {
    this.#world = world;
  }

  of(who: Identity): Feed {
    const key = JSON.stringify(who);
    const feed = this.#takeOut(key) ?? this.#make(who);
    this.#all.set(key, {
      feed,
      timer: setTimeout(() => this.#takeOut(key)?.end(), LINGER_MS).unref(),
    });
    return feed;
  }

  /** Watchers hold their connections, and must leave some for pcs. */
  watch(feed: Feed, wake: () => void): void {
    const { all, user } = Limits.pcsdStreams;
    const open = this.#all.values().reduce((sum, each) => sum + each.feed.watchers.size, 0);
    if (open >= all || feed.watchers.size >= user)
      throw new Refusal("Too many event streams are open", 503);
    feed.watchers.add(wake);
  }

  #make(who: Identity): Feed {
    if (this.#all.size >= Limits.pcsdWatchingUsers) {
      const idle = this.#all.entries().find(([, { feed }]) => feed.watchers.size === 0);
      if (idle === undefined)
        throw new Refusal(
          "pcsd refuses another live view, because too many users have one open; try again later",
          503,
        );
      this.#takeOut(idle[0])?.end();
    }
    return new Feed(this.#world, who);
  }

  #takeOut(key: string): Feed | undefined {
    const entry = this.#all.get(key);
    clearTimeout(entry?.timer);
    this.#all.delete(key);
    return entry?.feed;
  }
}
