import { expect, test } from "bun:test";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { meta, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

test("a new parameter restarts in place what a probe had found running", () => {
  const cib = paperCluster({
    resources: service("a"),
    defaults: "resource-stickiness=1",
    event: (copy) => {
      copy.stopNode("node1");
      copy.settle();
      copy.startNode("node1");
      copy.settle();
      copy.forgetHistory("node2", "a");
      copy.settle();
    },
  });
  setPair(cib.descendants("primitive")[0]!, "instance_attributes", "word", "new");
  const { steps } = forecastOf(new ClusterCopy(cib, TIME));
  expect(steps.map(({ action, node }) => `${action} ${node}`)).toEqual([
    "stop node2",
    "start node2",
  ]);
});

test("a refreshed fence device is started again", () => {
  const cib = paperCluster({ resources: '<primitive id="f" class="stonith" type="fence_sim"/>' });
  const copy = new ClusterCopy(cib, TIME);
  copy.forgetHistory("node1");
  expect(forecastOf(copy).steps).toMatchObject([{ action: "start", resource: "f" }]);
});

test("the restart of a promoted instance for a new parameter is not promised", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${meta("promotable=true")}${service("db")}</clone>`,
    event: (copy) => {
      copy.setAttribute("node2", "master-db", "10");
      copy.settle();
    },
  });
  const copy = new ClusterCopy(cib, TIME);
  setPair(copy.cib.descendants("primitive")[0]!, "instance_attributes", "word", "new");
  const doubts = forecastOf(copy).unknowns.filter((text) => text.includes("restarts"));
  expect(doubts).toEqual([expect.stringMatching(/^Whether db restarts on node2/)]);
});

test.each([
  ["meta_attributes", "target-role", "Stopped"],
  ["instance_attributes", "word", "new"],
])("an unmanaged service ends with its guest's machine: %s %s", (kind, name, value) => {
  const cib = paperCluster({
    resources: service("a") + service("vm", meta("remote-node=guest")),
    constraints: '<rsc_location id="l" rsc="a" node="guest" score="100"/>',
  });
  setPair(cib.descendants("primitive")[0]!, "meta_attributes", "is-managed", "false");
  const copy = new ClusterCopy(cib, TIME);
  setPair(copy.cib.descendants("primitive")[1]!, kind, name, value);
  const outages = forecastOf(copy).outages.filter(({ resource }) => resource === "a");
  expect(outages).toMatchObject([{ from: "guest", to: null }]);
});
