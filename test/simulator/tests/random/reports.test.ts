/** The reports of random runs are true, and the yardstick notices when they are not. */

import { afterEach, expect, mock, spyOn, test } from "bun:test";
import { Unreported } from "../../../../internal/engine/node/alerts/unreported.ts";
import { say } from "../../../../internal/foundations/messages/mod.ts";
import { Causes } from "../../../../internal/reports/timeline/causes.ts";
import { COMMAND_NAMES, parseScript } from "../../world/mod.ts";
import { measureReports } from "../../world/reports/yardstick.ts";

afterEach(() => mock.restore());

const FAULTS = ["power-loss", "resource-dies", "partition", "standby"];
const measure = (kinds: string[]) =>
  measureReports({ seed: 1, nodes: 3, faults: 5, storm: "model", kinds });
const mistakes = () => measure(FAULTS).mistakes.map(({ kind }) => kind);

test("ordered work is no incident", () => {
  expect(measure(["standby", "ban", "stop-all", "resource-disabled"]).incidents).toBe(0);
});

test("each outage is reported under its cause, and raises an alert", () => {
  const score = measure(FAULTS);
  expect(score.outages).toBeGreaterThan(3);
  expect(score.mistakes).toEqual([]);
});

test("planted bug: the alert notes no fault", () => {
  spyOn(Unreported.prototype, "note").mockReturnValue(false);
  expect(mistakes()).toContain("no alert");
});

test.each([
  ["missed", false],
  ["wrong cause", true],
] as const)("planted bug in the cause of a lost node's outage: %s", (mistake, isFault) => {
  const { of } = Causes.prototype;
  spyOn(Causes.prototype, "of").mockImplementation(function (this: Causes, gap) {
    return gap.ending.how === "loss"
      ? { atMs: gap.fromMs, message: say("by-time"), remedy: [], isFault }
      : of.call(this, gap);
  });
  expect(mistakes()).toContain(mistake);
});

test("a loss is reported although the survivor's engine crashes before it has sent that", () => {
  const script = parseScript(
    "two-node\nat 20000: power-off node1 for 14000\nat 20050: kill-engine node2 for 5000\nat 40000: end",
    COMMAND_NAMES,
  );
  const { incidents, mistakes: found } = measureReports({ seed: 1, nodes: 2, script });
  expect([incidents > 0, found]).toEqual([true, []]);
});

test("a node that boots before it is missed is reported as lost", () => {
  const script = parseScript(
    "packets\nat 20000: power-off holder:d1 for 500\nat 30000: end",
    COMMAND_NAMES,
  );
  const { outages, mistakes: found } = measureReports({ seed: 1, nodes: 3, script });
  expect([outages > 0, found]).toEqual([true, []]);
});

test("a node learns what its peer has started meanwhile, although its own CIB is the one that is kept", () => {
  const steps = [
    "at 20000: fencing fails for 19768",
    "at 20016: push-configuration",
    "at 20430: cut node1 | node2 for 84996",
    "at 30994: cut-arbitrator node1 for 54923",
    "at 300000: power-off node2 for 20000",
    "at 330000: end",
  ];
  const head = "seed 103\nreboot 4000\nqdevice ffsplit\npackets\n";
  const script = parseScript(`${head}${steps.join("\n")}`, COMMAND_NAMES);
  const { outages, mistakes: found } = measureReports({ seed: 103, qdevice: true, script });
  expect([outages > 0, found]).toEqual([true, []]);
});
