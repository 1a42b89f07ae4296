/** Evidence that a node is dead shortens the ring's wait. Silence alone never does. */
import { expect, test } from "bun:test";
import type { PowerFlaw } from "../../world/power-status.ts";
import { tokenMs } from "../../world/totem-ring.ts";
import { machines, pairs, type Setting, service, settle } from "../clusters.ts";

/** node2 runs the service `s`, and node1 watches node2. */
function started(setting: Partial<Setting> = {}, flaw: PowerFlaw = {}) {
  const cluster = machines({
    resources: service("s"),
    packets: true,
    powerCheck: true,
    ...setting,
  });
  cluster.powerStatus!.flaws.set("node2", flaw);
  cluster.powerOn();
  settle(cluster);
  cluster.run(8_000);
  expect(cluster.world.where("s")).toEqual(["node2"]);
  return cluster;
}

type Cluster = ReturnType<typeof started>;

/** In token timeouts: until every survivor's ring is without node2. */
function waitAfterPowerLoss(cluster: Cluster): number {
  const { length } = cluster.machines;
  const fromMs = cluster.elapsedMs;
  cluster.machine("node2").powerOff();
  const formed = () =>
    cluster.machines.every((m) => !m.powered || cluster.ring.view(m.nodeId).members < length);
  expect(cluster.runUntil(formed, 30_000)).toBe(true);
  return (cluster.elapsedMs - fromMs) / tokenMs(length);
}

function pause(cluster: Cluster, ms: number): void {
  cluster.machine("node2").pause();
  cluster.run(ms);
  cluster.machine("node2").resume();
  cluster.run(3_000);
}

const PAIR = { nodes: 2, twoNode: true };

test.each([
  ["three nodes", {}],
  ["five nodes", { nodes: 5 }],
  ["three nodes with a delay", { device: { pcmk_delay_base: "1s" } }],
])("%s: a node without power is given up at once, and still fenced", (_, setting) => {
  const cluster = started(setting);
  expect(waitAfterPowerLoss(cluster)).toBeLessThan(0.5);
  expect(cluster.world.where("s")).toEqual([]);
  const orders = () => cluster.fenced.map(({ action, target }) => `${action} ${target}`);
  expect(cluster.runUntil(() => cluster.world.where("s").length === 1, 30_000)).toBe(true);
  expect(orders()).toEqual(["off node2"]);
  cluster.run(1_000);
  expect(orders()).toEqual(["off node2", "on node2"]);
});

test.each<[string, Partial<Setting>, PowerFlaw]>([
  ["the device still says on", {}, { stale: "on" }],
  ["the device does not answer", {}, { takesMs: 3_600_000 }],
  ["the device has never said on", {}, { miswired: "off" }],
  ["fencing is off", { properties: { "stonith-enabled": "false" } }, {}],
  [
    "nodes fence themselves",
    { watchdogMs: 5_000, properties: { "stonith-watchdog-timeout": "10s" } },
    {},
  ],
  ["both sides of a split may fence", PAIR, {}],
])("the wait is the full one if %s", (_, setting, flaw) => {
  expect(waitAfterPowerLoss(started(setting, flaw))).toBeGreaterThan(1.9);
});

test.each<[string, PowerFlaw]>([
  ["a good device", {}],
  ["a device that controls a machine that is off", { miswired: "off" }],
])("pauses shorter than the full wait cost nothing with %s", (_, flaw) => {
  const cluster = started({}, flaw);
  const before = cluster.world.trace.length;
  for (const tokens of [0.3, 0.6, 0.9, 1.7]) pause(cluster, tokens * tokenMs(3));
  expect(cluster.log.filter((line) => /Lost|fenc(ed|ing)/.test(line))).toEqual([]);
  expect(cluster.world.trace.slice(before)).toEqual([]);
});

test("an 'off' that arrives when the member was heard again counts for nothing", () => {
  const cluster = started();
  cluster.powerStatus!.flaws.set("node2", { stale: "off", takesMs: 1_000 });
  pause(cluster, 0.5 * tokenMs(3));
  expect(cluster.log.join("\n")).toMatch(/node2 has been silent for \d+ ms and has no power/);
  expect(cluster.ring.view(1).members).toBe(3);
  expect(cluster.fenced).toEqual([]);
});

test("in a pair, a wrong 'off' and a short pause cost nothing", () => {
  const cluster = started(PAIR);
  cluster.powerStatus!.flaws.set("node2", { stale: "off" });
  pause(cluster, 0.9 * tokenMs(2));
  cluster.run(10_000);
  expect(cluster.fenced).toEqual([]);
});

test("a ring that is started again ends the wait for the former one", () => {
  const cluster = started({}, { stale: "on" });
  const epoch = cluster.ring.membership(1);
  cluster.machine("node2").stopRing();
  cluster.run(200);
  cluster.machine("node2").startEngine();
  cluster.run(100);
  expect(cluster.ring.membership(1)).toBeGreaterThan(epoch);
  expect(cluster.log.join("\n")).toContain("Lost node2");
});

test("the decisions after a fencing do not wait for the start of a dead device", () => {
  const board = `<primitive id="spare" class="stonith" type="fence_sim">
    ${pairs("instance_attributes", "board", { pcmk_host_list: "elsewhere" })}</primitive>`;
  const cluster = started({ resources: service("s") + board, powerCheck: true });
  cluster.devices.dead.add("spare");
  cluster.devices.broken.add("node2");
  cluster.machine("node2").powerOff();
  for (const id of ["a", "b", "c", "d"]) {
    cluster.run(8_000);
    cluster.cib("node1", { operation: "create", scope: "resources", input: service(id) });
    expect(cluster.runUntil(() => cluster.world.where(id).length === 1, 1_000)).toBe(true);
  }
  settle(cluster);
  expect(
    cluster.log.filter((line) => line.includes("Initiating start operation spare")),
  ).toHaveLength(3);
});
