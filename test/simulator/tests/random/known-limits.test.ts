import { expect, setDefaultTimeout, test } from "bun:test";
import { COMMAND_NAMES, parseScript, type RunOptions, simulate } from "../../world/mod.ts";

setDefaultTimeout(120_000);

function play(lines: string[], options: Partial<RunOptions>): ReturnType<typeof simulate> {
  const script = parseScript(lines.join("\n"), COMMAND_NAMES);
  return simulate({ seed: script.seed, script, ...options });
}

const MISWIRED = "at 30727: power-device node4 miswired off for 6177";

/** node4 is cut off and node6 reboots while all nodes are stopped. */
function stopDuringFaults(device: string, more: Partial<RunOptions> = {}) {
  const lines = [
    "seed 21550308",
    "reboot 8000",
    "watchdog 15000",
    "power-check",
    "at 30420: power-off node6 for 26759",
    device,
    "at 34074: cut node4 | node1 node2 node3 node5 node6 node7 node8 node9 for 1879",
    "at 34388: stop-cluster all for 70000",
    // With an even seed, all faults are repaired a second after the last step.
    "at 45000: set-property",
    "at 50000: end",
  ];
  return play(lines, { powerCheck: true, ...more });
}

test("L106 is named when a node that survived its fencing has missed the others' shutdown", () => {
  const { violations, knownLimits } = stopDuringFaults(MISWIRED);
  expect(violations).toEqual([]);
  expect(knownLimits[0]).toMatch(/^L106, node4 .*a healthy node was fenced/);
});

test("with a fence device that works, the same faults cost no healthy node", () => {
  expect(stopDuringFaults("")).toMatchObject({ violations: [], knownLimits: [] });
});

test("L106 does not excuse the reset of a stopped node by its own watchdog", () => {
  const { violations } = stopDuringFaults(MISWIRED, {
    sabotage: (cluster) =>
      cluster.queue.after(37_000 - cluster.elapsedMs, () => {
        for (const listener of cluster.onReset) listener(cluster.machine("node9"));
      }),
  });
  expect(violations).toEqual([expect.stringContaining("node9 by its watchdog")]);
});

function splitPair(...steps: string[]) {
  const lines = [
    "seed 6000038",
    "reboot 7000",
    "two-node",
    "power-check",
    ...steps,
    "at 300000: end",
  ];
  return play(lines, { powerCheck: true });
}

const WRONG_OFF = [
  "at 60000: power-device node1 stale off for 4000",
  "at 62000: cut node1 | node2 for 2000",
];

test("L103 is named when a wrong 'off' lets both nodes of a pair fence", () => {
  const { violations, knownLimits } = splitPair(...WRONG_OFF);
  expect(violations).toEqual([]);
  expect(knownLimits).toEqual([expect.stringMatching(/^L103, .*both sides were fenced/)]);
});

test("L103 does not excuse the same outcome at a later time", () => {
  const { violations } = splitPair(
    ...WRONG_OFF,
    "at 200000: cut node1 | node2 for 2000",
    "at 200100: fence node1",
  );
  expect(violations).toEqual([expect.stringMatching(/^200\.\d+ both sides were fenced/)]);
});

test.each([
  [
    "an orderly restart delays the reset (L92), but starts nothing",
    "shut-down node2 for 14000",
    ["L92"],
  ],
  ["a crash of the engine does no harm", "kill-engine node2 for 500", []],
])("while a node without its SBD disks is being fenced, %s", (_, restart, limits) => {
  const lines = [
    "two-node",
    "reboot 60000",
    "disks 1",
    "at 30000: sbd-disk node2 all hangs for 90000",
    "at 40000: fence node2",
    `at 45000: ${restart}`,
    "at 200000: end",
  ];
  const { violations, knownLimits } = play(lines, { seed: 1, nodes: 2, disks: true });
  expect(violations).toEqual([]);
  expect(knownLimits.map((text) => text.split(",")[0])).toEqual(limits);
});

const REMOVAL_DURING_A_BOOT = [
  "seed 232130817",
  "reboot 12000",
  "packets",
  "disks 3",
  "at 335544: fence node3 for 13902",
  "at 347114: power-off node1 for 23577",
  "at 347359: unlist node1",
];

test("L13 is named when a node boots while a removed node is still a member", () => {
  const { violations, knownLimits } = play([...REMOVAL_DURING_A_BOOT, "at 400000: end"], {
    disks: true,
  });
  expect(violations).toEqual([]);
  expect(knownLimits[0]).toMatch(/^L13, node3 /);
});

test("a dead node that is removed from corosync.conf and from the CIB is owed no fencing", () => {
  const erased = [
    "at 353403: sbd-disk node1 1,2 fails for 31781",
    "at 353403: sbd-disk node2 3 takes=6417 for 17819",
    "at 355570: fence node1 for 47551",
    "at 364021: erase for 14737",
    "at 400000: set-property",
    "at 410000: end",
  ];
  expect(play([...REMOVAL_DURING_A_BOOT, ...erased], { disks: true }).violations).toEqual([]);
});

test("results that waited for a membership change may follow the history that holds them", () => {
  const lines = [
    "seed 232130853",
    "reboot 11000",
    "watchdog 15000",
    "power-check",
    "at 62904: power-device node4 stale on for 5039",
    "at 63117: power-device node1 stale off for 47649",
    "at 65766: pause node1 for 634",
    "at 66646: pause node4 for 1984",
    "at 80000: end",
  ];
  expect(play(lines, { powerCheck: true }).violations).toEqual([]);
});
