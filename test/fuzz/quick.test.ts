import { expect, test } from "bun:test";
import { Mutator } from "./mutator.ts";
import { targets } from "./targets.ts";

const CASES = 150;

test.each(Object.entries(targets))(
  "changed input is taken or refused: %s",
  async (name, target) => {
    const outcomes = new Set<boolean>();
    for (let seed = 0; seed < CASES; seed++) {
      try {
        outcomes.add(await target(new Mutator(seed)));
      } catch (cause) {
        throw new Error(`npm run fuzz -- --case ${seed} ${name}`, { cause });
      }
    }
    // With only one outcome the changes miss the parser, or never get past its first check.
    expect(outcomes.size).toBe(2);
  },
);
