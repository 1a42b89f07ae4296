import { expect, test } from "bun:test";
import { deeds, running, type Setting, service } from "../clusters.ts";

function unfenced(policy: string, more: Partial<Setting> = {}): Setting {
  const properties = { "stonith-enabled": "false", "no-quorum-policy": policy };
  return { resources: service("s"), properties, ...more };
}

const ON_DC = '<rsc_location id="dc" rsc="s" node="node1" score="200"/>';

test.each([
  ["stop", 2, ""],
  ["demote", 2, ""],
  ["stop", 1, ON_DC],
])("no fencing, policy %s: node%d stops before another starts", (policy, id, constraints) => {
  const cluster = running(unfenced(policy, { constraints }));
  cluster.world.script("*/s/stop", { takesMs: 3_000 });
  const done = deeds(cluster);
  cluster.ring.partition([[id], [3 - id, 3]]);
  cluster.run(15_000);
  const moves = done.map((deed) => deed.split(" ")[0]).filter((action) => action !== "monitor");
  expect([moves, cluster.world.violations]).toEqual([["stop", "start"], []]);
});

test.each([
  ["ignore", unfenced("ignore"), [1, 3]],
  ["two_node", unfenced("stop", { nodes: 2, twoNode: true }), [1]],
])("%s: nobody waits for a side that would stop nothing", (_, setting, rest) => {
  const cluster = running(setting);
  cluster.ring.partition([[2], [...rest]]);
  cluster.run(1_000);
  expect(cluster.world.where("s")).toHaveLength(2);
});

test("a side that loses quorum while it waits stops at once", () => {
  const resources = service("s") + service("s2");
  const cluster = running(unfenced("stop", { resources, constraints: ON_DC }));
  cluster.ring.partition([[2], [1, 3]]);
  cluster.run(1_000);
  cluster.ring.partition([[1], [2], [3]]);
  cluster.run(1_000);
  expect(cluster.world.where("s")).toEqual([]);
});
