import { expect, test } from "bun:test";
import { simulateExpiries } from "../../world/remote/expiries.ts";

test.each([6, 16])(
  "what fails during a slow start comes right, though the failure has expired: seed %d",
  (seed) => {
    const { world, log } = simulateExpiries(seed, 3);
    expect(log.filter((line) => line.includes("failed: "))).not.toEqual([]);
    expect(world.violations).toEqual([]);
  },
  600_000,
);
