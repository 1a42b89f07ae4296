/**
 * The runtime under us obeys environment variables, some of which run foreign code. The executable
 * hides them before the runtime starts (packaging/compile/entry.ts) by overwriting their first letter.
 */

/** How the names begin that the runtime and its libraries read. */
const PREFIXES = [
  "BUN_",
  "NODE_",
  "UV_",
  "JSC_",
  "WTF_",
  "JavaScriptCore",
  "WebKit",
  "GIGACAGE_",
  "Malloc",
  "MIMALLOC_",
  "mimalloc_",
  "DYLD_",
  "SIMDUTF_",
  "ICU_",
  "HYPERFINE_",
  "GOMAXPROCS=",
  "SSLKEYLOGFILE=",
];

/**
 * By default the runtime maps 6 GiB writable, which a kernel with vm.overcommit_memory=2 charges in
 * full. These settings do not limit the heap.
 */
const MEMORY = {
  /** For the layouts of objects, not the objects: a million layouts. Default 4 GiB. */
  BUN_JSC_structureHeapSizeInKB: "131072",
  /** For compiled code. Default 1 GiB. */
  BUN_JSC_jitMemoryReservationSize: "67108864",
  /** The allocator makes its address space writable as it uses it, not 1 GiB at a time. */
  MIMALLOC_ARENA_EAGER_COMMIT: "0",
};

/**
 * By default a tool spends half of its processor time on compiling code that it will not run again.
 * With this, code is compiled once it has run twenty times as often. The optimizing compiler keeps its
 * own threshold: raising that too cost a newly started daemon a third more time for each message.
 *
 * The second optimizing compiler (FTL) is off. It works for up to 50 ms on one function, and in the ring
 * it does so at real-time priority, while messages wait for the core.
 */
const COMPILERS = { BUN_JSC_thresholdForJITAfterWarmUp: "10000", BUN_JSC_useFTLJIT: "0" };

/**
 * By default the allocator gives free pages back to the kernel ten times a second, and takes them
 * again for the next packet. That was a third of the ring's processor time at rest.
 */
const ALLOCATOR = {
  MIMALLOC_PURGE_DELAY: "3000",
  MIMALLOC_PURGE_HOLES_MIN_INTERVAL: "3000",
  // These two count in that interval. With their defaults, a freed copy of the CIB would stay for 13 minutes.
  MIMALLOC_PURGE_HOLES_FULL_EVERY: "2",
  MIMALLOC_PURGE_HOLES_LARGE_FLOOR_EPOCHS: "8",
};

/** Every process of ours starts with these. */
export const RUNTIME_SETTINGS: Readonly<Record<string, string>> = {
  ...MEMORY,
  ...COMPILERS,
  ...ALLOCATOR,
};

/** Further settings that reach the runtime, asked for by {@link tuned}. They change speed alone. */
const TUNINGS = [
  "largeHeapSize=12000000",
  "largeHeapSize=128000000",
  "largeHeapGrowthFactor=1.1",
  "minEdenToOldGenerationRatio=0.2",
  "useConcurrentGC=0",
] as const;

export type Tuning = (typeof TUNINGS)[number];

const HIDDEN = "%";
const ASKED = "+UN_JSC_";

/** An entry of the environment that begins so gets this first letter. */
export function entryRules(): { begins: string; letter: string }[] {
  return [
    ...PREFIXES.map((begins) => ({ begins, letter: HIDDEN })),
    ...TUNINGS.map((tuning) => ({ begins: `${ASKED}${tuning}\0`, letter: "B" })),
  ];
}

/** Variables with which a new process of ours starts with these settings. */
export function tuned(tunings: readonly Tuning[]): Record<string, string> {
  return Object.fromEntries(tunings.map((tuning) => `${ASKED}${tuning}`.split("=")));
}

/** Our environment as it was given, for other people's programs: a service may need its NODE_ENV. */
export function unhidden<T>(environment: Record<string, T>): Record<string, T> {
  const given = (name: string): string => {
    const prefix = PREFIXES.find((one) => `${name}=`.startsWith(HIDDEN + one.slice(1)));
    return prefix === undefined ? name : prefix[0] + name.slice(1);
  };
  return Object.fromEntries(
    Object.entries(environment)
      .map(([name, value]) => [given(name), value] as const)
      .filter(([name, value]) => RUNTIME_SETTINGS[name] !== value),
  );
}
