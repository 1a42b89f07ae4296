/** The cluster that `muster init` builds, with its lease and `independent-recovery`, from fixed seeds. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { simulate } from "../../world/mod.ts";

setDefaultTimeout(600_000);

const DEFAULT = { init: true, independent: true };

test.each([1, 2, 3, 4, 5, 6, 7, 8])("seed %d, with four faults of any kind", (seed) => {
  const nodes = seed % 4 === 0 ? 2 : 3;
  expect(simulate({ ...DEFAULT, seed, nodes, faults: 4 }).violations).toEqual([]);
});

test.each(["lost-primary", "busy-failover", "long-start", "resting-service-fails"])(
  "two faults of the kind %s",
  (kind) => {
    expect(
      simulate({ ...DEFAULT, seed: 9, nodes: 3, faults: 2, kinds: [kind] }).violations,
    ).toEqual([]);
  },
);

test.each([
  [261_047_152, "notifications end with their DC (L138)"],
  [261_047_123, "a change that a node without quorum has made is answered after its return"],
])("seed %d is excused: %s", (seed) => {
  expect(simulate({ ...DEFAULT, seed }).violations).toEqual([]);
});

test("seed 1188: a node that returns unfenced is announced beside the stop of another instance", () => {
  expect(simulate({ ...DEFAULT, seed: 1188 }).violations).toEqual([]);
});
