/**
 * Locked memory only grows. The kernel refuses the pages that the allocator gives back, and the allocator
 * does not offer them again. So the heap stays locked only where it could be swapped out.
 */
import { dlopen } from "bun:ffi";
import { lockMemory } from "../daemon/mod.ts";
import { textOrEmpty } from "../os/mod.ts";

const LOOK_MS = 2_000;
const SWAP_LOOK_MS = 30_000;
/** Growth after which the garbage is collected, which takes about 5 ms. The runtime would gather 32 MB. */
const MOST_GROWTH_BYTES = 3_000_000;

/** For a process that has locked all its memory. The code in its files stays locked. */
export function keepSmall(): void {
  let isHeapLocked = true;
  const followSwap = (): void => {
    if (canBeSwapped() === isHeapLocked) return;
    isHeapLocked = !isHeapLocked;
    if (isHeapLocked) lockMemory();
    else unlockHeap();
  };
  followSwap();
  setInterval(followSwap, SWAP_LOOK_MS);
  let leastBytes = process.memoryUsage.rss();
  setInterval(() => {
    const bytes = process.memoryUsage.rss();
    leastBytes = Math.min(leastBytes, bytes);
    if (bytes < leastBytes + MOST_GROWTH_BYTES) return;
    Bun.gc(true);
    leastBytes = process.memoryUsage.rss();
  }, LOOK_MS);
}

/** Not on a machine without swap, nor where the unit's `MemorySwapMax=0` is in force, which needs cgroup v2. */
export function canBeSwapped(
  read = (path: string): string => textOrEmpty(path, "latin1"),
): boolean {
  if (/^SwapTotal: +0 /m.test(read("/proc/meminfo"))) return false;
  const group = /^0::(.*)$/m.exec(read("/proc/self/cgroup"))?.[1];
  return group === undefined || read(`/sys/fs/cgroup${group}/memory.swap.max`) !== "0\n";
}

/** All mappings that belong to no file. */
function unlockHeap(): void {
  const libc = dlopen("libc.so.6", { munlock: { args: ["u64", "u64"], returns: "i32" } }).symbols;
  const mappings = textOrEmpty("/proc/self/maps", "latin1").matchAll(
    /^(\w+)-(\w+) \S+ \S+ 00:00 0 /gm,
  );
  for (const [, from, to] of mappings)
    libc.munlock(BigInt(`0x${from}`), BigInt(`0x${to}`) - BigInt(`0x${from}`));
}
