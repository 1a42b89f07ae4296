import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  deeds,
  expectUnharmed,
  running,
  service,
  setMeta,
  setProperty,
  standby,
} from "../clusters.ts";

/** node2 ran `s` and was shut down. */
function locked(): SimulatedCluster {
  const properties = { "shutdown-lock": "true" };
  const cluster = running({ resources: service("s"), properties });
  cluster.machine("node2").shutDown();
  cluster.run(10_000);
  expect([cluster.machine("node2").engine, cluster.world.where("s")]).toEqual([null, []]);
  return cluster;
}

test("a service waits for its node, starts there, and is free again", () => {
  const cluster = locked();
  const input = '<rsc_location id="home" node="node3"/>';
  cluster.cib("node1", { operation: "modify", scope: "constraints", input });
  const done = deeds(cluster);
  cluster.machine("node2").startAgain();
  cluster.run(10_000);
  expect(done).toEqual(["monitor node2", "start node2", "stop node2", "start node3"]);
  expectUnharmed(cluster);
});

test("the lock holds while its node is back in standby", () => {
  const cluster = locked();
  standby(cluster, 2);
  cluster.machine("node2").startAgain();
  cluster.run(10_000);
  expect(cluster.world.where("s")).toEqual([]);
});

test("a start that fails there ends the lock", () => {
  const cluster = locked();
  cluster.world.script("node2/s/start", { rc: 1 });
  cluster.machine("node2").startAgain();
  cluster.run(10_000);
  expect(cluster.world.where("s")).toEqual(["node3"]);
});

test.each(["refresh", "limit"])(
  "freed by a %s while its node's ring runs on, it can start elsewhere, and again",
  (how) => {
    const cluster = locked();
    if (how === "refresh") cluster.call("node1", "historyDelete", { node: "node2", resource: "s" });
    else setProperty(cluster, "shutdown-lock-limit", "5s");
    cluster.run(10_000);
    expect(cluster.world.where("s")).toHaveLength(1);
    setMeta(cluster, "s", { "target-role": "Stopped" });
    setMeta(cluster, "s", { "target-role": "Started" });
    expect(cluster.world.where("s")).toHaveLength(1);
    cluster.machine("node2").startAgain();
    cluster.run(10_000);
    expect(cluster.world.where("s")).toEqual(["node2"]);
    expectUnharmed(cluster);
  },
);
