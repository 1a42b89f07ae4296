import { expect, test } from "bun:test";
import { simulateEquipment } from "../../world/equipment/run.ts";

test.each([1, 2, 3, 4, 5, 6, 7, 8])("seed %i: each single fault ends within its bound", (seed) => {
  expect(simulateEquipment({ seed })).toMatchObject({ faults: 8, violations: [] });
});
