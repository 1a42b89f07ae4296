/** A failure expires before the cluster could act on it. Its monitor tells of it only once. */
import { expect, test } from "bun:test";
import { place } from "../../../internal/simulator/remote/configuration.ts";
import { Site } from "../../../internal/simulator/remote/site.ts";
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
} from "./stage.ts";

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
  60_000,
);

test("a remote node that dies during a slow start is fenced", () => {
  const cluster = site("far1");
  beginSlowStart(cluster);
  cluster.remotes[0]!.hurt = true;
  cluster.remotes[0]!.killDaemon();
  cluster.run(150_000);
  expect(cluster.log.join("\n")).toMatch(/reboot of far1 .* succeeded/);
  expect([cluster.world.where("web").length, cluster.world.violations]).toEqual([1, []]);
}, 60_000);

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
  60_000,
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
}, 60_000);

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
  60_000,
);
