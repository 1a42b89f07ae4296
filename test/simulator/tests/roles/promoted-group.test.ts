/** The members of a promotable group become unmanaged one by one, never the group itself. */
import { expect, test } from "bun:test";
import type { SimulatedCluster } from "../../world/mod.ts";
import { deeds, expectUnharmed, machines, pairs, service, settle, standby } from "../clusters.ts";

/** The group is promoted on node2, and `app` runs on node3 after that. */
function promotedGroup(): SimulatedCluster {
  const cluster = machines({
    resources: `<clone id="all">${pairs("meta_attributes", "m", { promotable: "true" })}
      <group id="g">${service("disk")}${service("log")}</group></clone>${service("app")}`,
    constraints: `<rsc_location id="l" rsc="app" node="node3" score="500"/>
      <rsc_location id="l1" rsc="all" role="Promoted" node="node1" score="100"/>
      <rsc_location id="l2" rsc="all" role="Promoted" node="node2" score="200"/>
      <rsc_order id="o" first="all" first-action="promote" then="app" then-action="start"/>`,
  });
  cluster.world.clones.add("disk").add("log");
  cluster.powerOn();
  settle(cluster);
  return cluster;
}

test("maintenance of its node changes nothing", () => {
  const cluster = promotedGroup();
  const done = deeds(cluster);
  const input = `<node id="2">${pairs("instance_attributes", "n", { maintenance: "on" })}</node>`;
  cluster.cib("node1", { operation: "modify", scope: "nodes", input });
  settle(cluster);
  expect(done).toEqual([]);
  expectUnharmed(cluster);
});

test("a member that is left promoted keeps the others from being promoted", () => {
  const cluster = promotedGroup();
  const done = deeds(cluster);
  const meta = pairs("meta_attributes", "u", { "is-managed": "false" });
  const input = `<primitive id="disk">${meta}</primitive>`;
  cluster.cib("node1", { operation: "modify", scope: "resources", input });
  standby(cluster, 2);
  settle(cluster);
  expect(done).not.toContain("promote node1");
  expectUnharmed(cluster);
});
