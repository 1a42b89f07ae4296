/**
 * Compares the forecast of `muster check` with the simulator. Exits with 1 if an outcome is wrong, or if fewer
 * than 95 of 100 outages are within a fifth or two seconds.
 * Usage: bun test/simulator/programs/forecast.ts [FAILURES [FIRST-SEED]]
 */
import {
  type Comparison,
  compareForecasts,
  hasRightOutcome,
  hasRightTime,
} from "../world/equipment/forecast.ts";

const [wanted = 1_000, firstSeed = 1] = process.argv.slice(2).map(Number);
const all: Comparison[] = [];
for (let seed = firstSeed; all.length < wanted; seed++) {
  for (const each of compareForecasts(seed)) {
    all.push(each);
    if (!hasRightOutcome(each) || !hasRightTime(each))
      console.log(`seed ${seed}: ${JSON.stringify(each).replaceAll('"', "")}`);
  }
}
const right = all.filter(hasRightOutcome).length;
const outages = all.filter(({ real }) => real.outageMs > 0);
const timely = outages.filter(hasRightTime).length;
console.log(
  `${right} of ${all.length} outcomes are right; ${timely} of ${outages.length} outages are within a fifth or two seconds`,
);
process.exit(right === all.length && timely >= 0.95 * outages.length ? 0 : 1);
