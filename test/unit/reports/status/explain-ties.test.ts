import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

test.each(["minimal", "balanced"])("a tie is put down to placement-strategy=%s", (strategy) => {
  const cib = paperCluster({
    resources: service("a"),
    properties: `stonith-enabled=false placement-strategy=${strategy}`,
  });
  for (const history of cib.descendants("lrm")) history.remove();
  const [one] = explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", "node2");
  expect(one?.why).toEndWith(`placement-strategy=${strategy}`);
  expect(one?.nodes[0]?.why_not).toEndWith(`placement-strategy=${strategy}`);
});
