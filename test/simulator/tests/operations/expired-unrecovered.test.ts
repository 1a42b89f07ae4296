/** A failure expires before the cluster could act on it. Its monitor tells of it only once. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import {
  cibOf,
  connectionTo,
  deeds,
  fenced,
  pairs,
  prefer,
  running,
  service,
  setMeta,
  settle,
  status,
} from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];
const expires = (id: string) => pairs("meta_attributes", `${id}-m`, { "failure-timeout": "30s" });

function site(node: string, properties = {}, dialect = "own"): Site {
  const off = pairs("meta_attributes", "big-set", { "target-role": "Stopped" });
  const resources =
    service("big", [...MONITOR, 'name="start" interval="0" timeout="120s"'], off) +
    service("web", MONITOR, expires("web")) +
    connectionTo("far1", MONITOR, expires("far1"));
  const constraints = place("web", node) + place("big", "node3") + place("far1", "node2");
  const device = { pcmk_host_list: "node1 node2 node3 far1" };
  const cluster = new Site(1, cibOf({ resources, constraints, properties, device }));
  Object.assign(cluster.remotes[0]!, { dialect });
  settle(cluster);
  return cluster;
}

function beginSlowStart(cluster: Site): void {
  cluster.world.script("node3/big/start", { takesMs: 90_000 });
  setMeta(cluster, "big", { "target-role": "Started" });
}

test.each([
  ["node3", "own", {}],
  ["node3", "own", { "node-action-limit": "1" }],
  ["far1", "own", {}],
  ["far1", "stock", { "batch-limit": "1" }],
])(
  "a service that dies on %s during a slow start is recovered (%s daemon, %j)",
  (node, dialect, properties) => {
    const cluster = site(node, properties, dialect);
    beginSlowStart(cluster);
    cluster.world.kill(node, "web");
    cluster.run(150_000);
    expect([cluster.world.where("web"), fenced(cluster)]).toEqual([[node], []]);
  },
  600_000,
);

test("a remote node that dies during a slow start is fenced", () => {
  const cluster = site("far1");
  beginSlowStart(cluster);
  cluster.remotes[0]!.hurt = true;
  cluster.remotes[0]!.killDaemon();
  cluster.run(150_000);
  expect(cluster.log.join("\n")).toMatch(/Fencing \(reboot\) of far1 .* succeeded/);
  expect([cluster.world.where("web").length, cluster.world.violations]).toEqual([1, []]);
}, 600_000);

test.each(["is unmanaged", "has its failures ignored"])(
  "the hanging monitor of a service that %s is not repeated: all else would wait for it",
  (how) => {
    const onFail = how === "is unmanaged" ? "restart" : "ignore";
    const monitor = `${MONITOR[0]} timeout="60s" on-fail="${onFail}"`;
    const cluster = running({ resources: service("s", [monitor], expires("s")) });
    if (how === "is unmanaged") setMeta(cluster, "s", { "is-managed": "false" });
    cluster.world.script("node2/s/monitor", { takesMs: 999_000 });
    const from = cluster.log.length;
    cluster.run(200_000);
    setMeta(cluster, "s", { priority: "1" });
    expect(cluster.log.slice(from).join("\n")).not.toContain("Initiating monitor");
  },
  600_000,
);

test("one that is well again by then is not restarted, and the cluster comes to rest", () => {
  const cluster = site("node3");
  beginSlowStart(cluster);
  cluster.world.script("node3/web/monitor", { rc: 1 });
  cluster.run(15_000);
  cluster.world.script("node3/web/monitor", null);
  const done = deeds(cluster);
  cluster.run(150_000);
  const decisions = cluster.schedulerRuns;
  cluster.run(120_000);
  expect([done.includes("stop node3"), cluster.schedulerRuns]).toEqual([false, decisions]);
}, 600_000);

test.each(["migrate_to", "migrate_from", "start"])(
  "a %s that fails during a slow start is followed by a stop, though it has expired",
  (task) => {
    const off = pairs("meta_attributes", "big-set", { "target-role": "Stopped" });
    const moves = pairs("meta_attributes", "l", { "allow-migrate": String(task !== "start") });
    const cluster = running({
      resources:
        service("big", ['name="start" interval="0" timeout="120s"'], off) +
        service("web", MONITOR, expires("web") + moves),
      constraints: place("web", "node2") + place("big", "node1"),
    });
    const node = task === "migrate_to" ? "node2" : "node3";
    cluster.world.script("node1/big/start", { takesMs: 90_000 });
    cluster.world.script(`${node}/web/${task}`, { rc: 1 });
    const input = `<configuration><resources><primitive id="big">${off.replace("Stopped", "Started")}</primitive></resources>
      <constraints>${place("web", "node3")}</constraints></configuration>`;
    cluster.cib("node1", { operation: "modify", scope: "configuration", input });
    cluster.run(10_000);
    cluster.world.script(`${node}/web/${task}`, null);
    prefer(cluster, "web", "node2");
    const done = deeds(cluster);
    cluster.run(150_000);
    expect(done).toContain("stop node3");
    expect([cluster.world.where("web"), cluster.world.violations]).toEqual([["node2"], []]);
    expect(status(cluster)).not.toContain("fail-count");
  },
  600_000,
);

test("a probe that hangs for longer than its failure lasts is followed by a stop and a start", () => {
  const cluster = running({ resources: service("other") });
  cluster.world.script("node2/web/monitor", { takesMs: 999_000 });
  const input = service("web", ['name="monitor" interval="0" timeout="60s"'], expires("web"));
  cluster.cib("node1", { operation: "create", scope: "resources", input });
  cluster.run(70_000);
  expect(cluster.world.where("web").length).toBe(1);
}, 600_000);

test.each(["at once", "during a slow start"])(
  "a connection whose move fails, and expires %s, is made by another member",
  (when) => {
    const cluster = site("far1");
    cluster.remotes[0]!.distrusted.add("node1");
    const off = pairs("meta_attributes", "big-set", { "target-role": "Started" });
    const slow = when === "at once" ? "" : `<primitive id="big">${off}</primitive>`;
    cluster.world.script("node3/big/start", { takesMs: 110_000 });
    const arrival = '<op id="arrival" name="migrate_from" interval="0" timeout="60s"/>';
    const input = `<configuration><resources>${slow}<primitive id="far1"><operations>${arrival}</operations></primitive></resources>
      <constraints>${place("far1", "node1")}</constraints></configuration>`;
    cluster.cib("node1", { operation: "modify", scope: "configuration", input });
    cluster.run(400_000);
    expect(cluster.log.join("\n")).toMatch(/far1_migrate_from_0 on node1 .* failed: Timed out/);
    expect([cluster.world.where("web"), cluster.world.violations]).toEqual([["far1"], []]);
  },
  600_000,
);

test("a failed migration does not expire between the stops on its source and its target", () => {
  const moves = pairs("meta_attributes", "l", { "allow-migrate": "true" });
  const off = (id: string) => pairs("meta_attributes", `${id}-set`, { "target-role": "Stopped" });
  const slow = ["a", "b"].map((id) =>
    service(id, ['name="start" interval="0" timeout="90s"'], off(id)),
  );
  const cluster = running({
    resources: slow.join("") + service("web", MONITOR, expires("web") + moves),
    constraints: place("web", "node2") + place("a", "node3") + place("b", "node3"),
    properties: { "node-action-limit": "2" },
  });
  const { world } = cluster;
  world.script("node2/web/migrate_to", { takesMs: 999_000 });
  prefer(cluster, "web", "node3");
  cluster.run(10_000);
  world.kill("node2", "web");
  world.arrive("node3", "web", 0);
  prefer(cluster, "web", "node2");
  // They take the target's slots, so that its stop has to wait.
  for (const id of ["a", "b"]) {
    world.script(`node3/${id}/start`, { takesMs: 70_000 });
    setMeta(cluster, id, { "target-role": "Started" }, 0);
  }
  cluster.run(15_000);
  setMeta(cluster, "a", { priority: "1" });
  cluster.run(200_000);
  expect([world.where("web"), world.violations]).toEqual([["node2"], []]);
}, 600_000);

test("a start that is still under way does not expire for the next DC", () => {
  const off = pairs("meta_attributes", "web-set", { "target-role": "Stopped" });
  const slow = 'name="start" interval="0" timeout="300s"';
  const cib = cibOf({
    resources:
      service("web", [...MONITOR, slow], expires("web") + off) + connectionTo("far1", MONITOR),
    constraints: place("web", "far1") + place("far1", "node2"),
  });
  // No probe makes up for what is forgotten.
  const blind = pairs("instance_attributes", "a", { "resource-discovery-enabled": "false" });
  const node = `<node id="far1" uname="far1" type="remote">${blind}</node>`;
  const cluster = new Site(1, cib.replace("</nodes>", `${node}</nodes>`));
  settle(cluster);
  cluster.world.script("far1/web/start", { takesMs: 150_000 });
  setMeta(cluster, "web", { "target-role": "Started" }, 70_000);
  prefer(cluster, "web", "node3");
  cluster.machine("node1").powerOff();
  cluster.run(200_000);
  expect([cluster.world.where("web"), cluster.world.violations]).toEqual([["node3"], []]);
}, 600_000);

test.each(["node3", "far1"])(
  "a stop that timed out on %s is repeated when that has expired",
  (node) => {
    const cluster = site(node, { "stonith-enabled": "false" });
    cluster.world.script(`${node}/web/stop`, { takesMs: 999_000 });
    cluster.world.kill(node, "web");
    cluster.run(35_000);
    expect(cluster.log.join("\n")).toMatch(/web_stop_0 .* failed: Timed out/);
    cluster.world.script(`${node}/web/stop`, null);
    const done = deeds(cluster);
    cluster.run(100_000);
    expect([done.includes(`stop ${node}`), cluster.world.where("web")]).toEqual([true, [node]]);
    cluster.world.kill(node, "web");
    cluster.run(20_000);
    expect([cluster.world.where("web"), cluster.world.violations]).toEqual([[node], []]);
  },
  600_000,
);

test("an ignored failure of a stop leaves the service alone when it expires", () => {
  const stop = 'name="stop" interval="0" on-fail="ignore"';
  const cluster = running({
    resources: service("web", [...MONITOR, stop], expires("web")),
    constraints: place("web", "node2"),
  });
  cluster.world.script("node2/web/stop", { rc: 1 });
  cluster.world.kill("node2", "web");
  prefer(cluster, "web", "node3");
  cluster.run(10_000);
  const done = deeds(cluster);
  cluster.run(60_000);
  setMeta(cluster, "web", { priority: "1" });
  expect([...new Set(done)]).toEqual(["monitor node3"]);
}, 600_000);

test("an expired migration stays expired when the same one succeeds later", () => {
  const moves = pairs("meta_attributes", "l", { "allow-migrate": "true" });
  const migration = 'name="migrate_to" interval="0" on-fail="stop"';
  const cluster = running({
    resources: service("web", [...MONITOR, migration], expires("web") + moves),
    constraints: place("web", "node2"),
  });
  cluster.world.script("node2/web/migrate_to", { rc: 1 });
  prefer(cluster, "web", "node3");
  cluster.run(100_000);
  cluster.world.clearScripts();
  prefer(cluster, "web", "node2");
  cluster.run(100_000);
  prefer(cluster, "web", "node3");
  cluster.run(10_000);
  const done = deeds(cluster);
  setMeta(cluster, "web", { priority: "1" }, 60_000);
  expect([...new Set(done)]).toEqual(["monitor node3"]);
}, 600_000);

test("a demotion that times out during a slow start is followed by a stop before the next promotion", () => {
  const off = pairs("meta_attributes", "big-set", { "target-role": "Stopped" });
  const clone = pairs("meta_attributes", "c", { promotable: "true" });
  const role = (node: string) =>
    `<rsc_location id="role" rsc="dbs" role="Promoted" node="${node}" score="100"/>`;
  const cluster = running({
    resources:
      service("big", ['name="start" interval="0" timeout="120s"'], off) +
      `<clone id="dbs">${clone}${service("db", [], expires("db")).replace("Dummy", "Stateful")}</clone>`,
    constraints: place("big", "node3") + role("node1"),
  });
  for (const machine of cluster.machines)
    machine.request("attributeUpdate", { name: "master-db", value: "10" }, () => {});
  settle(cluster);
  expect(cluster.world.isPromoted("node1", "db")).toBe(true);
  cluster.world.script("node1/db/demote", { takesMs: 999_000 });
  cluster.world.script("node3/big/start", { takesMs: 90_000 });
  const input = `<configuration><resources><primitive id="big">${off.replace("Stopped", "Started")}</primitive></resources>
    <constraints>${role("node2")}</constraints></configuration>`;
  cluster.cib("node1", { operation: "modify", scope: "configuration", input });
  cluster.run(30_000);
  cluster.world.script("node1/db/demote", null);
  const done = deeds(cluster);
  cluster.run(120_000);
  const steps = done.filter((each) => each === "stop node1" || each === "promote node2");
  expect(steps).toEqual(["stop node1", "promote node2"]);
}, 600_000);

test("a service whose stop is refused starts nowhere else, though its probe would find nothing", () => {
  const cluster = site("node3", { "stonith-enabled": "false" });
  for (const action of ["monitor", "stop"]) cluster.world.script(`node3/web/${action}`, { rc: 5 });
  cluster.run(150_000);
  expect([cluster.world.where("web"), cluster.world.violations]).toEqual([["node3"], []]);
  cluster.world.clearScripts();
  const done = deeds(cluster);
  cluster.run(60_000);
  expect([done[0], cluster.world.where("web").length]).toEqual(["stop node3", 1]);
}, 600_000);
