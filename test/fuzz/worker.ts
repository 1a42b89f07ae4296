/** Runs one target's cases in a thread that can be ended when a case does not end by itself. */
import { parentPort, workerData } from "node:worker_threads";
import { Mutator } from "./mutator.ts";
import { targets } from "./targets.ts";

export interface Job {
  name: string;
  firstSeed: number;
  seconds: number;
  /** Shared with the watcher: cases begun, and cases whose input was taken. */
  counts: Uint32Array;
}

const { name, firstSeed, seconds, counts } = workerData as Job;
const end = performance.now() + seconds * 1000;
const places = new Set<string>();
do {
  const seed = firstSeed + Atomics.add(counts, 0, 1);
  try {
    if (await targets[name]!(new Mutator(seed))) Atomics.add(counts, 1, 1);
  } catch (error) {
    const place = /^\s+at .*\.ts.*/m.exec((error as Error).stack ?? "")?.[0].trim() ?? "";
    if (!places.has(place))
      parentPort!.postMessage([seed, `${String(error).slice(0, 200)} ${place}`]);
    places.add(place);
  }
  // Some objects of the runtime are freed only between turns of the event loop.
  if (seed % 100 === 0) await new Promise(setImmediate);
} while (performance.now() < end);
