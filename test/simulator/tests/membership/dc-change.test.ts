import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { crash, deeds, fenced, pairs, running, service, standby } from "../clusters.ts";

const SLOW_MS = 15_000;

/** A database that is promoted on node3, else on node2, and an application on top of it. */
function stack(notify: string): SimulatedCluster {
  const meta = pairs("meta_attributes", "m", { promotable: "true", notify });
  const cluster = running({
    resources: `<clone id="dbs">${meta}${service("db")}</clone>${service("app")}`,
    constraints: `<rsc_order id="o" first="dbs" first-action="promote" then="app" then-action="start"/>
      <rsc_colocation id="c" rsc="app" with-rsc="dbs" with-rsc-role="Promoted" score="INFINITY"/>`,
  });
  score(cluster, "node3", "100");
  score(cluster, "node2", "10");
  cluster.run(5_000);
  expect(cluster.world.where("app")).toEqual(["node3"]);
  cluster.world.script("*/db/promote", { takesMs: SLOW_MS });
  return cluster;
}

function score(cluster: SimulatedCluster, node: string, value: string): void {
  cluster.call(node, "attributeUpdate", { name: "master-db", value });
}

test("a DC that shuts down sees its last transition through", () => {
  const constraints = '<rsc_location id="l" rsc="s" node="node1" score="500"/>';
  const cluster = running({ resources: service("s"), constraints });
  const done = deeds(cluster);
  cluster.world.script("*/s/start", { takesMs: SLOW_MS });
  cluster.machine("node1").shutDown();
  cluster.run(60_000);
  expect(done).toEqual(["stop node1", "start node2"]);
  expect([cluster.machine("node1").engine, fenced(cluster)]).toEqual([null, []]);
});

test.each(["migrate_to", "migrate_from"])("a migration outlasts a DC lost during %s", (step) => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const constraints = '<rsc_location id="l" rsc="s" node="node3" score="500"/>';
  const cluster = running({ resources: service("s", [], meta), constraints });
  const done = deeds(cluster);
  cluster.world.script(`*/s/${step}`, { takesMs: SLOW_MS });
  standby(cluster, 3);
  cluster.run(1_000);
  cluster.machine("node1").powerOff();
  cluster.run(5_000);
  expect(fenced(cluster)).toEqual(["node1"]);
  cluster.run(60_000);
  expect(done).toEqual(["migrate_to node3", "migrate_from node2", "stop node3"]);
});

test.each(["true", "false"])("what follows a lost DC's promotion waits (notify=%s)", (notify) => {
  const cluster = stack(notify);
  score(cluster, "node2", "1000");
  cluster.run(2_000);
  const done = deeds(cluster);
  cluster.machine("node1").powerOff();
  cluster.run(10_000);
  expect([fenced(cluster), cluster.world.where("app")]).toEqual([["node1"], []]);
  cluster.run(60_000);
  expect(done).toContain("promote node2");
  expect(cluster.world.where("app")).toEqual(["node2"]);
});

test("a promotion waits for the probe of an instance whose demotion was cut short", () => {
  const meta = pairs("meta_attributes", "m", { promotable: "true" });
  const cluster = running({ resources: `<clone id="dbs">${meta}${service("db")}</clone>` });
  score(cluster, "node3", "100");
  score(cluster, "node2", "10");
  cluster.run(2_000);
  cluster.world.script("*/db/demote", { takesMs: SLOW_MS });
  const done = deeds(cluster);
  standby(cluster, 3);
  cluster.run(1_000);
  crash(cluster, "node3");
  expect(done).toEqual(["monitor node3", "demote node3", "stop node3", "promote node2"]);
});

test("a slow node that the next DC lets go does not leave ahead of its own join", () => {
  const cluster = running({ resources: service("s"), nodes: 5 });
  const [dc, slow] = [cluster.machine("node1"), cluster.machine("node4")];
  dc.pauseEngine();
  slow.shutDown();
  cluster.run(100);
  slow.pauseEngine();
  dc.powerOff();
  cluster.run(12_000);
  slow.resumeEngine();
  cluster.run(30_000);
  expect([slow.engine === null, fenced(cluster)]).toEqual([true, ["node1"]]);
});

test("an attribute that is deleted just before a DC returns from a split does not stay in the CIB", () => {
  const cluster = running({ resources: service("s") });
  const recorded = () => cluster.cib("node3", { operation: "query", scope: "status" }).output;
  cluster.call("node3", "attributeUpdate", {
    name: "state",
    value: "connecting",
    dampenMs: 10_000,
  });
  cluster.run(15_000);
  cluster.fencing = "fails";
  cluster.ring.partition([[1], [2, 3]]);
  cluster.run(15_000);
  cluster.call("node3", "attributeUpdate", { name: "state", value: null });
  cluster.run(1_000);
  expect(recorded()).toContain("connecting");
  cluster.ring.heal();
  cluster.run(30_000);
  expect(recorded()).not.toContain("connecting");
});
