/** A sample of `bun test/simulator/programs/forecast.ts`: seeds with a tie breaker, a watchdog, a quorum device and fence_kdump. */
import { expect, test } from "bun:test";
import { compareForecasts, hasRightOutcome, hasRightTime } from "../../world/equipment/forecast.ts";

test.each([5, 9, 12])("what the check predicts for seed %d happens", (seed) => {
  const all = [...compareForecasts(seed)];
  expect(all.some(({ real }) => real.outageMs > 0)).toBe(true);
  expect(all.filter((each) => !hasRightOutcome(each) || !hasRightTime(each))).toEqual([]);
});
