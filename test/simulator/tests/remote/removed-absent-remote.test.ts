/** A remote node that is rightly down is removed. Its state still names what ran there at a refresh. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../clusters.ts";

const MONITOR = ['name="monitor" interval="10s"'];

function confirmed(cluster: Site): void {
  cluster.remotes[0]!.powerOff();
  cluster.run(40_000);
  cluster.call("node2", "fenceConfirm", { node: "far1" });
}

function leftAndCleaned(cluster: Site): void {
  cluster.remotes[0]!.step({ type: "stop" });
  cluster.run(40_000);
  cluster.call("node2", "historyDelete", { node: "far1", resource: "app" });
}

test.each([
  ["was fenced", confirmed],
  ["has left", leftAndCleaned],
])(
  "a node that %s is not fenced when it is removed",
  (_, goDown) => {
    const resources = service("app", MONITOR) + connectionTo("far1", MONITOR);
    const device = { pcmk_host_list: "node1 node2 node3" };
    const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), device }));
    settle(cluster);
    cluster.call("node1", "reprobe", {});
    cluster.run(5_000);
    goDown(cluster);
    cluster.run(60_000);
    const from = cluster.log.length;
    for (const xpath of ["//rsc_location", '//primitive[@id="far1"]'])
      cluster.cib("node1", { operation: "delete", xpath });
    cluster.run(10_000);
    expect(cluster.log.slice(from).filter((line) => /fenc.* far1|far1 .*fenc/i.test(line))).toEqual(
      [],
    );
    expect([cluster.world.where("app").length, cluster.world.violations]).toEqual([1, []]);
  },
  600_000,
);

test("no service waits for a dead node when its connection is removed during a start", () => {
  const interval = pairs("instance_attributes", "p", { reconnect_interval: "60s" });
  const resources = service("app", MONITOR) + connectionTo("far1", MONITOR, interval);
  const properties = { "stop-orphan-resources": "false" };
  const cluster = new Site(1, cibOf({ resources, constraints: place("app", "far1"), properties }));
  settle(cluster);
  confirmed(cluster);
  const since = cluster.log.length;
  cluster.runUntil(() => cluster.log.slice(since).join().includes("far1_start_0"), 200_000);
  cluster.cib("node1", { operation: "delete", xpath: '//primitive[@id="far1"]' });
  cluster.call("node1", "removeNode", { node: "far1" });
  cluster.run(120_000);
  expect(cluster.log.join()).not.toContain("this node has no connection to remote node far1");
  expect(cluster.world.where("app")).toHaveLength(1);
}, 600_000);
