/**
 * One `muster check` serves the whole cluster: the DC repeats it on request, and every member gets the
 * result. The engine does not read that result.
 */
import type { Parts } from "./parts.ts";

export class SharedCheck {
  readonly #parts: Parts;
  /** For the nodes that join later. The time is on this node's monotonic clock. */
  #last: { result: string; endedMs: number } | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Somebody on this node needs a new result. */
  refresh(): void {
    const { effects, leadership } = this.#parts;
    const to = leadership.dcName;
    if (to !== null && this.#isShared) effects.send({ kind: "check-wanted", to });
    else effects.emit({ type: "refresh-check" });
  }

  /** A check on this node has ended `agoMs` ago. */
  share(result: string, agoMs = 0): void {
    if (this.#isShared) this.#parts.effects.send({ kind: "checked", result, agoMs });
  }

  received(result: string, agoMs: number): void {
    const { effects, now } = this.#parts;
    const endedMs = now.monotonicMs - agoMs;
    // The copy for a joining node is no news to the others, and may cross a newer result.
    if (agoMs > 0 && this.#last !== null && this.#last.endedMs >= endedMs) return;
    this.#last = { result, endedMs };
    effects.emit({ type: "store-check", result, agoMs });
  }

  nodeJoined(): void {
    const { leadership, now } = this.#parts;
    if (leadership.isDc && this.#last !== null)
      this.share(this.#last.result, Math.ceil(now.monotonicMs - this.#last.endedMs));
  }

  /** Beside an engine of 0.4.0 or earlier, each node checks for itself. */
  get #isShared(): boolean {
    const { group } = this.#parts;
    return group.synced && [...group.offers().values()].every(({ sharesCheck }) => sharesCheck);
  }
}
