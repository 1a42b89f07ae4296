import { expect, test } from "bun:test";
import { setPair } from "../../../internal/status/forecast/pairs.ts";
import { ClusterCopy } from "../../../internal/status/mod.ts";
import { paperCluster, service, TIME } from "../../harness/paper-cluster.ts";

test("a new parameter clears a failure, and the cluster decides again before it starts anything", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${service("a")}</clone>`,
    defaults: "migration-threshold=1",
    event: (copy) => {
      copy.failResource(copy.settle().resourcesById.get("a:0")!);
      copy.settle();
    },
  });
  setPair(cib.descendants("primitive")[0]!, "instance_attributes", "word", "new");
  const copy = new ClusterCopy(cib, TIME);
  copy.settle();
  const starts = copy.journal.steps.filter(({ action }) => action === "start");
  expect(starts.map(({ transition }) => transition)).toEqual([2, 2, 2]);
});
