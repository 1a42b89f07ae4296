import { expect, test } from "bun:test";
import { machines, service, settle, standby } from "../../../simulator/tests/clusters.ts";
import type { SimulatedCluster } from "../../../simulator/world/mod.ts";

const GOES_ON_ALONE = { "no-quorum-policy": "ignore", "stonith-enabled": "false" };

/** node1 has been up for a while, without quorum. */
function alone(state: string, properties: Record<string, string> = {}): SimulatedCluster {
  const cluster = machines({ resources: service("s"), properties });
  for (const { defaults } of cluster.machines) defaults["PCMK_node_start_state"] = state;
  cluster.machine("node1").powerOn();
  cluster.run(30_000);
  return cluster;
}

function isInStandby(cluster: SimulatedCluster): boolean {
  const xpath = "/cib/configuration/nodes/node[@id='1']";
  const entry = cluster.cib("node1", { operation: "query", xpath }).output ?? "";
  return /value="(on|true)"/.test(entry);
}

test("a node taken out of standby without quorum keeps its services when the others come", () => {
  const cluster = alone("standby", GOES_ON_ALONE);
  expect(isInStandby(cluster)).toBe(true);
  cluster.cib("node1", { operation: "delete", xpath: "//nvpair[@name='standby']" });
  cluster.run(5_000);
  expect(cluster.world.where("s")).toEqual(["node1"]);
  cluster.powerOn();
  settle(cluster);
  expect([isInStandby(cluster), cluster.world.where("s")]).toEqual([false, ["node1"]]);
});

test("a node put into standby without quorum stays there when the others come", () => {
  const cluster = alone("online");
  standby(cluster, 1);
  cluster.run(5_000);
  cluster.powerOn();
  settle(cluster);
  expect(isInStandby(cluster)).toBe(true);
});

test("a node that began alone joins a side with quorum in its start state, though a user repeated it", () => {
  const cluster = machines({ resources: service("s"), properties: { "stonith-enabled": "false" } });
  cluster.machine("node1").defaults["PCMK_node_start_state"] = "standby";
  cluster.ring.partition([[1], [2, 3]]);
  cluster.powerOn();
  cluster.run(30_000);
  standby(cluster, 1);
  cluster.cib("node2", { operation: "create", scope: "resources", input: service("kept") });
  cluster.run(5_000);
  cluster.ring.partition([[1, 2, 3]]);
  settle(cluster);
  expect(isInStandby(cluster)).toBe(true);
});
