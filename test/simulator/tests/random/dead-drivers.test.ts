import { expect, test } from "bun:test";
import { simulateDeadDrivers } from "../../world/remote/dead-drivers.ts";

test.each([3, 10])(
  "after a driver's death beside a blocked stop nothing is promoted twice or stays down: seed %d",
  (seed) => {
    const { world, log, fenced } = simulateDeadDrivers(seed, 1);
    expect(log.join("\n")).toMatch(/_stop_0 on .* failed: /);
    expect([fenced.length, world.violations]).toEqual([1, []]);
  },
  600_000,
);
