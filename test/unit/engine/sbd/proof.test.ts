import { expect, test } from "bun:test";
import { proofOf } from "../../../../internal/engine/sbd/mod.ts";

const DEVICE = {
  path: "/dev/watchdog",
  identity: "iTCO_wdt",
  machineId: "a",
  machineType: "pc-q35-8.0",
};
const tested = (aliveMs: number) => ({ ...DEVICE, askedMs: 10_000, timeoutMs: 10_000, aliveMs });

test.each([
  [4_000, null],
  [9_500, 10_000],
  [10_300, 10_400],
  [15_000, 20_000],
  [31_500, "failed"],
] as const)("a machine that lived %d ms on a watchdog of 10 s proves %p", (aliveMs, proof) => {
  expect(proofOf(tested(aliveMs), DEVICE, 10_000)).toBe(proof);
});

test("a proof is void on a copy of the disk, with another device, or with another timeout", () => {
  for (const key of Object.keys(DEVICE))
    expect(proofOf(tested(10_000), { ...DEVICE, [key]: "other" }, 10_000)).toBeNull();
  expect(proofOf(tested(10_000), DEVICE, 30_000)).toBeNull();
});

test.each([
  ["pc-q35-7.2", "suspect"],
  ["pc-q35-2.11", "suspect"],
  ["RHEL-9.2.0 PC (Q35 + ICH9, 2009)", "suspect"],
  ["RHEL-9.4.0 PC (Q35 + ICH9, 2009)", null],
  ["pc-q35-10.0", null],
] as const)("the built-in watchdog of %s is %p until it is proven", (machineType, proof) => {
  const device = { ...DEVICE, machineType };
  expect(proofOf(null, device, 10_000)).toBe(proof);
  expect(proofOf({ ...tested(9_900), machineType }, device, 10_000)).toBe(10_000);
});
