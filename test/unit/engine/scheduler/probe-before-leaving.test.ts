import { expect, test } from "bun:test";
import { readGraph } from "../../../../internal/engine/controller/mod.ts";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import {
  meta,
  type Paper,
  paperCluster,
  service,
  TIME,
  withRemote,
} from "../../../harness/paper-cluster.ts";

/** What the action with that key waits for. */
function inputsOf(paper: Paper, key: string): string[] {
  const { synapses, actions } = readGraph(
    schedule(paperCluster(paper), { ...TIME, rules: "muster" }).graph,
  );
  const { inputs } = synapses.find((each) => each.actions[0]!.operationKey === key)!;
  return inputs.map((id) => `${actions.get(id)?.operationKey} ${actions.get(id)?.node}`);
}

test("a node shuts down only after its probes", () => {
  const event: Paper["event"] = (copy) => {
    copy.forgetHistory("node3", "a");
    copy.stopNode("node3");
  };
  const resources = service("a", meta("is-managed=false"));
  expect(inputsOf({ resources, event }, "do_shutdown-node3")).toEqual(["a_monitor_0 node3"]);
});

test("the connection to a remote node stops only after the probes there", () => {
  const event: Paper["event"] = (copy) => {
    copy.forgetHistory("far", "a");
    copy.cib
      .byId("far", "primitive")!
      .ensure("meta_attributes")
      .set("id", "m")
      .ensure("nvpair")
      .set("id", "n")
      .set("name", "target-role")
      .set("value", "Stopped");
  };
  expect(inputsOf({ ...withRemote(), event }, "far_stop_0")).toContain("a_monitor_0 far");
});
