/** Cluster options that only a running cluster heeds. */

import { expect, test } from "bun:test";
import { propertiesOf } from "../../../../internal/foundations/cib/mod.ts";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  controllerOf,
  deeds,
  expectUnharmed,
  fenced,
  machines,
  running,
  service,
  settle,
  standby,
  status,
} from "../clusters.ts";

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
  cluster.run(15_000);
  cluster.machine("node2").powerOff();
  cluster.run(15_000);
  expect(cluster.world.where("s")).toEqual([]);
  return cluster;
}

test("shutdown-lock keeps a service for its node, and ends with the start there", () => {
  const cluster = lockedOnNode2();
  const input = '<rsc_location id="elsewhere" rsc="s" node="node3" score="10"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  const done = deeds(cluster);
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

test("a refresh on the absent node ends it too", () => {
  const cluster = lockedOnNode2();
  cluster.call("node1", "historyDelete", { node: "node2", resource: "s" });
  expect(secondsUntil(cluster, () => isAway(cluster))).toBe(0);
});

test.each([
  ["stop", true],
  ["panic", false],
])("fence-reaction=%s: the machine that hears of its fencing stays on: %p", (reaction, on) => {
  const cluster = running({ resources: "", properties: { "fence-reaction": reaction } });
  cluster.call("node1", "fenceConfirm", { node: "node2" });
  cluster.run(2_000);
  expect(cluster.machine("node2").node).toBeNull();
  expect(cluster.machine("node2").powered).toBe(on);
});

test("cluster-recheck-interval is how often an idle DC decides", () => {
  const cluster = running({ resources, properties: { "cluster-recheck-interval": "PT1M" } });
  const runs = cluster.schedulerRuns;
  cluster.run(150_000);
  expect(cluster.schedulerRuns - runs).toBe(2);
});

test("shutdown-escalation cuts a stop short", () => {
  const properties = { "shutdown-escalation": "PT3S", "transition-delay": "8s" };
  const cluster = running({ resources, properties });
  cluster.run(30_000);
  cluster.machine("node2").shutDown();
  expect(
    secondsUntil(cluster, () => cluster.log.some((line) => line.includes("took too long"))),
  ).toBe(3);
});

test("join-integration-timeout is how long the DC waits for a member", () => {
  const members = [{ nodeId: 1, uuid: "1", name: "node1" }];
  const dc = controllerOf(members);
  const properties = { "join-integration-timeout": "PT2M" };
  const { cib } = running({ nodes: 1, resources: "", properties }).machine("node1").node!;
  const effects = dc.step(
    { type: "elected", joining: true, members, ring: [1], fresh: false, uptimeMs: 0 },
    { cib, nowMs: 0 },
  );
  expect(effects).toContainEqual({ type: "set-timer", id: "integration", delayMs: 120_000 });
});

test("the DC writes what it knows of the cluster", () => {
  const { cib } = running({ nodes: 1, resources: "", watchdogMs: 5_000 }).machine("node1").node!;
  const properties = propertiesOf({ cib, nowMs: 0 });
  expect(properties.get("dc-version")).toStartWith("3.0.0");
  expect(properties.get("cluster-infrastructure")).toBe("corosync");
  expect(properties.get("have-watchdog")).toBe(true);
});

test("after stonith-max-attempts the next attempt is a while away", () => {
  const cluster = running({ resources, properties: { "stonith-max-attempts": "2" } });
  cluster.fencing = "fails";
  cluster.machine("node2").powerOff();
  const attempt = (number: number) => () =>
    cluster.log.some((line) => line.includes(`failed (attempt ${number})`));
  secondsUntil(cluster, attempt(1));
  expect(secondsUntil(cluster, attempt(2))).toBeLessThan(20);
  expect(secondsUntil(cluster, attempt(3))).toBeGreaterThanOrEqual(20);
});
