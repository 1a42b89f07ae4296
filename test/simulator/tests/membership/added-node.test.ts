/** `pcs cluster node add` without `--start`: the node is in corosync.conf, and has never run. */

import { expect, test } from "bun:test";
import { neverStartedState } from "../../../../internal/engine/controller/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "../../world/mod.ts";
import { cibOf, fenced, machines, service, settle } from "../clusters.ts";

/** Four nodes run, and node1 is DC and has the service. No device knows node5 yet. */
function grown(): SimulatedCluster {
  const constraints = '<rsc_location id="l" rsc="app" node="node1" score="100"/>';
  const setting = { resources: service("app"), constraints };
  const cluster = machines({ ...setting, nodes: 5, cib: cibOf({ ...setting, nodes: 4 }) });
  const { ring } = cluster;
  ring.files.remove(5);
  for (const machine of cluster.machines.slice(0, 4)) machine.powerOn();
  settle(cluster);
  ring.files.add(5);
  ring.reload();
  cluster.run(5_000);
  expect([cluster.machine("node2").node?.dcName, cluster.world.where("app")]).toEqual([
    "node1",
    ["node1"],
  ]);
  return cluster;
}

test.each([
  ["shutDown", []],
  ["powerOff", ["node1"]],
] as const)("the next DC after a %s does not miss it", (end, victims) => {
  const cluster = grown();
  cluster.machine("node1")[end]();
  cluster.run(60_000);
  expect(cluster.log.filter((line) => line.includes("node5 will be fenced"))).toEqual([]);
  expect([fenced(cluster), cluster.world.where("app").length]).toEqual([[...victims], 1]);
});

test("it is a node like the others once it has started", () => {
  const cluster = grown();
  cluster.machine("node5").powerOn();
  settle(cluster);
  expect(cluster.cib("node1", { operation: "query", scope: "nodes" }).output).toContain("node5");
});

test.each([true, false])(
  "recorded as down (%p), it is not missed when another node joins",
  (recorded) => {
    const cluster = grown();
    const input = printXml(neverStartedState({ uuid: "5", name: "node5" }));
    if (recorded) cluster.cib("node1", { operation: "create", scope: "status", input });
    cluster.machine("node2").shutDown();
    cluster.run(30_000);
    cluster.machine("node2").powerOff();
    cluster.machine("node2").powerOn();
    cluster.run(60_000);
    expect(cluster.log.some((line) => line.includes("node5 will be fenced"))).toBe(!recorded);
  },
);
