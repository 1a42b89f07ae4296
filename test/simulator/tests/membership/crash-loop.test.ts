/** An engine that crashes again and again, and is back each time before it is missed. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { expectUnharmed, fenced, running, service } from "../clusters.ts";

const APP_HOME = '<rsc_location id="l1" rsc="app" node="node3" score="100"/>';

function crashes(cluster: SimulatedCluster, node: string, times: number, everyMs: number): void {
  for (let count = 0; count < times; count++) {
    cluster.machine(node).killEngine();
    cluster.machine(node).respawn();
    cluster.run(everyMs);
  }
}

test.each(["node1", "node2"])("%s is fenced, and holds up no other failover", (node) => {
  // Five, so that quorum outlasts two.
  const cluster = running({ nodes: 5, resources: service("app"), constraints: APP_HOME });
  cluster.world.script(`${node}/app/monitor`, { takesMs: 5_000 });
  crashes(cluster, node, 1, 2_000);
  cluster.machine("node3").powerOff();
  crashes(cluster, node, 12, 2_000);
  expect(fenced(cluster).sort()).toEqual([node, "node3"]);
  expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
});

test.each([
  [4, 2_000],
  [7, 61_000],
])("%i crashes, %i ms apart, cost nothing", (times, everyMs) => {
  const cluster = running({ resources: service("s1") });
  crashes(cluster, "node2", times, everyMs);
  cluster.run(10_000);
  expectUnharmed(cluster);
});

test("where nobody fences it, it comes back to its services", () => {
  const properties = { "stonith-enabled": "false" };
  const cluster = running({ nodes: 1, resources: service("app"), properties });
  crashes(cluster, "node1", 5, 2_000);
  expect(cluster.machine("node1").engine).toBeNull();
  cluster.run(40_000);
  expect([cluster.settled(), cluster.world.where("app")]).toEqual([true, ["node1"]]);
});
