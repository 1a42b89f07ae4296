import { expect, test } from "bun:test";
import { fenced, machines, running, type Setting, service } from "../clusters.ts";

function setting(policy: string, nodes = 3): Setting {
  return { nodes, resources: service("s"), properties: { "no-quorum-policy": policy } };
}

test.each([
  ["fence", "node1", ["node1"]],
  ["suicide", "node2", ["node2"]],
  ["stop", "node2", []],
  ["freeze", "node2", []],
])("policy %s, and only %s is left: %j is fenced", (policy, left, targets) => {
  const cluster = running(setting(policy));
  for (const machine of cluster.machines) if (machine.name !== left) machine.powerOff();
  cluster.run(30_000);
  expect(fenced(cluster)).toEqual([...targets]);
});

test("the DC of a side without quorum is fenced last", () => {
  const cluster = running(setting("fence", 5));
  for (const machine of cluster.machines.slice(2)) machine.powerOff();
  cluster.run(30_000);
  expect(fenced(cluster)).toEqual(["node2", "node1"]);
});

test("a node that never had quorum is not fenced", () => {
  const cluster = machines(setting("fence"));
  cluster.machine("node1").powerOn();
  cluster.run(60_000);
  expect(fenced(cluster)).toEqual([]);
});

test("nobody is fenced when all nodes stop together", () => {
  const cluster = running(setting("fence"));
  cluster.world.script("*/s/stop", { takesMs: 8_000 });
  // As pcs does it, the rings stay until all engines are gone.
  for (const machine of cluster.machines) machine.shutDown();
  cluster.run(30_000);
  expect([fenced(cluster), cluster.world.where("s")]).toEqual([[], []]);
});
