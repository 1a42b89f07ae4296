/** An engine crashes, and no peer can tell the next one what it knew. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  crash,
  expectUnharmed,
  fenced,
  machines,
  running,
  service,
  setProperty,
  settle,
} from "../clusters.ts";

const TWO = { resources: service("s"), nodes: 2, twoNode: true };

function leftAlone(cluster = running(TWO)): SimulatedCluster {
  cluster.machine("node2").shutDown();
  cluster.run(5_000);
  return cluster;
}

test.each(["runs", "is stopped too"])(
  "a peer that left in order, whose ring %s, is spared",
  (ring) => {
    const cluster = leftAlone(running({ ...TWO, packets: true }));
    if (ring !== "runs") cluster.machine("node2").stopRing();
    cluster.run(10_000);
    crash(cluster, "node1");
    crash(cluster, "node1", () => cluster.world.kill("node1", "s"));
    expect(cluster.world.where("s")).toEqual(["node1"]);
    cluster.machine("node2").startEngine();
    settle(cluster);
    expectUnharmed(cluster);
    expect(cluster.world.where("s")).toEqual(["node2"]);
  },
);

test("so is one that leaves at the moment of the crash", () => {
  const cluster = running(TWO);
  cluster.machine("node2").shutDown();
  cluster.runUntil(() => cluster.machine("node2").engine === null, 5_000);
  crash(cluster, "node1");
  expectUnharmed(cluster);
  expect(cluster.world.where("s")).toEqual(["node1"]);
});

test("what it left running in maintenance is not started a second time", () => {
  const cluster = running(TWO);
  setProperty(cluster, "maintenance-mode", "true");
  crash(leftAlone(cluster), "node1");
  expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], ["node2"]]);
  setProperty(cluster, "maintenance-mode", "false");
  expect(cluster.world.violations).toEqual([]);
});

test("a pending peer stays pending", () => {
  const cluster = machines(TWO);
  cluster.machine("node2").engineHeld = true;
  cluster.powerOn();
  cluster.run(30_000);
  crash(cluster, "node1");
  expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], []]);
});

test("a peer that was out of sight meanwhile is pending: anything may run there", () => {
  const cluster = leftAlone();
  crash(cluster, "node1", () => {
    cluster.world.kill("node1", "s");
    cluster.ring.partition([[1], [2]]);
    cluster.run(10_000);
    cluster.ring.heal();
    cluster.run(5_000);
  });
  expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], []]);
});

test("a peer that came back and crashed too is fenced", () => {
  const cluster = leftAlone();
  cluster.machine("node2").startEngine();
  settle(cluster);
  crash(cluster, "node1", () => cluster.machine("node2").killEngine());
  expect([fenced(cluster), cluster.world.violations]).toEqual([["node2"], []]);
});

test("a node that was told to starve its watchdog does so after a crash too", () => {
  const properties = { "stonith-watchdog-timeout": "10s" };
  const device = { pcmk_host_list: "none" };
  const cluster = running({ resources: service("s"), watchdogMs: 5_000, properties, device });
  const { nowMs } = cluster.queue;
  cluster.machine("node1").request("fence", { node: "node2", action: "reboot" }, () => {});
  cluster.run(1_000);
  crash(cluster, "node2");
  expect(cluster.machine("node2").offMs - nowMs).toBeWithin(0, 10_000);
  expect(cluster.world.violations).toEqual([]);
});
