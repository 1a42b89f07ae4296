/**
 * The DC's scheduler judges the leases of jobs by its own clock, so a job on another node has to date them by that clock.
 * Each engine tells its time when the members meet, and when that time jumps.
 */
import type { Parts } from "./parts.ts";

export class DcClock {
  readonly #parts: Parts;
  /** Each node's wall clock minus this node's monotonic clock, so that a jump of our own time does not matter. */
  readonly #offsetsMs = new Map<number, number>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  heard(nodeId: number, wallMs: number | undefined): void {
    if (wallMs === undefined) this.#offsetsMs.delete(nodeId);
    else this.#offsetsMs.set(nodeId, wallMs - this.#parts.now.monotonicMs);
  }

  stepped(): void {
    const { effects, group, nowMs } = this.#parts;
    const areAllNew = group
      .offers()
      .values()
      .every(({ wallMs }) => wallMs !== undefined);
    if (group.synced && areAllNew) effects.send({ kind: "clock", wallMs: nowMs });
  }

  /** How far the DC's clock is ahead of this node's; 0 if that is not known. */
  get aheadMs(): number {
    const { leadership, names, now } = this.#parts;
    const dc = leadership.isDc
      ? undefined
      : names.all().find(({ name }) => name === leadership.dcName);
    const offsetMs = dc && this.#offsetsMs.get(dc.nodeId);
    return offsetMs === undefined ? 0 : Math.round(now.monotonicMs + offsetMs - now.wallMs);
  }
}
