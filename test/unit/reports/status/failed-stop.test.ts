import { expect, test } from "bun:test";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { historyOf } from "../../../../internal/reports/status/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

const cib = paperCluster({ resources: service("a") });
const last = cib.descendants("lrm_rsc_op").find((op) => op.get("operation") === "start")!;
last
  .set("operation", "stop")
  .set("operation_key", "a_stop_0")
  .set("rc-code", "1")
  .set("call-id", "99");
last.parent!.append(last.clone().set("id", "a_last_failure_0"));

test("a cleanup after a failed stop says that it takes the resource to be running", () => {
  const copy = new ClusterCopy(cib, TIME);
  copy.forgetHistory("node1", "a");
  expect(forecastOf(copy).unknowns.join()).toContain("Whether a still runs on node1");
});

test("a failed stop stands once in the history", () => {
  expect(historyOf(cib).filter(({ action }) => action === "stop")).toHaveLength(1);
});
