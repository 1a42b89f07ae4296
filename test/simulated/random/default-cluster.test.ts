/** The cluster that `muster init` builds, with its lease and `independent-recovery`, from fixed seeds. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { COMMAND_NAMES, parseScript, simulate } from "../../simulator/mod.ts";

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

test("a node that returns unfenced is announced beside the stop of another instance", () => {
  const script = parseScript(
    `seed 1188
reboot 12000
packets
watchdog 10000
init slow
at 10000: network loss=14 twice=6 late=15 for 1644
at 10209: agent */p/start takes=11238 for 29521
at 10209: during p/start+2523 power-off node3 for 29521
at 10209: kill-resource p
at 60000: end`,
    COMMAND_NAMES,
  );
  expect(simulate({ ...DEFAULT, seed: 1188, script }).violations).toEqual([]);
});
