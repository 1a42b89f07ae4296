import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import {
  type Explanation,
  explainResource,
  explanationText,
} from "../../../../internal/reports/explain/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

test.each([
  ["6", "0", "node2", "its start failed (Not configured: no port), which bans it from all nodes"],
  ["5", "0", "node1", "its start failed (Not installed: no port), which bans it from this node"],
  ["5", "7", "node1", "its start failed (Not installed: no port), which bans it from this node"],
])(
  "a start with code %s and status %s bans by its result, not by on-fail",
  (rc, status, node, why) => {
    const cib = paperCluster({ resources: service("a") });
    const history = cib.byId("a", "lrm_resource")!;
    for (const entry of history.elements()) if (entry.id !== "a_last_0") entry.remove();
    const start = history.byId("a_last_0")!;
    start.set("rc-code", rc).set("op-status", status).set("exit-reason", "no port");
    const { working } = schedule(cib, { ...TIME, explain: true });
    const text = explainResource(working, "a", node).flatMap(explanationText).join("\n");
    expect(text).toContain(`${node}: not allowed: ${why}`);
    expect(text).not.toContain("on-fail");
  },
);

test.each([
  ["alone", service("a", "", "stop"), "7", "(Not running: no port); on-fail is stop"],
  ["alone", service("a"), "6", "(Not configured: no port), which bans it from all nodes"],
  ["in a group", `<group id="g">${service("a")}${service("b")}</group>`, "6", "all nodes"],
  ["in a clone", `<clone id="k">${service("a")}</clone>`, "6", "all nodes"],
  ["in a clone", `<clone id="k">${service("a", "", "stop")}</clone>`, "7", "on-fail is stop"],
])("a failure on a node that is shut down is named and cleared: %s", (_, resources, rc, why) => {
  const cib = paperCluster({
    resources: `${resources}<primitive id="f" class="stonith" type="fence_test"/>`,
    constraints: '<rsc_location id="l" rsc="a" node="node3" score="100"/>',
    properties: "stonith-enabled=true",
    event: (copy) => {
      const history = copy.cib.byId("3", "node_state")!.byId("a", "lrm_resource")!;
      const failure = history.byId("a_monitor_10000")!.clone().set("id", "a_last_failure_0");
      history.append(failure.set("rc-code", rc).set("exit-reason", "no port"));
      copy.settle();
      copy.stopNode("node3");
      copy.settle();
    },
  });
  const { working } = schedule(cib, { ...TIME, explain: true });
  const [{ nodes, to_change }] = explainResource(working, "a", "node1") as [Explanation];
  expect(nodes[0]?.why_not).toContain(`${why} ('a' failed on node3, which is offline)`);
  expect(to_change).toEqual([expect.stringContaining("'pcs resource refresh a node=node3'")]);
});
