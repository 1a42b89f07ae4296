/** Rings that get malformed packets: `bun test/simulator/programs/totem-malformed.ts [FIRST [COUNT]]`. */
import { runMalformed } from "../world/ring/scenario.ts";

const [first = 1, count = 500] = process.argv.slice(2).map(Number);
let bad = 0;
for (let seed = first; seed < first + count; seed += 1) {
  const [violation] = runMalformed(seed);
  if (violation === undefined) continue;
  bad += 1;
  console.log(`seed ${seed}: ${violation.rule}: ${violation.text}`);
}
console.log(`${count} seeds from ${first}: ${bad} failed`);
process.exit(bad === 0 ? 0 : 1);
