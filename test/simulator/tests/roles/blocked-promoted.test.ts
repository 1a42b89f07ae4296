/** An instance that the cluster cannot demote or stop may still be promoted. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, setProperty, settle } from "../clusters.ts";

const role = (node: string): string =>
  `<rsc_location id="role" rsc="dbs" role="Promoted" node="${node}" score="100"/>`;

/** `follower` makes the instances groups. */
function promotedOn(home: string, follower = false, seed = 1): Site {
  const operations = [
    'name="monitor" interval="7s" role="Promoted"',
    'name="monitor" interval="11s" role="Unpromoted"',
    'name="stop" interval="0" on-fail="block"',
  ];
  const db = service("db", operations).replace("Dummy", "Stateful");
  const helper = service("helper", operations).replace("Dummy", "Stateful");
  const instance = follower ? `<group id="g">${db}${helper}</group>` : db;
  const clone = `<clone id="dbs">${pairs("meta_attributes", "c", { promotable: "true" })}${instance}</clone>`;
  const constraints = place("far1", "node1") + role(home);
  const cluster = new Site(seed, cibOf({ resources: connectionTo("far1") + clone, constraints }));
  cluster.world.clones.add("helper");
  cluster.run(10_000);
  for (const machine of cluster.machines)
    machine.request("attributeUpdate", { name: "master-db", value: "10" }, () => {});
  settle(cluster);
  expect(promoted(cluster)).toEqual([home]);
  return cluster;
}

/** The role is moved from there to node3. Any stop there fails. */
function afterMove(home: string, demote: { rc?: number }): Site {
  const cluster = promotedOn(home);
  cluster.world.script(`${home}/db/demote`, demote);
  cluster.world.script(`${home}/db/stop`, { rc: 1 });
  modify(cluster, "constraints", role("node3"), 60_000);
  return cluster;
}

function modify(cluster: Site, scope: string, input: string, ms = 20_000): void {
  cluster.cib("node1", { operation: "modify", scope, input, allowCreate: true });
  cluster.run(ms);
}

function maintain(
  cluster: Site,
  maintenance: string,
  node = 'id="far1" uname="far1" type="remote"',
): void {
  const set = pairs("instance_attributes", `set-${/id="(\w+)"/.exec(node)![1]}`, { maintenance });
  modify(cluster, "nodes", `<nodes><node ${node}>${set}</node></nodes>`);
}

function cleanUp(cluster: Site, node: string, via = "node1"): void {
  cluster.call(via, "attributeClearFailures", {});
  cluster.call(via, "historyDelete", { node, resource: "db" });
}

function promoted({ world }: Site): string[] {
  return world.where("db").filter((node) => world.isPromoted(node, "db"));
}

test.each(["node2", "far1"])(
  "no other is promoted beside it until a cleanup: %s",
  (home) => {
    const cluster = afterMove(home, { rc: 1 });
    expect(promoted(cluster)).toEqual([home]);
    cluster.world.clearScripts();
    cluster.world.kill(home, "db");
    cleanUp(cluster, home);
    cluster.run(30_000);
    expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
  },
  600_000,
);

test("one that was demoted holds no other back", () => {
  const cluster = afterMove("node2", {});
  cluster.world.kill("node2", "db");
  cluster.run(60_000);
  expect(cluster.log.join("\n")).toMatch(/db_stop_0 on node2 .* failed/);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
}, 600_000);

test.each(["is in maintenance", "blocks"])(
  "one that clone-max drops holds its place while it %s",
  (why) => {
    const cluster = promotedOn("far1");
    if (why === "blocks")
      for (const task of ["demote", "stop"]) cluster.world.script(`far1/db/${task}`, { rc: 1 });
    else maintain(cluster, "true");
    modify(cluster, "resources", pairs("meta_attributes", "c", { "clone-max": "3" }));
    expect(promoted(cluster)).toEqual(["far1"]);
    cluster.world.clearScripts();
    maintain(cluster, "false");
    cleanUp(cluster, "far1");
    cluster.run(20_000);
    expect([
      promoted(cluster).length,
      cluster.world.where("db").length,
      cluster.world.violations,
    ]).toEqual([1, 3, []]);
  },
  600_000,
);

test("one that a dropped instance in maintenance leaves no room for holds its place", () => {
  const cluster = afterMove("node2", { rc: 1 });
  maintain(cluster, "true");
  modify(cluster, "resources", pairs("meta_attributes", "c", { "clone-max": "2" }));
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node2"], []]);
}, 600_000);

test("a group holds its place when a blocked member keeps an undemoted one from its stop", () => {
  const cluster = promotedOn("far1", true);
  cluster.world.script("far1/db/demote", { rc: 1 });
  cluster.world.script("far1/helper/stop", { rc: 1 });
  modify(cluster, "constraints", role("node3"));
  expect([promoted(cluster), cluster.world.violations]).toEqual([["far1"], []]);
}, 600_000);

test("a failed demotion does not expire in its node's maintenance, and is recovered after it", () => {
  const cluster = promotedOn("node2");
  const node2 = 'id="2" uname="node2"';
  modify(
    cluster,
    "crm_config",
    pairs("cluster_property_set", "options", { "enable-startup-probes": "false" }),
  );
  modify(cluster, "resources", pairs("meta_attributes", "c", { "failure-timeout": "30s" }));
  cluster.world.script("node2/db/demote", { takesMs: 999_000 });
  modify(cluster, "constraints", role("node3"), 5_000);
  maintain(cluster, "true", node2);
  cluster.run(120_000);
  expect(promoted(cluster)).toEqual(["node2"]);
  maintain(cluster, "false", node2);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
}, 600_000);

test("a failed start on a node in maintenance does not hold back the next promotion", () => {
  const cluster = promotedOn("node2");
  cluster.world.script("far1/db/start", { takesMs: 999_000 });
  cluster.world.kill("far1", "db");
  cluster.run(13_000);
  maintain(cluster, "true");
  modify(cluster, "constraints", role("node3"), 40_000);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
}, 600_000);

test("a failed probe there does, as that instance may be the promoted one", () => {
  const cluster = promotedOn("far1");
  maintain(cluster, "true");
  cluster.world.script("far1/db/monitor", { rc: 1 });
  cluster.call("node1", "historyDelete", { node: "far1", resource: "db" });
  cluster.run(30_000);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["far1"], []]);
  expect(cluster.log.filter((line) => line.includes("never ran"))).toEqual([]);
}, 600_000);

test("a replica whose demotion has failed holds its place in its host's maintenance", () => {
  const cluster = new Site(1);
  cluster.run(3_000);
  const prefer = (node: string): string => role(node).replace("dbs", "box");
  modify(cluster, "constraints", `<constraints>${prefer("box-1")}</constraints>`);
  const host = cluster.machine(cluster.world.where("box-podman-1")[0]!);
  cluster.world.script("box-1/db/demote", { takesMs: 999_000 });
  modify(cluster, "constraints", prefer("box-0"), 5_000);
  maintain(cluster, "true", `id="${host.nodeId}" uname="${host.name}"`);
  host.shutDown();
  cluster.run(60_000);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["box-1"], []]);
}, 600_000);

test("a member with a failed instance is not fenced when it is stopped in maintenance", () => {
  const cluster = promotedOn("node2");
  cluster.world.script("node2/db/demote", { takesMs: 999_000 });
  modify(cluster, "constraints", role("node3"), 5_000);
  maintain(cluster, "true", 'id="2" uname="node2"');
  cluster.machine("node2").shutDown();
  cluster.run(60_000);
  expect([cluster.fenced, promoted(cluster)]).toEqual([[], ["node2"]]);
}, 600_000);

test.each([1, 2, 3])(
  "a blocked one holds its place when its driver dies and its probe fails: seed %d",
  (seed) => {
    const cluster = promotedOn("far1", false, seed);
    for (const task of ["monitor", "demote", "stop"])
      cluster.world.script(`far1/db/${task}`, { rc: 1 });
    cluster.run(60_000);
    cluster.machine("node1").powerOff();
    cluster.run(120_000);
    expect([promoted(cluster), cluster.world.violations]).toEqual([["far1"], []]);
    cluster.world.clearScripts();
    cluster.world.kill("far1", "db");
    cleanUp(cluster, "far1", "node2");
    cluster.run(30_000);
    expect([promoted(cluster).length, cluster.world.violations]).toEqual([1, []]);
  },
  600_000,
);

test("an unpromoted one that blocks so leaves the role where it is", () => {
  const cluster = promotedOn("node2");
  for (const task of ["monitor", "stop"]) cluster.world.script(`far1/db/${task}`, { rc: 1 });
  cluster.run(60_000);
  cluster.machine("node1").powerOff();
  cluster.run(120_000);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node2"], []]);
}, 600_000);

/** Its history there is erased, and from now on its probes and stops fail. */
function cleanUpInVain(cluster: Site, node: string, probe: object = { rc: 1 }): void {
  cluster.world.script(`${node}/db/monitor`, probe);
  cluster.world.script(`${node}/db/stop`, { rc: 1 });
  cleanUp(cluster, node);
  cluster.run(60_000);
}

test.each([
  ["node2", { rc: 1 }],
  ["node2", { takesMs: 999_000 }],
  ["far1", { rc: 1 }],
])(
  "a promoted one on %s keeps its role through cleanups whose probe ends with %j",
  (home, probe) => {
    const cluster = promotedOn(home);
    for (let i = 0; i < 2; i++) cleanUpInVain(cluster, home, probe);
    expect([promoted(cluster), cluster.world.violations]).toEqual([[home], []]);
    modify(cluster, "constraints", role("node3"));
    cluster.world.clearScripts();
    cluster.world.kill(home, "db");
    cleanUp(cluster, home);
    cluster.run(30_000);
    expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
  },
  600_000,
);

test("so does one that was blocked after its demotion had failed", () => {
  const cluster = afterMove("node2", { rc: 1 });
  cleanUpInVain(cluster, "node2");
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node2"], []]);
}, 600_000);

test("one that was demoted before such a cleanup holds no other back", () => {
  const cluster = promotedOn("node2");
  modify(cluster, "constraints", role("node1"));
  cleanUpInVain(cluster, "node2");
  modify(cluster, "constraints", role("node3"));
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
}, 600_000);

test.each(["node2", "far1"])(
  "a cleanup while the promoted one's stop hangs promotes no other: %s",
  (home) => {
    const cluster = promotedOn(home);
    for (const task of ["demote", "stop"])
      cluster.world.script(`${home}/db/${task}`, { takesMs: 999_000 });
    modify(cluster, "constraints", role("node3"), 30_000);
    cleanUpInVain(cluster, home);
    expect([promoted(cluster), cluster.world.violations]).toEqual([[home], []]);
  },
  600_000,
);

test("the role is forgotten once a probe has let another take it", () => {
  const cluster = promotedOn("node2");
  cluster.world.kill("node2", "db");
  cleanUpInVain(cluster, "node2", { rc: 5 });
  const successors = promoted(cluster);
  expect(successors).toHaveLength(1);
  cleanUpInVain(cluster, "node2");
  expect([promoted(cluster), cluster.world.violations]).toEqual([successors, []]);
}, 600_000);

test("a role that is only remembered takes nothing from one that was promoted by hand", () => {
  const cluster = promotedOn("node2");
  setProperty(cluster, "maintenance-mode", "true");
  cluster.world.kill("node2", "db");
  const promotion = { action: "promote", env: { OCF_RESOURCE_INSTANCE: "db" }, timeoutMs: 1_000 };
  cluster.world.finish("node3", promotion, 0);
  modify(cluster, "constraints", role("node3"));
  cluster.call("node1", "historyDelete", { node: "node3", resource: "db" });
  cleanUpInVain(cluster, "node2");
  setProperty(cluster, "maintenance-mode", "false");
  cluster.run(60_000);
  expect(cluster.log.join("\n")).toMatch(/db_stop_0 on node2 .* failed/);
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
}, 600_000);

test.each(["before", "afterwards"])(
  "a cleanup during the hanging stop promotes no other if the connection moves %s",
  (when) => {
    // With this seed far1 has muster's daemon, whose monitors a new driver does not renew.
    const cluster = promotedOn("far1", false, 3);
    // Its stop blocks for want of fencing, so that the failure expires and the next driver repeats it.
    setProperty(cluster, "stonith-enabled", "false");
    cluster.cib("node1", { operation: "delete", scope: "resources", input: '<op id="db-op2"/>' });
    modify(cluster, "resources", pairs("meta_attributes", "c", { "failure-timeout": "120s" }));
    if (when === "before") modify(cluster, "constraints", place("far1", "node2"));
    for (const task of ["demote", "stop"])
      cluster.world.script(`far1/db/${task}`, { takesMs: 999_000 });
    modify(cluster, "constraints", role("node3"), 30_000);
    cleanUp(cluster, "far1", "node3");
    cluster.run(40_000);
    modify(cluster, "constraints", place("far1", "node2"), 300_000);
    expect([promoted(cluster), cluster.world.violations]).toEqual([["far1"], []]);
  },
  600_000,
);

test("a demotion counts although a cleanup has waited for it", () => {
  const cluster = promotedOn("node2");
  cluster.world.script("node2/db/demote", { takesMs: 10_000 });
  modify(cluster, "constraints", role("node3"), 3_000);
  cleanUpInVain(cluster, "node2");
  expect([promoted(cluster), cluster.world.violations]).toEqual([["node3"], []]);
}, 600_000);
