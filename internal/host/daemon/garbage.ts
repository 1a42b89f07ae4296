const LOOK_MS = 5_000;
/** A collection is due when the heap has grown by this part since the last one. */
const MOST_GROWTH = 0.2;
/** A collection stops the thread for longer the more it holds. Above this size, the runtime's own rule is good enough. */
const SMALL_HEAP_BYTES = 40_000_000;

function heapBytes(): number {
  const { heapTotal, external } = process.memoryUsage();
  return heapTotal + external;
}

/**
 * The runtime lets a thread gather more garbage than a daemon of a small cluster needs for its data.
 * This collects the garbage of the calling thread sooner, which also gives its free pages back to the kernel.
 */
export function keepHeapSmall(): void {
  let leastBytes = 0;
  setInterval(() => {
    const bytes = heapBytes();
    leastBytes = Math.min(leastBytes, bytes);
    if (leastBytes > SMALL_HEAP_BYTES || bytes < (1 + MOST_GROWTH) * leastBytes) return;
    Bun.gc(true);
    leastBytes = heapBytes();
  }, LOOK_MS).unref();
}
