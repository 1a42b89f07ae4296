import { expect, test } from "bun:test";
import { SimulatedCluster } from "../../../simulator/world/mod.ts";
import { operation, records, timeline } from "./records.ts";

test.each([true, false])(
  "each member logs a node's loss once; its engine died first: %p",
  (first) => {
    const cluster = new SimulatedCluster({ nodes: 3, seed: 1, rebootMs: null });
    cluster.powerOn();
    expect(cluster.runUntil(() => cluster.settled(), 60_000)).toBe(true);
    if (first) cluster.machine("node3").killEngine();
    cluster.run(1_000);
    cluster.machine("node3").powerOff();
    cluster.run(10_000);
    expect(
      cluster.log.filter((line) =>
        line.endsWith("Lost node3: it has left the corosync membership"),
      ),
    ).toHaveLength(2);
  },
  120_000,
);

test("a node's orderly stop is a cause in the others' logs too", () => {
  const cluster = new SimulatedCluster({ nodes: 3, seed: 1, rebootMs: null });
  cluster.powerOn();
  expect(cluster.runUntil(() => cluster.settled(), 60_000)).toBe(true);
  cluster.machine("node3").shutDown();
  cluster.run(10_000);
  const text = "Node node3 asks to shut down";
  expect(cluster.log.filter((line) => line.endsWith(text))).toHaveLength(2);
  const told = timeline(records("node2", [[1, text], operation(2, "db_stop_0", "node3", "began")]));
  expect(told.outages[0]?.cause).toEndWith("the cluster was told to stop on node3");
}, 120_000);
