/** A pair without fencing meets again after both nodes have run the service. */
import { expect, test } from "bun:test";
import { Site } from "../../world/clients/site.ts";
import { setProperty } from "../clusters.ts";

function pair(isCloned: boolean, stateless = "true") {
  const site = new Site({ nodes: 2, isCloned });
  setProperty(site.cluster, "stonith-enabled", "false");
  setProperty(site.cluster, "stateless", stateless);
  site.cluster.run(10_000);
  return { site, holder: site.holder, other: site.nodes.find((node) => node !== site.holder)! };
}

/** The starts and stops when the nodes meet again. `cutOff` has also lost the clients' network meanwhile. */
function afterSplit({ cluster, view }: Site, cutOff?: string): string[] {
  cluster.ring.partition([[1], [2]]);
  if (cutOff) view.unplugged.add(cutOff);
  cluster.run(30_000);
  expect(cluster.world.where("address")).toHaveLength(2);
  const from = cluster.world.trace.length;
  view.repair();
  cluster.run(2_000);
  cluster.ring.heal();
  cluster.run(60_000);
  return cluster.world.trace
    .slice(from)
    .filter(({ action, resource }) => action !== "monitor" && resource !== "fence")
    .map(({ action, resource, node }) => `${action} ${resource} ${node}`)
    .sort();
}

const stops = (isCloned: boolean, node: string): string[] =>
  (isCloned ? ["address"] : ["address", "web"]).map((id) => `stop ${id} ${node}`);

test.each([false, true])(
  "the node that has announced the address last goes on (clone: %p)",
  (isCloned) => {
    const { site, holder, other } = pair(isCloned);
    expect(site.overview.findings).toEqual([]);
    expect(afterSplit(site)).toEqual(stops(isCloned, holder));
    expect(afterSplit(site, other)).toEqual(stops(isCloned, other));
    expect(site.overview.findings).toEqual([]);
  },
);

test.each([false, true])(
  "a node that nobody could hear does not take the address (clone: %p)",
  (isCloned) => {
    const { site, other } = pair(isCloned);
    expect(afterSplit(site, other)).toEqual(stops(isCloned, other));
  },
);

test("without the property, both copies are stopped, and the verdict is a warning", () => {
  const { site } = pair(false, "false");
  expect(site.overview.findings.map(({ id }) => id)).toEqual(["fencing-off"]);
  expect(afterSplit(site)).toEqual(
    expect.arrayContaining(site.nodes.flatMap((node) => stops(false, node))),
  );
});
