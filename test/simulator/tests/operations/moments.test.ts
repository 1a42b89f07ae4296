import { describe, expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import {
  deeds,
  expectUnharmed,
  machines,
  pairs,
  running,
  service,
  settle,
  standby,
  status,
} from "../clusters.ts";

const MONITOR = 'name="monitor" interval="100s"';

const REFRESHES: [string, (cluster: SimulatedCluster) => unknown][] = [
  ["one resource", (c) => c.call("node1", "historyDelete", { resource: "s", node: "node2" })],
  ["a whole node", (c) => c.call("node1", "reprobe", { node: "node2" })],
];

describe.each(REFRESHES)("a refresh of %s", (_, refresh) => {
  test("lets a stop end, then probes", () => {
    const cluster = running({ resources: service("s", [MONITOR]) });
    cluster.world.script("node2/s/stop", { takesMs: 8_000 });
    const done = deeds(cluster);
    standby(cluster, 2);
    cluster.run(2_000);
    refresh(cluster);
    settle(cluster, 10_000);
    expect(done.slice(0, 3)).toEqual(["stop node2", "monitor node2", "start node3"]);
    expectUnharmed(cluster);
  });

  test.each(["monitor", "start"])("at each second of a start-up with a slow %s", (action) => {
    for (let atMs = 500; atMs < 7_000; atMs += 1_000) {
      const cluster = machines({ resources: service("s", [MONITOR]) });
      cluster.world.script(`node2/s/${action}`, { takesMs: 3_000 });
      const done = deeds(cluster);
      cluster.powerOn();
      cluster.run(atMs);
      refresh(cluster);
      settle(cluster, 15_000);
      expect(done.filter((deed) => !deed.startsWith("monitor"))).toEqual(["start node2"]);
      expect(status(cluster)).toContain("s_monitor_100000");
      expectUnharmed(cluster);
    }
  });

  test("does not hide a failure that comes after it", () => {
    const cluster = machines({ resources: service("s") });
    cluster.world.script("node2/s/start", { takesMs: 5_000, rc: 1 });
    cluster.powerOn();
    cluster.run(2_000);
    refresh(cluster);
    settle(cluster, 10_000);
    expect(status(cluster)).toContain("s_last_failure_0");
    expect(cluster.world.where("s")).toEqual(["node3"]);
  });
});

test.each(["0", "1"])("cleanup on a leaving node (job limit %s): probe, stop, leave", (limit) => {
  const names = ["s1", "s2", "s3"];
  const resources = names.map((id) => service(id, ['name="stop" interval="0" on-fail="block"']));
  const properties = { "node-action-limit": limit };
  const cluster = running({ resources: resources.join(""), properties });
  cluster.world.script("node2/s3/stop", { rc: 1 });
  cluster.machine("node2").shutDown();
  settle(cluster);
  cluster.world.clearScripts();
  cluster.call("node1", "attributeClearFailures", { node: "node2" });
  cluster.call("node1", "reprobe", { node: "node2" });
  cluster.run(10_000);
  expect(cluster.machine("node2").engine).toBeNull();
  expect(cluster.world.activeOn("node2")).toEqual([]);
  expectUnharmed(cluster);
});

test.each(["demote", "promote"])("after a failed %s the instances are notified of it", (action) => {
  const meta = pairs("meta_attributes", "db-meta", { promotable: "true", notify: "true" });
  const role = (id: string, score: string): string =>
    `<rsc_location id="${id}" rsc="dbs" role="Promoted" node="node2" score="${score}"/>`;
  const resources = `<clone id="dbs">${meta}${service("db")}</clone>`;
  const cluster = running({ resources, constraints: action === "demote" ? role("up", "9") : "" });
  cluster.world.script(`node2/db/${action}`, { rc: 1 });
  cluster.log.length = 0;
  const input = role("change", action === "demote" ? "-INFINITY" : "9");
  cluster.cib("node1", { operation: "create", scope: "constraints", input });
  cluster.run(1_000);
  const sent = cluster.log.flatMap(
    (line) => /Initiating \w+ operation db:\d_(\w+)_0/.exec(line)?.[1] ?? [],
  );
  const after = sent.slice(sent.indexOf(action) + 1);
  expect(after.slice(0, 3)).toEqual(Array(3).fill(`post_notify_${action}`));
});

test("a service of priority INFINITY is not started behind its failed stop", () => {
  const meta = pairs("meta_attributes", "s-meta", { priority: "INFINITY" });
  const resources = service("s", ['name="stop" interval="0" on-fail="block"'], meta);
  const cluster = running({ resources });
  cluster.world.script("node2/s/stop", { rc: 1 });
  standby(cluster, 2);
  settle(cluster);
  expect(cluster.world.where("s")).toEqual(["node2"]);
});

test.each([
  ["true", true],
  ["false", false],
  ["0", false],
])("record-pending=%s", (word, recorded) => {
  const stop = `name="stop" interval="0" record-pending="${word}"`;
  const cluster = running({ resources: service("s", [stop]) });
  cluster.world.script("node2/s/stop", { takesMs: 8_000 });
  standby(cluster, 2);
  cluster.run(2_000);
  expect(status(cluster).includes('op-status="-1"')).toBe(recorded);
});

test("after a split without fencing a busy node demotes first", () => {
  const meta = pairs("meta_attributes", "db-meta", { promotable: "true" });
  const cluster = running({
    nodes: 2,
    twoNode: true,
    properties: { "stonith-enabled": "false", "node-action-limit": "1" },
    resources: `${service("s1")}${service("s2")}<clone id="dbs">${meta}${service("db")}</clone>`,
    constraints: ["node1", "node2"]
      .map(
        (node) =>
          `<rsc_location id="up-${node}" rsc="dbs" role="Promoted" node="${node}" score="9"/>`,
      )
      .join(""),
  });
  cluster.ring.partition([[1], [2]]);
  cluster.run(20_000);
  cluster.world.script("*/s*/stop", { takesMs: 10_000 });
  const done = deeds(cluster);
  cluster.ring.heal();
  cluster.run(5_000);
  expect(done).toEqual(["demote node2"]);
});
