/** No CIB shows a fencing that has begun, and it goes on when its device is disabled. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

function disabling(isLost: boolean): ClusterCopy {
  const cib = paperCluster({
    resources: `${service("a")}<primitive id="f" class="stonith" type="fence_test"/>`,
    properties: "stonith-enabled=true",
    event: (copy) => isLost && copy.loseNode("node1"),
  });
  const copy = new ClusterCopy(cib, TIME);
  setPair(copy.cib.byId("f", "primitive")!, "meta_attributes", "target-role", "Stopped");
  return copy;
}

test.each([true, false])("a dry run doubts it only for a lost node: %p", (isLost) => {
  expect(forecastOf(disabling(isLost)).unknowns.join().includes("under way")).toBe(isLost);
});

test("explain tells where to look for it", () => {
  const { working } = schedule(disabling(true).cib, { ...TIME, explain: true });
  expect(JSON.stringify(explainResource(working, "a", null))).toContain("pcs stonith history");
});
