import { expect, test } from "bun:test";
import { simulateHiccups } from "../../world/remote/hiccups.ts";

test.each([1, 11, 97])(
  "a short split of all members harms nothing that an administrator does: seed %d",
  (seed) => {
    const { world, log } = simulateHiccups(seed, 1);
    expect(log.filter((line) => line.includes("all members are split"))).not.toEqual([]);
    expect(world.violations).toEqual([]);
  },
  600_000,
);
