/** A node stops its cluster software while it runs a resource that is not managed. */
import { expect, test } from "bun:test";
import { factsOf, judge } from "../../internal/overview/mod.ts";
import { schedule, unpackStatus } from "../../internal/scheduler/mod.ts";
import { setPair } from "../../internal/status/forecast/pairs.ts";
import { ClusterCopy, explainResource, forecastOf } from "../../internal/status/mod.ts";
import type { Element } from "../../internal/xml/mod.ts";
import { paperCluster, service, TIME } from "../harness/paper-cluster.ts";

function afterStop(unmanaged: string, fencing = true): Element {
  return paperCluster({
    resources: `<group id="g">${service("a")}${service("b")}</group>
      <primitive id="f" class="stonith" type="fence_test"/>`,
    properties: `stonith-enabled=${fencing}`,
    event: (copy) => {
      setPair(copy.cib.byId(unmanaged)!, "meta_attributes", "is-managed", "false");
      copy.stopNode("node1");
      copy.settle();
    },
  });
}

test.each([
  ["b", "leaving-unstopped", "node1"],
  ["g", "left-behind", "a"],
])("with %s unmanaged, the first screen says %s", (id, kind, subject) => {
  const { health, findings } = judge(factsOf(unpackStatus(afterStop(id), TIME), "node2"));
  expect(health).not.toBe("ok");
  expect(findings[0]).toMatchObject({ kind, subject });
});

test.each([
  [true, "only if node1 may be fenced for it: 'pcs resource manage g'"],
  [false, "'pcs resource manage g'"],
])("advice names the fencing that it brings about (fencing %p)", (fencing, advice) => {
  const { working } = schedule(afterStop("g", fencing), { ...TIME, explain: true });
  expect(explainResource(working, "a", null)[0]?.to_change).toEqual([advice]);
});

test("whether it still runs when the node comes back is not foretold", () => {
  const copy = new ClusterCopy(afterStop("g"), TIME);
  copy.startNode("node1");
  expect(forecastOf(copy).unknowns.join()).toContain("Whether node1 still runs a, b");
});
