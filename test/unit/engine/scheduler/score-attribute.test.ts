/** A location rule whose score is a node attribute. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { cibOf, pairs, service, settle } from "../../../simulator/tests/clusters.ts";
import { place } from "../../../simulator/world/remote/configuration.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

const RULE = `<rsc_location id="by-weight" rsc="app"><rule id="rule" score-attribute="weight">
  <expression id="any" attribute="#uname" operation="defined"/></rule></rsc_location>`;

/** What is planned for `app` once its node, or that node's host, has this weight. */
function planned(home: string, weight: string, target = "node"): string[] {
  const vm = service("vm", [], pairs("meta_attributes", "g", { "remote-node": "guest" }));
  const meta = pairs("meta_attributes", "m", { "container-attribute-target": target });
  const constraints = place("vm", "node2") + place("app", home) + RULE;
  const site = new Site(1, cibOf({ resources: vm + service("app", [], meta), constraints }));
  settle(site);
  expect(site.runUntil(() => site.world.where("app")[0] === home, 10_000)).toBe(true);
  settle(site);
  const cib = site.machine("node1").node!.cib.clone();
  const attributes = new Element("instance_attributes", { id: "n" }, [
    new Element("nvpair", { id: "w", name: "weight", value: weight }),
  ]);
  cib.byId("2", "node")!.append(attributes);
  const { graph } = schedule(cib, { nowMs: site.queue.nowMs });
  return graph.descendants("rsc_op").map((op) => op.get("operation")!);
}

test.each(["", "heavy"])("the value %p is ignored", (weight) => {
  expect(planned("node2", weight)).toEqual([]);
});

test("on a guest it is the host's, if the resource keeps its attributes there", () => {
  expect(planned("guest", "-INFINITY")).toEqual([]);
  expect(planned("guest", "-INFINITY", "host")).toContain("stop");
});
