import { expect, test } from "bun:test";
import { simulateBlockedStops } from "../../world/remote/blocked-stops.ts";

test.each([4, 5, 9, 1098, 1468])(
  "beside blocked operations nothing is promoted twice, and what is well runs on: seed %d",
  (seed) => {
    const { world, log } = simulateBlockedStops(seed, 3);
    expect(log.join("\n")).toMatch(/_stop_0 on .* failed: /);
    expect(world.violations).toEqual([]);
  },
  600_000,
);
