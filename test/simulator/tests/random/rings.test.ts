/** Rings under faults, in simulated time. `bun test/simulator/programs/totem.ts FIRST COUNT` runs many more. */

import { describe, expect, test } from "bun:test";
import { hunt } from "../../programs/hunt.ts";
import { RING_BUGS } from "../../programs/ring-bugs.ts";
import { runChanges } from "../../world/ring/change-scenario.ts";
import { runMalformed, runRing } from "../../world/ring/scenario.ts";

const CLEAN_SEEDS = 30;

describe("simulated rings", () => {
  test(`${CLEAN_SEEDS} seeds without a violation`, () => {
    for (let seed = 1; seed <= CLEAN_SEEDS; seed += 1) {
      const { violations } = runRing(seed);
      expect({ seed, violations }).toEqual({ seed, violations: [] });
    }
  }, 600_000);

  test("rings that form at the same moment merge instead of suspecting each other again", () => {
    // Five nodes that had fallen apart, all in step; see isOvertaken in gather.ts.
    expect(runRing(464).violations).toEqual([]);
  }, 600_000);

  test("three rings on a whole network do not take turns at ignoring each other", () => {
    expect(runRing(24).violations).toEqual([]);
  }, 600_000);

  test("after malformed packets the ring is whole again, delivers and rests", () => {
    for (let seed = 1; seed <= CLEAN_SEEDS; seed += 1) {
      expect({ seed, violations: runMalformed(seed) }).toEqual({ seed, violations: [] });
    }
  }, 300_000);

  test("corosync.conf changes under faults, and no healthy node leaves", () => {
    for (let seed = 1; seed <= CLEAN_SEEDS; seed += 1) {
      expect({ seed, violations: runChanges(seed).violations }).toEqual({ seed, violations: [] });
    }
  }, 600_000);

  test.each([
    ["members that wait for a lost commit token are not called failed", 2475],
    ["a node that was given up does not make the others change their key", 9529],
    ["a piece from before a restart of its sender is not put into a new message", 5232],
  ])(
    "%s",
    (_, seed) => {
      expect(runChanges(seed).violations).toEqual([]);
    },
    60_000,
  );

  test("the same seed gives the same run", () => {
    expect(runRing(7)).toEqual(runRing(7));
  }, 60_000);

  test.each([...RING_BUGS])(
    "finds the defect $name",
    (bug) => {
      expect(hunt(bug)).toMatchObject({ found: true });
    },
    600_000,
  );
});
