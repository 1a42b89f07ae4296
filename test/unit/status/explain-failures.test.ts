import { expect, test } from "bun:test";
import { schedule } from "../../../internal/scheduler/mod.ts";
import { explainResource, explanationText } from "../../../internal/status/mod.ts";
import { paperCluster, service, TIME } from "../../harness/paper-cluster.ts";

test.each([
  ["6", "0", "node2", "its start failed (Not configured: no port), which counts for all nodes"],
  ["5", "0", "node1", "its start failed (Not installed: no port), which is final for the node"],
  ["5", "7", "node1", "its start failed (Not installed: no port), which is final for the node"],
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
