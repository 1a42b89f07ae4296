import { expect, test } from "bun:test";
import { SimulatedCluster } from "../../../internal/simulator/mod.ts";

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
    expect(cluster.log.filter((line) => line.endsWith("Lost node3: node is gone"))).toHaveLength(2);
  },
  120_000,
);
