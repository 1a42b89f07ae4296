import { expect, test } from "bun:test";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

/** `a` waits for node3, which has shut down, and has come to prefer another node. */
function stepsAtReturn(stickiness: number): string[] {
  const cib = paperCluster({
    resources: `${service("a")}<primitive id="f" class="stonith" type="fence_test"/>`,
    constraints: '<rsc_location id="l" rsc="a" node="node3" score="50"/>',
    properties: "shutdown-lock=true",
    defaults: `resource-stickiness=${stickiness}`,
    event: (copy) => {
      copy.stopNode("node3");
      copy.settle();
      copy.cib.byId("l")!.set("node", "node2");
    },
  });
  const copy = new ClusterCopy(cib, TIME);
  copy.startNode("node3");
  return forecastOf(copy).steps.map(({ action, node }) => `${action} ${node}`);
}

test("a locked service starts once when its node returns", () => {
  expect(stepsAtReturn(100)).toEqual(["start node3"]);
});

test("after that start it is free to move", () => {
  expect(stepsAtReturn(0)).toEqual(["start node3", "stop node3", "start node2"]);
});
