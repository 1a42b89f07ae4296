/** A refresh while a guest's connection is between two hosts. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, deeds, expectUnharmed, pairs, prefer, service, settle } from "../clusters.ts";

/** The guest's machine moves from node3 to node2, until the log tells of `moment`. */
function movingUntil(moment: RegExp): [Site, string[]] {
  const meta = { "remote-node": "guest", "allow-migrate": "true" };
  const resources = service("vm", [], pairs("meta_attributes", "m", meta)) + service("inner");
  const constraints = place("vm", "node3") + place("inner", "guest");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  settle(cluster);
  const [since, done] = [cluster.log.length, deeds(cluster)];
  cluster.interrupts = (key) => key.startsWith("guest_migrate_to");
  cluster.machine("node1").schedulerLagMs = 200;
  prefer(cluster, "vm", "node2");
  const came = () => cluster.log.slice(since).some((line) => moment.test(line));
  cluster.runUntil(came, 5_000, 1);
  expect(came()).toBe(true);
  return [cluster, done];
}

function refresh(cluster: Site, what: string): void {
  const asker = cluster.machine("node2");
  if (what === "all") asker.request("reprobe", {}, () => {});
  else
    for (const { name: node } of cluster.machines)
      asker.request("historyDelete", { node, resource: what }, () => {});
}

function expectRunsOn(cluster: Site, done: string[]): void {
  cluster.run(30_000);
  expect(done.filter((deed) => deed.startsWith("stop") && deed !== "stop node3")).toEqual([]);
  expect([cluster.world.where("vm"), cluster.world.where("inner")]).toEqual([["node2"], ["guest"]]);
  expectUnharmed(cluster);
}

const LET_GO = /guest_migrate_to_0.* ended/;

test.each([
  ["all", LET_GO],
  ["guest", LET_GO],
  ["all", /guest_migrate_from_0.* began/],
  ["guest", /guest_migrate_from_0.* began/],
])("a guest runs on when %s is refreshed after %p", (what, moment) => {
  const [cluster, done] = movingUntil(moment);
  refresh(cluster, what);
  expectRunsOn(cluster, done);
});

test("so it does when the engine that let go of it has died before", () => {
  const [cluster, done] = movingUntil(LET_GO);
  const since = cluster.log.length;
  cluster.machine("node3").killEngine();
  cluster.machine("node3").respawn();
  cluster.runUntil(
    () => cluster.log.slice(since).join().includes("vm_monitor_0 on node3"),
    5_000,
    1,
  );
  refresh(cluster, "all");
  expectRunsOn(cluster, done);
});
