/** How far the clocks of two machines differ. */

/** Up to this, the clocks of a cluster count as equal. */
export const MOST_SKEW_MS = 2_000;

/** How far a clock is at least ahead or behind, if it showed `readMs` between two times of our own clock. */
export function skewOf(readMs: number, earliestMs: number, latestMs: number): number {
  return Math.max(0, readMs - latestMs) + Math.min(0, readMs - earliestMs);
}
