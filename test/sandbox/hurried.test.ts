/** A few seeds of the hurried administrator. `test/hurried/sandbox.ts` runs more. */
import { expect, test } from "bun:test";
import { hurryInSandbox } from "../hurried/sandbox.ts";

const NET = 193;

test.each([
  [1, ["well", "stale replica"]],
  [2, ["node off", "two at once"]],
  [3, ["killed", "unfit node"]],
] as const)(
  "seed %d: no record is lost, nothing stays down, and each command tells the truth (%p)",
  async (seed, conditions) => {
    const { faults, endings } = await hurryInSandbox({ seed, conditions, count: 10 }, NET);
    expect(faults).toEqual([]);
    expect(endings["0"]).toBeGreaterThan(0);
  },
  1_200_000,
);
