/** `bun test/simulator/programs/split-changes.ts SEEDS`: changes on both sides of splits that end in a fencing. */
import { simulateSplitChanges } from "../world/split-changes.ts";

const ROUNDS = 6;
const seeds = Number(process.argv[2] ?? 100);
let failed = 0;
for (let seed = 1; seed <= seeds; seed++) {
  const wrong = simulateSplitChanges(seed, ROUNDS);
  if (wrong.length > 0) failed += 1;
  for (const text of wrong) console.log(text);
}
console.log(`${failed} of ${seeds} seeds failed, with ${ROUNDS} splits each`);
process.exit(failed === 0 ? 0 : 3);
