import { expect, test } from "bun:test";
import { isWatched } from "../../../../internal/engine/node/watched-services.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

test("no monitor runs early on a node in maintenance", () => {
  const copy = new ClusterCopy(paperCluster({ resources: service("a") }), TIME);
  copy.setAttribute("node2", "maintenance", "true");
  const watched = ["node1", "node2"].map((node) =>
    isWatched({ cib: copy.cib, ...TIME }, node, "a"),
  );
  expect(watched).toEqual([true, false]);
});
