/** What the history must still tell when a service's plans change. */
import { expect, test } from "bun:test";
import { Site } from "../../world/remote/site.ts";
import { deeds, pairs, running, service, setProperty, standby } from "../clusters.ts";

test("the target of a migration that is given up is stopped, whatever comes between", () => {
  const cluster = running({
    properties: { "batch-limit": "1" },
    resources: service("s", [], pairs("meta_attributes", "m", { "allow-migrate": "true" })),
    constraints: '<rsc_location id="next" rsc="s" node="node3" score="50"/>',
  });
  const done = deeds(cluster);
  for (const action of ["migrate_to", "stop"])
    cluster.world.script(`*/s/${action}`, { takesMs: 5_000 });
  standby(cluster, 2);
  cluster.run(2_000);
  standby(cluster, 3);
  cluster.run(5_000);
  setProperty(cluster, "cluster-delay", "70s");
  expect(done).toEqual(["migrate_to node2", "stop node3", "stop node2", "start node1"]);
});

test("a deleted guest's services stop before its machine", () => {
  const site = new Site(1);
  site.run(20_000);
  site.world.script("*/guest-a/stop", { takesMs: 3_000 });
  const stopped: string[] = [];
  site.world.listeners.push(({ action, resource, rc }) => {
    if (action === "stop" && rc === 0) stopped.push(resource);
  });
  site.cib("node1", { operation: "delete", xpath: "//primitive[@id='vm']" });
  site.run(10_000);
  expect(stopped).toEqual(["guest-b", "guest-a", "vm"]);
}, 600_000);

test("a fence device that was refreshed and then deleted is not used", () => {
  const cluster = running({ resources: "" });
  setProperty(cluster, "maintenance-mode", "true");
  cluster.call("node1", "reprobe", {});
  cluster.cib("node1", { operation: "delete", xpath: "//primitive[@id='fence']" });
  setProperty(cluster, "maintenance-mode", "false");
  expect(cluster.call("node1", "fenceDevices", {})).toEqual({ devices: [] });
});
