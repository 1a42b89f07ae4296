/** Steps 1 to 3 of "The remote node" in internal/safety.md. */
import { expect, test } from "bun:test";
import { promisedWatchdogs } from "../../../../internal/foundations/cib/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { setProperty } from "../clusters.ts";
import { leasedSite } from "./leased-site.ts";

function site() {
  const all = leasedSite();
  const { cluster, network } = all;
  const isPromised = () => promisedWatchdogs(all.cibNow()).has("far1");
  expect(isPromised()).toBe(true);
  /** The members lose power, and come back without reaching the remote node. */
  const restartWithoutIt = (): void => {
    for (const machine of cluster.machines) machine.powerOff();
    network.cut("far1", ["replication"]);
    cluster.run(2_000);
    cluster.powerOn();
  };
  return { ...all, isPromised, restartWithoutIt };
}

test("a remote node that stays away after a restart of the cluster is fenced by the wait", () => {
  const { cluster, home, remote, restartWithoutIt } = site();
  remote.machine.powerOff();
  restartWithoutIt();
  cluster.run(100_000);
  expect([home(), cluster.world.violations]).toEqual([expect.stringMatching(/^node/), []]);
});

test("an orderly stop releases the watchdog, and keeps the promise", () => {
  const { cluster, isPromised, remote } = site();
  remote.machine.step({ type: "stop" });
  cluster.run(60_000);
  expect([remote.resets, isPromised()]).toEqual([0, true]);
});

test("maintenance withdraws it, and its end makes it again", () => {
  const { cluster, cibNow, isPromised } = site();
  setProperty(cluster, "maintenance-mode", "true");
  cluster.run(200);
  expect([isPromised(), cibNow().first("configuration")!.byId("far1", "node")]).toEqual([
    false,
    null,
  ]);
  setProperty(cluster, "maintenance-mode", "false");
  cluster.run(5_000);
  expect(isPromised()).toBe(true);
});

test("step 1: a saved configuration does not bring it back", () => {
  const { cluster, cibNow, home, remote, restartWithoutIt } = site();
  const input = printXml(cibNow().first("configuration")!.first("nodes")!);
  setProperty(cluster, "maintenance-mode", "true");
  cluster.run(2_000);
  remote.machine.step({ type: "stop" });
  cluster.run(30_000);
  cluster.cib("node1", { operation: "replace", scope: "nodes", input });
  cluster.run(2_000);
  restartWithoutIt();
  cluster.run(20_000);
  cluster.call("node1", "cib", {
    operation: "delete",
    xpath: "//nvpair[@name='maintenance-mode']",
  });
  cluster.run(150_000);
  expect([remote.resets, home(), cluster.world.violations]).toEqual([0, "far1", []]);
});

test("step 2: it ends with the node's SBD", () => {
  const { cluster, home, remote, restartWithoutIt } = site();
  remote.machine.step({ type: "stop" });
  cluster.run(20_000);
  remote.machine.removeWatcher();
  remote.machine.powerOff();
  remote.boot();
  expect(cluster.runUntil(() => home() === "far1", 120_000)).toBe(true);
  restartWithoutIt();
  cluster.run(150_000);
  expect([home(), cluster.world.violations]).toEqual(["far1", []]);
});

test("step 3: without a withdrawal on the disk, the watchdog stays armed", () => {
  const { cluster, remote } = site();
  for (const { disk } of cluster.machines) disk.full = true;
  const input = `<cluster_property_set id="m"><nvpair id="m-on" name="maintenance-mode" value="true"/></cluster_property_set>`;
  cluster
    .machine("node1")
    .request("cib", { operation: "create", scope: "crm_config", input }, () => {});
  cluster.run(3_000);
  remote.machine.step({ type: "stop" });
  cluster.run(30_000);
  expect(remote.resets).toBe(1);
});

test("a stop of the whole cluster resets nothing", () => {
  const { cluster, home, remote, resets } = site();
  for (const { engine } of cluster.machines) engine!.step({ type: "stop" });
  cluster.run(90_000);
  expect([resets, remote.resets, home()]).toEqual([[], 0, ""]);
});
