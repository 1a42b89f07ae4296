/** A probe fails on a remote node that lacks what the agent needs. The remedy is a ban on probes and a refresh. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, expectUnharmed, service, setProperty, settle } from "../clusters.ts";

const NEVER =
  '<rsc_location id="never" rsc="vlan" node="far1" score="-INFINITY" resource-discovery="never"/>';
const device = { pcmk_host_list: "node1 node2 node3 far1" };

function banAndRefresh(site: Site): void {
  site.cib("node1", { operation: "create", scope: "constraints", input: NEVER });
  site.call("node1", "historyDelete", { node: "far1", resource: "vlan" });
  site.run(5_000);
  setProperty(site, "maintenance-mode", "false");
  site.run(30_000);
}

test.each([1, 6])("a probe that failed with %d is forgotten, and nobody is fenced", (rc) => {
  const site = new Site(1, cibOf({ resources: connectionTo("far1"), device }));
  settle(site);
  setProperty(site, "maintenance-mode", "true");
  for (const action of ["monitor", "stop"]) site.world.script(`far1/vlan/${action}`, { rc });
  site.cib("node1", { operation: "create", scope: "resources", input: service("vlan") });
  site.run(5_000);
  banAndRefresh(site);
  expectUnharmed(site);
  expect(site.world.where("vlan")).toEqual([expect.stringMatching(/^node/)]);
});

test("what the cluster has run there is not, though its probe fails after a first refresh", () => {
  const resources = connectionTo("far1") + service("vlan");
  const site = new Site(1, cibOf({ resources, constraints: place("vlan", "far1"), device }));
  settle(site);
  setProperty(site, "maintenance-mode", "true");
  site.world.script("far1/vlan/monitor", { rc: 1 });
  site.call("node1", "historyDelete", { node: "far1", resource: "vlan" });
  site.run(5_000);
  banAndRefresh(site);
  expect(site.world.violations).toEqual([]);
  expect(site.world.where("vlan")).toEqual([expect.stringMatching(/^node/)]);
});
