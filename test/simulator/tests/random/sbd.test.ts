/** Clusters that fence through SBD disks, with the watcher that ships. */
import { expect, test } from "bun:test";
import { COMMAND_NAMES } from "../../world/commands.ts";
import { simulate } from "../../world/run.ts";
import { parseScript } from "../../world/script.ts";

function play(disks: number, ...steps: string[]) {
  const lines = ["two-node", "reboot 60000", `disks ${disks}`, ...steps, "at 900000: end"];
  const script = parseScript(lines.join("\n"), COMMAND_NAMES);
  const { violations, log } = simulate({ seed: 1, nodes: 2, disks: true, script });
  expect(violations).toEqual([]);
  const resets = log.flatMap(
    (line) =>
      /(node\d) .*SBD takes this machine down \(reset\): (\w+)/.exec(line)?.slice(1).join(" ") ??
      [],
  );
  return { resets, log: log.join("\n") };
}

test.each<[string, number, string[], string[]]>([
  ["a cut", 1, ["at 30000: cut node1 | node2 for 100000"], ["node2 poison"]],
  ["an orderly stop", 1, ["at 30000: shut-down node1 for 100000"], []],
  ["the loss of the disk", 1, ["at 30000: sbd-disk all all fails for 100000"], []],
  [
    "a cut with one disk lost",
    3,
    ["at 30000: sbd-disk all 1 hangs for 100000", "at 40000: cut node1 | node2 for 90000"],
    ["node2 poison"],
  ],
])("%s, in a pair with %i disks", (_, disks, steps, resets) => {
  expect(play(disks, ...steps).resets).toEqual(resets);
});

test("no pill counts for a node that was stopped while its services ran on", () => {
  const { log } = play(
    1,
    "at 30000: option maintenance-mode true for 20000",
    "at 35000: shut-down node2 for 120000",
  );
  expect(log).toContain("No poison pill will reset node2");
});

test("a node that boots during its fencing stays out until that ends, also if its watcher crashes", () => {
  const { log } = play(
    1,
    "at 30000: power-off node2 for 61000",
    "at 90000: fence node2",
    "at 100000: kill-watcher node2",
  );
  const fenced = log.indexOf("admin   fence node2: done");
  expect(log.lastIndexOf("SBD is watching as node2")).toBeGreaterThan(fenced);
  expect(log.lastIndexOf("Wiping the poison pill")).toBeLessThan(fenced);
});

test("a pill counts for nothing after its fencing has failed with the loss of the coordinator", () => {
  const lines = [
    "reboot 60000",
    "disks 1",
    "at 30000: sbd-disk node3 all hangs for 90000",
    "at 40000: fence node3",
    "at 42000: power-off node2 for 60000",
    "at 300000: end",
  ];
  const script = parseScript(lines.join("\n"), COMMAND_NAMES);
  const { violations, log } = simulate({ seed: 1, nodes: 3, disks: true, script });
  expect(log.join("\n")).toContain("wrote a poison pill for node3 that no node waits for");
  expect(violations).toEqual([]);
});

test.each([1, 2, 3])("seed %i passes all checks", (seed) => {
  expect(simulate({ seed, disks: true, storm: "model", faults: 6 }).violations).toEqual([]);
});
