const LOOK_MS = 5_000;
const MOST_GARBAGE_BYTES = 4_000_000;
/** A collection stops the thread for longer the more it holds. Above this size, the runtime's own rule is good enough. */
const SMALL_HEAP_BYTES = 40_000_000;

/**
 * The runtime lets a main thread gather 32 MB of garbage before it collects any, which is more than a
 * daemon of a small cluster needs for its data. This collects it sooner.
 */
export function keepHeapSmall(): void {
  let leastBytes = 0;
  setInterval(() => {
    const bytes = process.memoryUsage().heapTotal;
    leastBytes = Math.min(leastBytes, bytes);
    if (leastBytes > SMALL_HEAP_BYTES || bytes - leastBytes < MOST_GARBAGE_BYTES) return;
    Bun.gc(true);
    leastBytes = process.memoryUsage().heapTotal;
  }, LOOK_MS).unref();
}
