/**
 * Remote nodes, a guest and a bundle under random faults: `bun test/simulator/programs/remotes.ts [HOURS [FIRST SEED]]`.
 * With 0 hours it plays one seed and prints its log. The exit code is 3 when a check failed.
 */
import { simulateRemotes } from "../world/remote/run.ts";

const BURSTS = 8;
const [wanted = 1, first = 1] = process.argv.slice(2).map(Number);
let [hours, seeds, failed] = [0, 0, 0];
do {
  const seed = first + seeds++;
  const { elapsedMs, log, world } = simulateRemotes(seed, BURSTS);
  hours += elapsedMs / 3_600_000;
  if (wanted === 0) console.log(log.join("\n"));
  if (world.violations.length === 0) continue;
  failed += 1;
  console.log(`seed ${seed}: ${world.violations[0]}`);
} while (hours < wanted);
console.log(`${hours.toFixed(1)} hours, ${seeds} seeds from ${first}: ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 3;
