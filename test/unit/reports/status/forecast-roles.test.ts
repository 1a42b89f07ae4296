import { expect, test } from "bun:test";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { meta, paperCluster, promotableService, TIME } from "../../../harness/paper-cluster.ts";

test.each(["node1", "node3"])(
  "of a clone that is undone, only %s loses the promoted role",
  (node) => {
    const cib = paperCluster({
      resources: `<clone id="k">${meta("promotable=true")}${promotableService("db")}</clone>`,
      event: (copy) => {
        copy.setAttribute(node, "master-db", "10");
        copy.settle();
      },
    });
    const clone = cib.byId("k")!;
    clone.replaceWith(clone.first("primitive")!.clone());
    const copy = new ClusterCopy(cib, TIME);
    copy.settle();
    const demoted = copy.journal.outages().filter(({ part }) => part === "promoted");
    expect(demoted.map(({ from }) => from)).toEqual([node]);
  },
);
