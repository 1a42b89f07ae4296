/** After `migrate_to` a virtual machine runs on its target, and only the source's record says so. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  crash,
  deeds,
  fenced,
  machines,
  pairs,
  running,
  service,
  setProperty,
  settle,
  standby,
  status,
} from "../clusters.ts";

/** `svm` has left node3 for node2, which is busy with a slow stop. `done` fills with what follows. */
function halfMigrated(): { cluster: SimulatedCluster; done: string[] } {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({
    resources: service("slow") + service("svm", [], meta),
    constraints: '<rsc_location id="l" rsc="svm" node="node3" score="500"/>',
    properties: { "node-action-limit": "1" },
  });
  cluster.world.script("*/svm/migrate_to", { takesMs: 5_000 });
  cluster.world.script("*/slow/stop", { takesMs: 15_000 });
  standby(cluster, 3);
  cluster.run(1_000);
  const input = '<rsc_location id="off" rsc="slow" node="node2" score="-INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(6_000);
  const done: string[] = [];
  cluster.world.listeners.push(({ resource, action, node, rc }) => {
    if (resource === "svm" && rc !== null && action !== "meta-data") done.push(`${action} ${node}`);
  });
  return { cluster, done };
}

test("a cleanup on the source has the target probed too", () => {
  const { cluster, done } = halfMigrated();
  cluster.call("node1", "historyDelete", { node: "node3", resource: "svm" });
  settle(cluster);
  expect(done).toEqual(["monitor node3", "monitor node2", "start node2"]);
});

test("so does the fencing of the source", () => {
  const { cluster, done } = halfMigrated();
  cluster.call("node1", "fence", { node: "node3", action: "off" });
  settle(cluster);
  expect([fenced(cluster), done]).toEqual([["node3"], ["monitor node2", "start node2"]]);
});

test("so does a probe that fails on the source", () => {
  const { cluster, done } = halfMigrated();
  cluster.world.script("node3/svm/monitor", { rc: 1 });
  cluster.call("node1", "historyDelete", { node: "node3", resource: "svm" });
  settle(cluster);
  expect(done).toContain("monitor node2");
});

test.each([
  ["node2", "node3"],
  ["node1", "node3"],
])("a migration from %s to %s outlives its source's engine", (source, target) => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({
    resources: service("vm", ['name="monitor" interval="10s"'], meta),
    constraints: `<rsc_location id="l" rsc="vm" node="${source}" score="50"/>`,
  });
  cluster.world.script("*/vm/migrate_to", { takesMs: 10_000 });
  const input = `<rsc_location id="move" rsc="vm" node="${target}" score="INFINITY"/>`;
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.queue.after(10_000, () => {
    cluster.world.kill(source, "vm");
    const arrival = { action: "start", env: { OCF_RESOURCE_INSTANCE: "vm" }, timeoutMs: 1_000 };
    cluster.world.finish(target, arrival, cluster.queue.nowMs);
  });
  cluster.run(2_000);
  crash(cluster, source, () => {
    cluster.cib(target, { operation: "delete", scope: "constraints", input });
  });
  expect([cluster.world.violations, cluster.world.where("vm").length]).toEqual([[], 1]);
});

test("a migration ends before the next, when the constraint that began it is removed meanwhile", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("svm", [], meta) });
  cluster.world.script("*/svm/migrate_to", { takesMs: 5_000 });
  const done = deeds(cluster);
  const input = '<rsc_location id="move" rsc="svm" node="node3" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(1_000);
  cluster.cib("node1", { operation: "delete", scope: "constraints", input });
  settle(cluster);
  expect(done).toEqual([
    "migrate_to node2",
    "migrate_from node3",
    "stop node2",
    "migrate_to node3",
    "migrate_from node2",
    "stop node3",
  ]);
});

test("a failed migrate_from is recovered once, though the source stops within the same second", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("svm", [], meta) });
  cluster.world.script("*/svm/migrate_from", { rc: 1 });
  cluster.run(1_000 - (cluster.queue.nowMs % 1_000));
  const input = '<rsc_location id="move" rsc="svm" node="node3" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  settle(cluster);
  const done = deeds(cluster);
  setProperty(cluster, "batch-limit", "50");
  expect([cluster.world.where("svm"), done]).toEqual([["node3"], []]);
});

test("so is a failed migrate_to, though the target stops within the same second", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("svm", [], meta) });
  cluster.world.script("*/svm/migrate_to", { rc: 1, takesMs: 200 });
  cluster.run(1_000 - (cluster.queue.nowMs % 1_000));
  const input = '<rsc_location id="move" rsc="svm" node="node3" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(100);
  cluster.cib("node1", { operation: "delete", scope: "constraints", input });
  settle(cluster);
  const done = deeds(cluster);
  setProperty(cluster, "batch-limit", "50");
  expect([cluster.world.where("svm"), done]).toEqual([["node2"], []]);
});

const MOMENTS = ["node1", "node2"].flatMap((source) =>
  [0, 1, 2, 3, 4, 6].map((afterMs) => [source, afterMs] as const),
);

test.each(MOMENTS)("%s is split off %d ms after it was told to migrate", (source, afterMs) => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const other = source === "node1" ? "node2" : "node1";
  const cluster = running({
    resources: service("vm", [], meta),
    constraints: `<rsc_location id="l" rsc="vm" node="${source}" score="50"/>`,
  });
  cluster.world.listeners.push((deed) => {
    if (deed.action === "migrate_to" && deed.rc === 0)
      cluster.world.arrive(deed.meta("migrate_target")!, "vm", deed.atMs);
  });
  const input = '<rsc_location id="move" rsc="vm" node="node3" score="100"/>';
  cluster
    .machine(other)
    .request("cib", { operation: "create", scope: "constraints", input }, () => {});
  cluster.runUntil(() => cluster.log.some((line) => line.includes("Initiating migrate_to")), 99, 1);
  cluster.run(afterMs);
  cluster.ring.partition([[cluster.machine(other).nodeId, 3]]);
  cluster.run(100);
  const elsewhere = input.replace("node3", other);
  cluster.cib(other, { operation: "modify", scope: "constraints", input: elsewhere });
  cluster.run(10_000);
  expect([cluster.world.violations, cluster.world.where("vm")]).toEqual([[], [other]]);
});

const MIGRATION = ["migrate_to node2", "migrate_from node3", "stop node2"];

/** What is done to `svm`, which has a failure on record, when a new decision falls into its move. */
function interruptedMove(cluster: SimulatedCluster, begin: () => unknown = () => {}): string[] {
  expect(status(cluster)).toContain("svm_last_failure_0");
  cluster.world.script("*/svm/migrate_to", { takesMs: 5_000 });
  const done = deeds(cluster);
  const input = '<rsc_location id="move" rsc="svm" node="node3" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  begin();
  cluster.run(1_000);
  setProperty(cluster, "batch-limit", "50");
  return done.filter((deed) => !deed.startsWith("monitor"));
}

test("an interrupted migration goes on although the start before the last had failed", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const properties = { "start-failure-is-fatal": "false" };
  const cluster = machines({ resources: service("svm", [], meta), properties });
  cluster.world.script("node2/svm/start", { rc: 1 });
  cluster.powerOn();
  cluster.runUntil(
    () => cluster.log.some((line) => line.includes("Updating failcount")),
    30_000,
    1,
  );
  cluster.world.clearScripts();
  settle(cluster);
  expect(interruptedMove(cluster)).toEqual(MIGRATION);
});

test("so it does after a failure of a monitor that maintenance has cancelled since", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("svm", ['name="monitor" interval="5s"'], meta) });
  cluster.world.kill("node2", "svm");
  cluster.run(6_000);
  setProperty(cluster, "maintenance-mode", "true");
  const input = pairs("cluster_property_set", "options", { "maintenance-mode": "false" });
  const end = () => cluster.cib("node1", { operation: "modify", scope: "crm_config", input });
  expect(interruptedMove(cluster, end)).toEqual(MIGRATION);
});

test("so it does after an earlier migration has failed", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("svm", [], meta) });
  cluster.world.script("*/svm/migrate_to", { rc: 1 });
  const input = '<rsc_location id="try" rsc="svm" node="node3" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  settle(cluster);
  cluster.world.clearScripts();
  cluster.cib("node1", { operation: "delete", scope: "constraints", input });
  settle(cluster);
  expect(interruptedMove(cluster)).toEqual(MIGRATION);
});

test.each([
  ["the target was split off", [[1, 2], [3]], "true"],
  ["no side had quorum", [[1], [2], [3]], "true"],
  ["no side had quorum, and probes are off", [[1], [2], [3]], "false"],
])("a target that returns unfenced is not overlooked: %s", (_, sides, probes) => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("svm", [], meta) });
  setProperty(cluster, "enable-startup-probes", probes);
  cluster.fencing = "fails";
  cluster.world.script("*/svm/migrate_to", { takesMs: 3_000 });
  cluster.world.listeners.push((deed) => {
    if (deed.action === "migrate_to" && deed.rc === 0)
      cluster.world.arrive(deed.meta("migrate_target")!, "svm", deed.atMs);
  });
  const input = '<rsc_location id="move" rsc="svm" node="node3" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(1_000);
  cluster.cib("node1", { operation: "delete", scope: "constraints", input });
  cluster.machine("node3").pauseEngine();
  cluster.ring.partition(sides);
  cluster.run(10_000);
  cluster.ring.heal();
  cluster.machine("node3").resumeEngine();
  cluster.run(30_000);
  expect([cluster.world.violations, cluster.world.where("svm")]).toEqual([[], ["node2"]]);
});

/** node2 dies when `svm` has reached node3, and is by then to run on node1. */
function loseSourceMidway(cluster: SimulatedCluster): void {
  cluster.world.script("*/svm/migrate_to", { takesMs: 3_000 });
  for (const node of ["node3", "node1"]) {
    const input = `<rsc_location id="move" rsc="svm" node="${node}" score="500"/>`;
    cluster.cib("node1", { operation: "modify", scope: "constraints", input, allowCreate: true });
    cluster.run(1_000);
  }
  cluster.machine("node2").powerOff();
  cluster.world.arrive("node3", "svm", cluster.queue.nowMs);
}

test("the target of a fenced source is probed although probes are off", () => {
  const meta = (id: string) => pairs("meta_attributes", id, { "allow-migrate": "true" });
  const cluster = running({
    resources: service("svm", [], meta("m")) + service("sdep", [], meta("n")),
    constraints: '<rsc_order id="o" first="svm" then="sdep"/>',
  });
  setProperty(cluster, "enable-startup-probes", "false");
  loseSourceMidway(cluster);
  cluster.run(30_000);
  expect([cluster.world.violations, cluster.world.where("svm")]).toEqual([[], ["node1"]]);
});

test("a source that returns unfenced finishes its migration", () => {
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({ resources: service("svm", [], meta) });
  cluster.fencing = "fails";
  cluster.world.script("*/svm/migrate_to", { takesMs: 3_000 });
  const input = '<rsc_location id="move" rsc="svm" node="node3" score="INFINITY"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(1_000);
  const done = deeds(cluster);
  cluster.ring.partition([[1, 3], [2]]);
  cluster.run(500);
  cluster.ring.heal();
  cluster.run(30_000);
  expect(done).toEqual(MIGRATION);
});

/** `svm` is being sent from node2 to node3, where it is never probed, when node2 dies. */
function sourceDies(): SimulatedCluster {
  const cluster = running({
    resources: service("svm", [], pairs("meta_attributes", "m", { "allow-migrate": "true" })),
    properties: { "enable-startup-probes": "false" },
  });
  loseSourceMidway(cluster);
  return cluster;
}

test("a target without history is probed when the transition ends with the source's fencing", () => {
  const cluster = sourceDies();
  cluster.run(100);
  setProperty(cluster, "batch-limit", "50");
  expect([cluster.world.violations, cluster.world.where("svm")]).toEqual([[], ["node1"]]);
});

test("a target can shut down while its source cannot be fenced", () => {
  const cluster = sourceDies();
  cluster.fencing = "fails";
  cluster.run(100);
  cluster.machine("node3").shutDown();
  cluster.run(30_000);
  expect([cluster.machine("node3").engine === null, cluster.world.where("svm")]).toEqual([
    true,
    [],
  ]);
});

test("the peers of a promoted instance on a fenced source are told of its stop", () => {
  const options = pairs("meta_attributes", "c", { promotable: "true", notify: "true" });
  const instance = service("db").replace("Dummy", "Stateful");
  const meta = pairs("meta_attributes", "m", { "allow-migrate": "true" });
  const cluster = running({
    resources: `${service("svm", [], meta)}<clone id="dbs">${options}${instance}</clone>`,
  });
  for (const [node, value] of Object.entries({ node1: "5", node2: "10" }))
    cluster.call("node1", "attributeUpdate", { name: "master-db", value, node });
  settle(cluster);
  const told: string[] = [];
  cluster.world.listeners.push((deed) => {
    if (deed.action === "notify" && deed.node === "node1" && deed.rc !== null)
      told.push(`${deed.meta("notify_type")}-${deed.meta("notify_operation")}`);
  });
  cluster.world.script("*/svm/migrate_to", { takesMs: 3_000 });
  const input = '<rsc_location id="move" rsc="svm" node="node3" score="500"/>';
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(1_000);
  cluster.machine("node2").powerOff();
  cluster.run(30_000);
  expect(told).toContain("post-stop");
});
