/**
 * How many of its `most` operations a node is given at this load average a core. The steps are
 * Pacemaker's, so that a tuned `load-threshold` means the same; 0 turns them off.
 */
export function throttledLimit(most: number, loadPerCore: number, percent: number): number {
  const excess = percent > 0 ? (loadPerCore * 100) / percent : 0;
  if (excess > 2) return 1;
  const share = excess > 1.6 ? 1 / 4 : excess > 1.2 ? 1 / 2 : 1;
  return Math.max(1, Math.floor(most * share));
}
