import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  crash,
  deeds,
  expectUnharmed,
  pairs,
  type Setting,
  service,
  settle,
  status,
} from "../clusters.ts";

const LIMIT_MS = 60_000;

function siteOf(setting: Setting): Site {
  return new Site(1, cibOf({ ...setting, device: { pcmk_host_list: "node1 node2 node3 far1" } }));
}

/** node3 drives far1, where `app` runs. */
function site(monitor: string): Site {
  const interval = pairs("instance_attributes", "i", { reconnect_interval: "25s" });
  const connection = connectionTo("far1", [`name="monitor" ${monitor}`], interval);
  const resources = service("app") + connection;
  const constraints = place("app", "far1") + place("far1", "node3");
  const cluster = siteOf({ resources, constraints });
  settle(cluster);
  return cluster;
}

/** far1 is lost, and its driver stops with that failure on record. */
function lostThenDriverStopped(): Site {
  const cluster = site('interval="30s"');
  const far = cluster.remotes[0]!;
  far.hurt = true;
  far.killDaemon();
  cluster.run(3_000);
  far.hurt = false;
  cluster.machine("node3").shutDown();
  return cluster;
}

test(
  "a failure left by a stopped driver neither delays the reconnect nor gets the node fenced again",
  () => {
    const cluster = lostThenDriverStopped();
    cluster.run(20_000);
    expect(cluster.world.activeOn("far1")).toEqual([]);
    cluster.run(10_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test(
  "a remote node that shuts down half-way through its connection's migration is let go, and comes back",
  () => {
    const cluster = site('interval="30s"');
    const far = cluster.remotes[0]!;
    const input = place("far1", "node1");
    cluster
      .machine("node1")
      .request("cib", { operation: "modify", scope: "constraints", input }, () => {});
    cluster.run(3);
    far.step({ type: "stop" });
    cluster.run(3_000);
    const log = cluster.log.join();
    expect([log.includes("far1_migrate_to_0"), log.includes("far1_migrate_from_0")]).toEqual([
      true,
      false,
    ]);
    expect([cluster.world.activeOn("far1"), far.listens]).toEqual([[], false]);
    far.powerOn();
    cluster.run(12_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test(
  "a failed start is forgotten although a refresh had only erased its record when the engine died",
  () => {
    const resources = connectionTo("far1", ['name="monitor" interval="30s"']);
    const cluster = siteOf({ resources });
    settle(cluster);
    const far = cluster.remotes[0]!;
    far.step({ type: "stop" });
    cluster.run(30_000);
    expect(status(cluster).match(/name="fail-count-far1#start_0"/g)?.length).toBe(3);
    const xpath = "//node_state[@uname='node2']//lrm_resource[@id='far1']";
    cluster.machine("node2").killEngine();
    cluster.cib("node1", { operation: "delete", xpath });
    cluster.run(200);
    cluster.machine("node2").startEngine();
    far.powerOn();
    cluster.run(60_000);
    expect(status(cluster)).not.toContain("fail-count-far1#start_0");
  },
  LIMIT_MS,
);

test.each(["daemon", "driver's engine"])(
  "a node that shuts down is not forgotten when a refresh and the death of its %s leave it without a connection",
  (victim) => {
    const connection = connectionTo("far1", ['name="monitor" interval="30s"']);
    const constraints = place("app", "far1") + place("far1", "node3");
    const cluster = siteOf({ resources: service("app") + connection, constraints });
    const far = Object.assign(cluster.remotes[0]!, { dialect: "own" as const });
    cluster.run(10_000);
    cluster.world.script("far1/app/stop", { takesMs: 5_000 });
    far.step({ type: "stop" });
    // The refresh arrives just before the order to stop.
    cluster.run(10);
    cluster.machine("node1").request("reprobe", {}, () => {});
    cluster.run(50);
    far.hurt = true;
    if (victim === "daemon") far.killDaemon();
    else crash(cluster, "node3");
    cluster.run(200_000);
    expect(status(cluster)).not.toContain('name="shutdown"');
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  },
  LIMIT_MS,
);

test(
  "after a refresh nothing is started on a node that shuts down, also where probes are off",
  () => {
    const resources = service("app") + service("db") + connectionTo("far1");
    const constraints = place("app", "far1") + place("db", "far1") + place("far1", "node3");
    const properties = { "enable-startup-probes": "false" };
    const cluster = siteOf({ resources, constraints, properties });
    cluster.run(10_000);
    cluster.world.script("far1/db/stop", { takesMs: 10_000 });
    const done = deeds(cluster);
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(2_000);
    cluster.machine("node1").request("reprobe", { node: "node3" }, () => {});
    cluster.run(30_000);
    expect(done).toContain("stop far1");
    expect(done).not.toContain("start far1");
  },
  LIMIT_MS,
);

test(
  "a refresh and the restart of another member's engine do not end a remote node's shutdown",
  () => {
    const cluster = site('interval="30s"');
    cluster.world.script("far1/app/stop", { takesMs: 10_000 });
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(1_000);
    cluster.machine("node1").request("reprobe", { node: "node3" }, () => {});
    cluster.run(100);
    cluster.machine("node2").killEngine();
    cluster.run(200);
    cluster.machine("node2").startEngine();
    cluster.run(5_000);
    expect(status(cluster)).toContain('name="shutdown"');
    cluster.run(20_000);
    expect([cluster.remotes[0]!.listens, cluster.world.violations]).toEqual([false, []]);
  },
  LIMIT_MS,
);

test(
  "a former driver that has stopped while its ring runs on holds up no later connection",
  () => {
    const cluster = lostThenDriverStopped();
    const far = cluster.remotes[0]!;
    cluster.run(40_000);
    far.step({ type: "stop" });
    cluster.run(3_000);
    far.powerOn();
    cluster.run(60_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

/** Only node3, known by this attribute, is to use the name that leads to far1. */
function ruledSite(attribute: string): Site {
  const rule = `<rule id="r"><expression id="e" attribute="${attribute}" operation="eq" value="node3"/></rule>`;
  const own = pairs("instance_attributes", "a", { server: "far1" }).replace(
    ">",
    ` score="2">${rule}`,
  );
  const others = pairs("instance_attributes", "b", { server: "other-net" });
  const resources =
    service("app") + connectionTo("far1", ['name="monitor" interval="30s"'], own + others);
  const elsewhere = `<expression id="x" attribute="${attribute}" operation="ne" value="node3"/>`;
  const ban = `<rsc_location id="ban" rsc="far1"><rule id="y" score="-INFINITY">${elsewhere}</rule></rsc_location>`;
  const constraints = place("app", "far1") + ban;
  const properties = { "startup-fencing": "false" };
  const cluster = siteOf({ resources, constraints, properties });
  settle(cluster);
  cluster.call("node3", "attributeUpdate", { name: "transient", value: "node3" });
  settle(cluster);
  expect(cluster.world.where("app")).toEqual(["far1"]);
  return cluster;
}

test.each(["#uname", "transient"])(
  "the next engine connects to the address that a rule chooses by its node's attribute %s",
  (attribute) => {
    const cluster = ruledSite(attribute);
    const done = deeds(cluster);
    crash(cluster, "node3");
    expect(cluster.world.violations).toEqual([]);
    expect(done).not.toContain("start far1");
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test(
  "an absent node is awaited at that address too",
  () => {
    const cluster = ruledSite("#uname");
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(40_000);
    cluster.remotes[0]!.powerOn();
    cluster.run(30_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

/** far1 shuts down in order, and is back after ten seconds. Tells what was done to the services. */
function restartBriefly(resources: string, constraints: string): [Site, string[]] {
  const cluster = siteOf({ resources, constraints });
  settle(cluster);
  const done = deeds(cluster);
  cluster.remotes[0]!.step({ type: "stop" });
  cluster.run(10_000);
  cluster.remotes[0]!.powerOn();
  cluster.run(30_000);
  return [cluster, done];
}

test(
  "a failed start of a connection is not ignored: services leave its node, and return with it",
  () => {
    const start = 'name="start" interval="0" timeout="20s" on-fail="ignore"';
    const resources = service("app") + connectionTo("far1", [start]);
    const cluster = siteOf({ resources, constraints: place("app", "far1") });
    settle(cluster);
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(90_000);
    expect(cluster.world.where("app")).toHaveLength(1);
    cluster.remotes[0]!.powerOn();
    cluster.run(30_000);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test.each(["fence", "standby"])(
  "a short absence fails no start of a connection that has on-fail=%s",
  (onFail) => {
    const start = `name="start" interval="0" timeout="60s" on-fail="${onFail}"`;
    const resources = service("app") + connectionTo("far1", [start]);
    const [cluster] = restartBriefly(resources, place("app", "far1"));
    expect(cluster.log.join()).not.toMatch(/Result of the start of far1/);
    expectUnharmed(cluster);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test.each(["fence", "standby"])(
  "a long absence costs no member, although on-fail=%s is the default",
  (onFail) => {
    const resources = service("app") + connectionTo("far1");
    const cluster = siteOf({ resources, constraints: place("app", "far1") });
    settle(cluster);
    const input = `<op_defaults>${pairs("meta_attributes", "d", { "on-fail": onFail })}</op_defaults>`;
    cluster.cib("node1", { operation: "create", scope: "configuration", input });
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(90_000);
    expect([cluster.fenced, cluster.world.where("app").length]).toEqual([[], 1]);
    const shown = unpackStatus(cluster.machine("node1").node!.cib, { nowMs: cluster.queue.nowMs });
    expect(shown.nodes.filter((node) => !node.available).map(({ name }) => name)).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test.each([
  '<rsc_colocation id="c" rsc="far1" with-rsc="tunnel" score="INFINITY"/>',
  '<rsc_colocation id="c" score="INFINITY"><resource_set id="s"><resource_ref id="tunnel"/><resource_ref id="far1"/></resource_set></rsc_colocation>',
])(
  "a short absence does not drag around what its connection is colocated with: %s",
  (colocation) => {
    const ban = '<rsc_location id="b" rsc="tunnel" node="far1" score="-INFINITY"/>';
    const [, done] = restartBriefly(service("tunnel") + connectionTo("far1"), colocation + ban);
    expect(done.filter((deed) => deed.startsWith("stop"))).toEqual([]);
  },
  LIMIT_MS,
);

test(
  "a node that is just back from a short absence survives the loss of its driver",
  () => {
    const resources = service("app") + connectionTo("far1", ['name="monitor" interval="30s"']);
    const cluster = siteOf({ resources, constraints: place("app", "far1") });
    settle(cluster);
    cluster.remotes[0]!.step({ type: "stop" });
    cluster.run(3_000);
    cluster.remotes[0]!.powerOn();
    cluster.runUntil(() => cluster.world.where("app").join() === "far1", 30_000);
    const connected = cluster.log.findLast((line) => line.includes("Connected to remote node"))!;
    const driver = /node\d/.exec(connected)![0];
    cluster.machine(driver).powerOff();
    cluster.run(60_000);
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  LIMIT_MS,
);

test(
  "members whose certificate is refused try once, and leave the connection to another",
  () => {
    const second = '<rsc_location id="second" rsc="far1" node="node3" score="50"/>';
    const constraints = place("app", "far1") + place("far1", "node2") + second;
    const cluster = siteOf({ resources: service("app") + connectionTo("far1"), constraints });
    settle(cluster);
    const far = cluster.remotes[0]!;
    far.distrusted.add("node2").add("node3");
    far.step({ type: "stop" });
    cluster.run(1_000);
    far.powerOn();
    cluster.run(60_000);
    expect(cluster.log.join()).not.toMatch(/node[23] +notice +Remote node far1 answers again/);
    expect(cluster.world.where("app")).toEqual(["far1"]);
  },
  LIMIT_MS,
);

test(
  "the log tells once when an absent node is refused for another reason",
  () => {
    const cluster = siteOf({ resources: connectionTo("far1") });
    settle(cluster);
    const far = cluster.remotes[0]!;
    far.step({ type: "stop" });
    cluster.run(60_000);
    const since = cluster.log.length;
    far.distrusted.add("node1").add("node2").add("node3");
    far.powerOn();
    cluster.run(60_000);
    const told = cluster.log.slice(since).filter((line) => /node1 .*No connection to/.test(line));
    expect(told).toEqual([expect.stringContaining("far1 at far1 port 3121: bad certificate")]);
  },
  LIMIT_MS,
);

test(
  "a loss that the monitor's timeout finds counts once",
  () => {
    const threshold = pairs("meta_attributes", "m", { "migration-threshold": "2" });
    const monitor = 'name="monitor" interval="10s" timeout="30s"';
    const resources = service("app") + connectionTo("far1", [monitor], threshold);
    const cluster = siteOf({ resources, constraints: place("app", "far1") });
    settle(cluster);
    cluster.remotes[0]!.powerOff();
    cluster.run(120_000);
    expect(status(cluster)).toContain('name="fail-count-far1#monitor_10000" value="1"');
    // An incident's report dates the loss by this line.
    expect(cluster.log.join()).toMatch(/far1: it kept silent for 3\d s/);
  },
  LIMIT_MS,
);
