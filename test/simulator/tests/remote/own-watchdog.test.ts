/** A remote node that runs muster's daemon and its SBD watcher without disks. No fence device works. */
import { expect, test } from "bun:test";
import { checkedWatchdogs } from "../../../../internal/engine/fencer/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, service, setProperty, settle } from "../clusters.ts";

function site(timeoutMs = 5_000) {
  const far = connectionTo("far1", ['name="monitor" interval="30s"']);
  const properties = { "stonith-watchdog-timeout": "10s" };
  const constraints = place("app", "far1") + place("far1", "node2");
  const cluster = new Site(
    1,
    cibOf({ resources: service("app") + far, constraints, properties }),
    5_000,
  );
  const remote = cluster.remotes[0]!;
  remote.addWatcher(timeoutMs);
  settle(cluster);
  cluster.run(5_000);
  cluster.fencing = "fails";
  const counted = () => checkedWatchdogs(cluster.machine("node1").node!.cib).has("far1");
  return { cluster, remote, counted };
}

test("is reset when it is cut off, before its service starts elsewhere", () => {
  const { cluster, remote, counted } = site();
  cluster.run(60_000);
  expect([remote.powered, counted(), cluster.world.where("app")]).toEqual([true, true, ["far1"]]);
  remote.cut = true;
  cluster.run(5_500);
  expect([remote.powered, cluster.world.where("app")]).toEqual([false, []]);
  cluster.run(150_000);
  expect(cluster.world.where("app")).toEqual([expect.stringMatching(/^node/)]);
});

test("is not counted on, and not reset, if its watchdog is too slow", () => {
  const { cluster, remote, counted } = site(20_000);
  remote.cut = true;
  cluster.run(150_000);
  expect([remote.powered, counted(), cluster.world.where("app")]).toEqual([true, false, ["far1"]]);
});

test("outlives a cut once the cluster no longer fences by watchdog", () => {
  const { cluster, remote, counted } = site();
  setProperty(cluster, "stonith-watchdog-timeout", "0");
  cluster.run(5_000);
  remote.cut = true;
  cluster.run(20_000);
  expect([remote.powered, counted()]).toEqual([true, false]);
});

test("is not reset by an orderly stop, but by a stop while it is cut off", () => {
  for (const cut of [false, true]) {
    const { cluster, remote } = site();
    remote.cut = cut;
    remote.step({ type: "stop" });
    cluster.run(60_000);
    expect(remote.powered).toBe(!cut);
  }
});
