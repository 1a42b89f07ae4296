import { statSync } from "node:fs";
import { type Tuning, tuned } from "../../../internal/foundations/base/mod.ts";

/**
 * When garbage is collected. A middling input is held to a small heap, since the program itself
 * takes half of the memory that there is to stay within; a large one has room to grow first, and
 * collecting beside it would only have its work done twice.
 */
const SMALL_HEAP: Tuning[] = [
  "largeHeapSize=12000000",
  "largeHeapGrowthFactor=1.1",
  "minEdenToOldGenerationRatio=0.2",
];
const LARGE_HEAP: Tuning[] = ["largeHeapSize=128000000", "useConcurrentGC=0"];

/** Set in the second start, so that there is no third. */
const AGAIN = "MUSTER_STARTED_AGAIN";

/** Inputs from this size on (in bytes) get the large heap. */
const LARGE = 4 * 1024 * 1024;

/** A start costs some 15 ms of CPU; inputs from this size on (in bytes) save more than that. */
const WORTH_IT = 64 * 1024;

/**
 * The runtime reads its settings when the process starts and never again, so the process is replaced
 * by the same program with other settings, if the input named in `argv` is large. Returns where it
 * is not, where the settings are there already, and where replacing is not possible.
 */
export function startAgainForLargeInput(argv: readonly string[]): void {
  const isCompiled = import.meta.url.includes("$bunfs");
  if (!isCompiled || process.env[AGAIN] !== undefined) return;
  const path = inputPath(argv);
  const size = path === null ? 0 : (statSync(path, { throwIfNoEntry: false })?.size ?? 0);
  if (size < WORTH_IT) return;
  try {
    const words = [process.argv0, ...process.argv.slice(2)];
    const heap = size < LARGE ? SMALL_HEAP : LARGE_HEAP;
    process.execve?.(process.execPath, words, {
      ...process.env,
      ...tuned(heap),
      [AGAIN]: "1",
    });
  } catch {
    // Slower, but as right.
  }
}

/** The value of -x, in the spellings that are usual; another spelling only costs time. */
function inputPath(argv: readonly string[]): string | null {
  const at = argv.findLastIndex((word) => word === "-x" || word === "--xml-file");
  if (at >= 0) return argv[at + 1] ?? null;
  return argv.find((word) => word.startsWith("--xml-file="))?.slice("--xml-file=".length) ?? null;
}
