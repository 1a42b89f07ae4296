/**
 * Random orders among services, a remote node and a guest: `bun test/sim/layouts.ts [SEEDS [FIRST SEED]]`.
 * With 0 seeds it plays the first and prints its log. The exit code is 3 when a check failed.
 */
import { simulateLayout } from "../../internal/simulator/remote/rearrange.ts";

const ROUNDS = 6;
const [seeds = 100, first = 1] = process.argv.slice(2).map(Number);
let failed = 0;
for (let seed = first; seed < first + Math.max(seeds, 1); seed++) {
  const { log, world } = simulateLayout(seed, ROUNDS);
  if (seeds === 0) console.log(log.join("\n"));
  if (world.violations.length === 0) continue;
  failed += 1;
  console.log(`seed ${seed}: ${world.violations[0]}`);
}
console.log(`${Math.max(seeds, 1)} seeds from ${first}: ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 3;
