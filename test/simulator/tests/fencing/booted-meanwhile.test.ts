/** A machine boots faster than its fence agent says that it was reset. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { fenced, running, type Setting, service, settle, status } from "../clusters.ts";

const ANSWER_MS = 20_000;
const HOME = '<rsc_location id="l1" rsc="app" node="node1" score="100"/>';
const NOT_ON_DC = '<rsc_location id="l2" rsc="fence" node="node2" score="-INFINITY"/>';
const REBOOT = { node: "node1", action: "reboot" };

/** node1 has hung, was reset and has joined again; the agent has yet to answer. */
function rebooted(setting: Partial<Setting> = {}): SimulatedCluster {
  const cluster = running({
    resources: service("app"),
    constraints: HOME,
    rebootMs: 5_000,
    ...setting,
  });
  cluster.devices.answerMs = ANSWER_MS;
  cluster.machine("node1").pause();
  cluster.machines.findLast(({ name }) => name !== "node1")!.request("fence", REBOOT, () => {});
  expect(cluster.runUntil(() => cluster.fenced.length > 0, 60_000)).toBe(true);
  cluster.run(10_000);
  expect(cluster.machine("node1").node?.synced).toBe(true);
  return cluster;
}

function expectBack(cluster: SimulatedCluster): void {
  cluster.run(60_000);
  expect(cluster.world.where("app")).toEqual(["node1"]);
  expect([fenced(cluster), cluster.world.violations]).toEqual([["node1"], []]);
  settle(cluster);
}

test.each<Partial<Setting>>([
  {},
  { nodes: 2, twoNode: true },
  { watchdogMs: 5_000 },
  { properties: { "fence-reaction": "panic" } },
])("it comes back: %j", (setting) => expectBack(rebooted(setting)));

test("it comes back when the DC records the fencing after the next engine has joined", () => {
  const cluster = rebooted({ constraints: HOME + NOT_ON_DC });
  cluster.run(9_000);
  cluster.machine("node2").pauseEngine();
  const { engine } = cluster.machine("node1");
  cluster.run(3_000);
  expect(cluster.machine("node1").engine === engine).toBe(false);
  cluster.machine("node2").resumeEngine();
  expectBack(cluster);
  expect(status(cluster).match(/name="#feature-set"/g)).toHaveLength(3);
});

function expectOut(cluster: SimulatedCluster): void {
  cluster.run(60_000);
  const { engine, ringRuns } = cluster.machine("node1");
  expect([engine === null, ringRuns]).toEqual([true, false]);
}

test("it leaves when it is confirmed by hand after its boot", () => {
  const cluster = rebooted();
  cluster.call("node2", "fenceConfirm", { node: "node1" });
  expectOut(cluster);
});

test("a new engine is no boot: it leaves when a device only says that it was reset", () => {
  const cluster = running({ resources: service("app") });
  cluster.run(60_000);
  cluster.fencing = "lies";
  cluster.devices.answerMs = ANSWER_MS;
  cluster.machine("node1").killEngine();
  cluster.run(10_000);
  cluster.machine("node1").startEngine();
  expectOut(cluster);
});

test("with a watchdog, it starts nothing until its fencing has ended", () => {
  const cluster = rebooted({ constraints: HOME + NOT_ON_DC, watchdogMs: 5_000 });
  cluster.machine("node2").killEngine();
  cluster.machine("node2").startEngine();
  cluster.run(5_000);
  expect(cluster.world.where("app")).toEqual([]);
  expectBack(cluster);
});

test("what it has started since its boot is ended by its panic", () => {
  const cluster = rebooted({
    constraints: HOME + NOT_ON_DC,
    properties: { "fence-reaction": "panic" },
  });
  // The next DC knows of no fencing that it would have to wait for.
  cluster.machine("node2").killEngine();
  cluster.machine("node2").startEngine();
  cluster.run(5_000);
  expect(cluster.world.where("app")).toEqual(["node1"]);
  const { lives } = cluster.machine("node1");
  cluster.run(20_000);
  expect(cluster.machine("node1").lives).toBeGreaterThan(lives);
});
