import { expect, test } from "bun:test";
import { throttledLimit } from "../../../../internal/engine/controller/mod.ts";
import { expectUnharmed, machines, running, service, settle, standby } from "../clusters.ts";

function names(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `s${at}`);
}

test.each([
  ["0", 4],
  ["2", 2],
])(
  "40 slow stops on one node, node-action-limit=%s: %d are sent at a time",
  (limit, atOnce) => {
    const resources = names(40)
      .map((id) => service(id))
      .join("");
    const cluster = running({ resources, properties: { "node-action-limit": limit } });
    for (const id of names(40)) cluster.world.script(`*/${id}/stop`, { takesMs: 10_000 });
    standby(cluster, 2);
    cluster.run(5_000);
    expect(cluster.log.filter((line) => line.includes("Initiating stop"))).toHaveLength(atOnce);
    settle(cluster, 300_000);
    expect(cluster.world.activeOn("node2")).toEqual([]);
    expectUnharmed(cluster);
  },
  600_000,
);

test("an operation that waits on its node behind a slow one is not late", () => {
  const resources =
    service("slow", ['name="monitor" interval="1s" timeout="300s"']) +
    service("second", ['name="monitor" interval="10s"']);
  const cluster = running({ resources, properties: { "node-action-limit": "1" } });
  cluster.world.script("node2/slow/monitor", { takesMs: 200_000 });
  cluster.run(2_000);
  cluster.call("node1", "historyDelete", { resource: "second", node: "node2" });
  settle(cluster, 250_000);
  expectUnharmed(cluster);
});

test("a start-delay is no part of an operation's time", () => {
  const resources = service("s", ['name="monitor" interval="10s" start-delay="120s"']);
  const cluster = machines({ resources });
  cluster.powerOn();
  settle(cluster, 150_000);
  expectUnharmed(cluster);
});

test("load above load-threshold lowers a node's limit, never below one", () => {
  const loads = [0.9, 1, 1.3, 1.7];
  expect(loads.map((load) => throttledLimit(16, load, 80))).toEqual([16, 8, 4, 1]);
  expect(loads.map((load) => throttledLimit(2, load, 80))).toEqual([2, 1, 1, 1]);
  expect(throttledLimit(16, 1.7, 200)).toBe(16);
  expect(throttledLimit(16, 50, 0)).toBe(16);
});

test("stops that take longer than 20 minutes in all end within shutdown-escalation", () => {
  const resources = names(3).map((id) => service(id, ['name="stop" interval="0" timeout="10min"']));
  const properties = { "node-action-limit": "1", "shutdown-escalation": "28min" };
  const cluster = running({ resources: resources.join(""), properties });
  for (const id of names(3)) cluster.world.script(`*/${id}/stop`, { takesMs: 500_000 });
  cluster.machine("node2").shutDown();
  cluster.run(1_510_000);
  expect([cluster.machine("node2").engine === null, cluster.world.activeOn("node2")]).toEqual([
    true,
    [],
  ]);
  expectUnharmed(cluster);
});
