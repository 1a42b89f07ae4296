/** Devices that are slow, or that have lost power with their node. */
import { expect, test } from "bun:test";
import { bad, Cluster, cib, device, HOSTS, ok } from "./stage.ts";

const off = { ...ok, code: 2 };
const killed = { ...ok, outcome: "signalled", code: 9 } as const;
const doing = (run: { device: string; stdin: string }) =>
  `${/=(\w+)/.exec(run.stdin)![1]} ${run.device}`;

function withLevels(devices: Record<string, string>): Cluster {
  const levels = Object.keys(devices).map(
    (id, at) => `<fencing-level id="l${at}" target="n2" index="${at + 1}" devices="${id}"/>`,
  );
  return new Cluster(
    cib(Object.values(devices).join(""), `<fencing-topology>${levels.join("")}</fencing-topology>`),
  );
}

const twoLevels = (board = {}, outlet = {}) => ({
  board: device("board", { ...HOSTS, ...board }),
  outlet: device("outlet", { ...HOSTS, ...outlet }),
});

/** n1 watches n2, and hears "off" from the outlet alone. Then n3 asks for the fencing. */
function afterPowerLoss(devices: Record<string, string>): Cluster {
  const cluster = withLevels(devices);
  cluster.fire(/power-check/);
  while (cluster.runs.length > 0) cluster.answer(ok);
  cluster.send("n1", {
    type: "silent",
    target: "n2",
    silence: { nodeId: 2, heardAt: 1, forMs: 900 },
  });
  for (const answer of [bad, off]) cluster.answer(answer);
  cluster.membership(["n1", "n3"]);
  cluster.fence("n3", { target: "n2" });
  return cluster;
}

test("the level that says 'off' goes first, and the fencing is done before the power is back", () => {
  const cluster = afterPowerLoss(twoLevels());
  expect(cluster.replies).toEqual([]);
  expect(doing(cluster.answer(ok))).toBe("off outlet");
  expect(cluster.replies).toMatchObject([{ exitStatus: 0, action: "reboot" }]);
  const tries = [bad, bad, ok].map((answer) => cluster.answer(answer));
  expect(tries.map((run) => `${doing(run)} ${run.node}`)).toEqual([
    "on outlet n3",
    "on outlet n3",
    "on outlet n1",
  ]);
  expect(cluster.replies).toHaveLength(1);
});

test("an 'off' that fails is no fencing", () => {
  const cluster = afterPowerLoss(twoLevels());
  for (const _ of [1, 2]) cluster.answer(bad);
  expect(cluster.replies).toEqual([]);
  expect(cluster.runs.map(doing)).toEqual(["reboot board"]);
});

test.each([
  [{ pcmk_reboot_action: "off" }, {}, "off outlet"],
  [{}, { pcmk_reboot_action: "off" }, "off outlet"],
  [{}, { pcmk_reboot_action: "cycle" }, "cycle outlet"],
])("with %j and %j, the only order is '%s'", (board, outlet, order) => {
  const cluster = afterPowerLoss(twoLevels(board, outlet));
  expect(doing(cluster.answer(ok))).toBe(order);
  expect(cluster.runs).toEqual([]);
});

test("the delay of an overtaken level still holds", () => {
  const cluster = afterPowerLoss(twoLevels({ pcmk_delay_base: "7s" }));
  const began = cluster.now;
  expect(cluster.runs).toEqual([]);
  cluster.fire(/delay/);
  expect([cluster.now - began, ...cluster.runs.map(doing)]).toEqual([7_000, "off outlet"]);
});

test("fence_kdump keeps its turn", () => {
  const cluster = afterPowerLoss({ kdump: device("kdump", HOSTS, "fence_kdump"), ...twoLevels() });
  expect(cluster.answer({ ...bad, runMs: 60_000 }).device).toBe("kdump");
  expect(cluster.runs.map(doing)).toEqual(["off outlet"]);
});

test("after a node has not answered in time, the next level follows", () => {
  const cluster = withLevels(twoLevels());
  cluster.fence("n1", { target: "n2" });
  cluster.fire(/attempt/);
  expect(cluster.runs.map(doing)).toEqual(["reboot board", "reboot outlet"]);
});

test("a fencing takes the device from a monitor, which runs again afterwards and does not fail", () => {
  const cluster = withLevels(twoLevels());
  const monitor = { run: "m", device: "board", agent: "", parameters: {}, timeoutMs: 20_000 };
  cluster.send("n1", { type: "device", operation: "monitor", ...monitor });
  cluster.fence("n1", { target: "n2" });
  expect(cluster.kills).toEqual([cluster.answer(killed).run]);
  expect([ok, ok].map((answer) => doing(cluster.answer(answer)))).toEqual([
    "reboot board",
    "monitor board",
  ]);
  expect(cluster.done).toMatchObject([{ outcome: { code: 0 } }]);
});

test("a board that was busy at the first check is asked again soon", () => {
  const cluster = withLevels(twoLevels());
  cluster.fire(/power-check/);
  for (const answer of [bad, ok]) cluster.answer(answer);
  expect(cluster.timers.get("n1f:power-check")!.delayMs).toBe(5_000);
});

test("the reason for a failure is the agent's error, and not its hint at the help", () => {
  const cluster = new Cluster(cib(device("board", HOSTS)), ["n1"]);
  cluster.fence("n1");
  const line = (text: string) => `2026-03-01 10:00:00,123 ERROR: ${text}\n\n`;
  const stderr = line("Failed: Connection refused") + line("Please use '-h' for usage");
  while (cluster.runs.length > 0) cluster.answer({ ...bad, stderr });
  expect(cluster.replies).toMatchObject([{ reason: "Failed: Connection refused" }]);
});
