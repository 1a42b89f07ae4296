import type { FenceRecord } from "./types.ts";

/**
 * How long the last fencing of each node took, through all its levels and devices. Nodes that join are
 * told: the one that has to wait in a split is the one that did not see its own fencing end.
 */
export class Durations {
  readonly #beganMs = new WeakMap<FenceRecord, number>();
  readonly #byTarget = new Map<string, number>();

  begin(pending: FenceRecord, monotonicMs: number): void {
    if (pending.action !== "on") this.#beganMs.set(pending, monotonicMs);
  }

  /** Gives its duration; 0 when this node did not see it begin. */
  succeed(pending: FenceRecord, monotonicMs: number): number {
    const beganMs = this.#beganMs.get(pending);
    if (beganMs === undefined) return 0;
    const tookMs = Math.round(monotonicMs - beganMs);
    this.#byTarget.set(pending.target, tookMs);
    return tookMs;
  }

  sawBegin(pending: FenceRecord): boolean {
    return this.#beganMs.has(pending);
  }

  of(target: string): number {
    return this.#byTarget.get(target) ?? 0;
  }

  all(): Record<string, number> {
    return Object.fromEntries(this.#byTarget);
  }

  merge(told: Record<string, number>): void {
    for (const [target, ms] of Object.entries(told)) {
      this.#byTarget.set(target, Math.max(ms, this.of(target)));
    }
  }
}
