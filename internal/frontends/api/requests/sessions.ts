import { Limits } from "../../../foundations/base/mod.ts";
import type { PcsdWorld } from "../world.ts";

/** Who is logged in to the page. In memory: a restart of pcsd logs everybody out. */
export class Sessions {
  readonly #all = new Map<string, { user: string; begunMs: number; usedMs: number }>();
  readonly #world: PcsdWorld;

  constructor(world: PcsdWorld) {
    this.#world = world;
    world.tokens.onRevoke.push((user) => this.#idsOf(user).map((id) => this.end(id)).length);
  }

  #idsOf(user: string): string[] {
    return [...this.#all].filter(([, session]) => session.user === user).map(([id]) => id);
  }

  begin(user: string): string {
    const own = this.#idsOf(user);
    if (own.length >= Limits.pcsdSessionsOfUser) this.end(own[0]!);
    const [id, nowMs] = [this.#world.uuid(), this.#world.nowMs()];
    this.#all.set(id, { user, begunMs: nowMs, usedMs: nowMs });
    return id;
  }

  userOf(id: string): string | null {
    const session = this.#all.get(id);
    if (session === undefined) return null;
    const nowMs = this.#world.nowMs();
    const { idle, longest } = Limits.pcsdSessionMinutes;
    if (nowMs > Math.min(session.usedMs + idle * 60_000, session.begunMs + longest * 60_000)) {
      this.end(id);
      return null;
    }
    session.usedMs = nowMs;
    return session.user;
  }

  end(id: string): void {
    this.#all.delete(id);
  }
}
