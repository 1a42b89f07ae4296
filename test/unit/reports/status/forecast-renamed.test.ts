/** The instances of a clone that was globally unique keep their numbers in the history. */
import { expect, test } from "bun:test";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { meta, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

test("a node with such an instance stops in order", () => {
  const unique = meta("globally-unique=true clone-node-max=1");
  const cib = paperCluster({
    resources: `<clone id="k">${service("a")}${unique}</clone><primitive id="f" class="stonith" type="fence_test"/>`,
    properties: "stonith-enabled=true",
  });
  cib.byId("k")!.first("meta_attributes")!.remove();
  const copy = new ClusterCopy(cib, TIME);
  copy.stopNode("node3");
  copy.settle();
  expect(copy.journal.steps.map(({ action, resource }) => `${action} ${resource}`)).toEqual([
    "stop a",
  ]);
  expect(copy.isOnline("node3")).toBe(false);
});
