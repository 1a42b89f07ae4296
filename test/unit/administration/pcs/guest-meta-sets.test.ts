/** `crm_resource --meta` can put `remote-node` into a set of its own. The cluster reads all sets. */
import { expect, test } from "bun:test";
import { nodesInCib } from "../../../../internal/administration/pcs/resource/remote-nodes.ts";
import { pcsOnSite } from "../../../harness/pcs-on-site.ts";
import { cibOf, pairs, service, settle } from "../../../simulator/tests/clusters.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

test("pcs knows and removes a guest that is named in a second set", async () => {
  const sets =
    pairs("meta_attributes", "one", { priority: "1" }) +
    pairs("meta_attributes", "two", { "remote-node": "guest" });
  const site = new Site(1, cibOf({ resources: service("vm", [], sets) }));
  settle(site);
  const names = () => nodesInCib(site.machine("node1").node!.cib).names;
  expect(names()).toEqual(["guest"]);
  expect((await pcsOnSite(site, "cluster node remove-guest guest")).code).toBe(0);
  expect(names()).toEqual([]);
});
