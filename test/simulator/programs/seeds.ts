import type { Site } from "../world/remote/site.ts";

/** Plays the seeds that the command line names: `[SEEDS [FIRST SEED]]`. */
export function playSeeds(simulate: (seed: number) => Site): void {
  const [seeds = 100, first = 1] = process.argv.slice(2).map(Number);
  let failed = 0;
  for (let seed = first; seed < first + Math.max(seeds, 1); seed++) {
    const { log, world } = simulate(seed);
    if (seeds === 0) console.log(log.join("\n"));
    if (world.violations.length === 0) continue;
    failed += 1;
    console.log(`seed ${seed}: ${world.violations[0]}`);
  }
  console.log(`${Math.max(seeds, 1)} seeds from ${first}: ${failed} failed`);
  process.exitCode = failed === 0 ? 0 : 3;
}
