import { expect, test } from "bun:test";
import { simulateLayout } from "../../world/remote/rearrange.ts";

test.each([21])(
  "random orders around a remote node and a guest hold up no change: seed %d",
  (seed) => {
    const { world, log } = simulateLayout(seed, 6);
    expect(log.filter((line) => line.includes("CHANGE"))).not.toEqual([]);
    expect(world.violations).toEqual([]);
  },
  600_000,
);

test.each([2, 6, 43])(
  "the last member gives up its services: seed %d",
  (seed) => {
    const { world, log } = simulateLayout(seed, 0);
    expect(log.filter((line) => line.includes("is left"))).not.toEqual([]);
    expect(world.violations).toEqual([]);
  },
  600_000,
);
