/** Cluster options that only a running cluster heeds. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../../internal/simulator/mod.ts";
import {
  deeds,
  expectUnharmed,
  fenced,
  machines,
  running,
  service,
  settle,
  standby,
  status,
} from "./stage.ts";

const resources = service("s");

/** Whole seconds until it is so. */
function secondsUntil(cluster: SimulatedCluster, condition: () => boolean): number {
  const from = cluster.elapsedMs;
  expect(cluster.runUntil(condition, 400_000, 200)).toBe(true);
  return Math.floor((cluster.elapsedMs - from) / 1000);
}

function isAway(cluster: SimulatedCluster): boolean {
  return cluster.world.where("s").some((node) => node !== "node2");
}

test("transition-delay puts off the reaction to a change", () => {
  const cluster = running({ resources, properties: { "transition-delay": "PT4S" } });
  cluster.run(20_000);
  standby(cluster, 2);
  expect(secondsUntil(cluster, () => isAway(cluster))).toBe(4);
});

test("dc-deadtime is how long a node may be late at the start", () => {
  const cluster = machines({ resources, properties: { "dc-deadtime": "PT1M" } });
  for (const name of ["node1", "node2"]) cluster.machine(name).powerOn();
  expect(secondsUntil(cluster, () => fenced(cluster).length > 0)).toBeWithin(60, 65);
});

test.each(["no", "off", "0"])("startup-fencing=%s spares a node that was never seen", (word) => {
  const cluster = machines({ resources, properties: { "startup-fencing": word } });
  for (const name of ["node1", "node2"]) cluster.machine(name).powerOn();
  secondsUntil(cluster, () => cluster.world.where("s").length > 0);
  expect(fenced(cluster)).toEqual([]);
});

function lockedOnNode2(properties: Record<string, string> = {}): SimulatedCluster {
  const cluster = running({ resources, properties: { "shutdown-lock": "true", ...properties } });
  // So that nothing but the lock brings it back.
  cluster.cib("node1", { operation: "delete", xpath: "//rsc_location" });
  settle(cluster);
  expect(cluster.world.where("s")).toEqual(["node2"]);
  cluster.machine("node2").shutDown();
  cluster.run(30_000);
  expect(cluster.world.where("s")).toEqual([]);
  return cluster;
}

test("shutdown-lock keeps a service for its node, and ends with the start there", () => {
  const cluster = lockedOnNode2();
  const input = '<rsc_location id="elsewhere" rsc="s" node="node3" score="10"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  const done = deeds(cluster);
  cluster.machine("node2").powerOff();
  cluster.run(10_000);
  cluster.machine("node2").powerOn();
  cluster.run(30_000);
  expect(done.filter((deed) => deed.startsWith("start"))).toEqual(["start node2", "start node3"]);
  expect(status(cluster)).not.toMatch(/shutdown-lock="[1-9]/);
  expectUnharmed(cluster);
});

test("shutdown-lock-limit ends the wait", () => {
  const cluster = lockedOnNode2({ "shutdown-lock-limit": "1min" });
  expect(secondsUntil(cluster, () => isAway(cluster))).toBeWithin(29, 34);
});
