import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { historiesOf, statesOf } from "../../../../internal/foundations/cib/mod.ts";
import { type Explanation, explainResource } from "../../../../internal/reports/explain/mod.ts";
import { meta, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

/** `a` runs on node1, and its stop has begun. */
function whileStopping(role: string): Explanation {
  const cib = paperCluster({ resources: service("a", meta("target-role=Started")) });
  cib.descendants("primitive")[0]!.descendants("nvpair")[0]!.set("value", role);
  const history = historiesOf(statesOf(cib, "node1")[0]!, "a")[0]!;
  const stop = history.child("lrm_rsc_op", "a_last_0")!;
  stop.set("operation", "stop").set("operation_key", "a_stop_0");
  stop.set("op-status", "-1").set("rc-code", "193").set("call-id", "-1");
  return explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", null)[0]!;
}

test("a stop that is no longer wanted runs to its end, and a start follows", () => {
  expect(whileStopping("Started")).toMatchObject({
    summary: "a is being stopped on node1, for now: a stop that has begun cannot be cancelled.",
    remarks: ["The scheduler will run again after these actions, and a will then run on node1."],
    goes_to: null,
    to_change: [],
  });
});

test("a stop that is still wanted keeps its reason", () => {
  expect(whileStopping("Stopped").summary).toMatch(/^a is being stopped on node1: .*target-role/);
});
