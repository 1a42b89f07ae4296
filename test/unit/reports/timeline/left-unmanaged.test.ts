/** A node shuts down or goes on standby while it runs a resource that is not managed. */

import { expect, test } from "bun:test";
import { schedule, unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { english } from "../../../../internal/foundations/messages/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { factsOf, judge } from "../../../../internal/reports/status/mod.ts";
import type { Line } from "../../../../internal/reports/timeline/line.ts";
import { lossesOf } from "../../../../internal/reports/timeline/losses.ts";
import { eventOfLine } from "../../../../internal/reports/timeline/old-logs.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

function withUnmanaged(unmanaged: string, fencing = true): Element {
  return paperCluster({
    resources: `<group id="g">${service("a")}${service("b")}</group>
      <primitive id="f" class="stonith" type="fence_test"/>`,
    properties: `stonith-enabled=${fencing}`,
    event: (copy) => {
      setPair(copy.cib.byId(unmanaged)!, "meta_attributes", "is-managed", "false");
    },
  });
}

function afterStop(unmanaged: string, fencing = true): Element {
  const copy = new ClusterCopy(withUnmanaged(unmanaged, fencing), TIME);
  copy.stopNode("node1");
  copy.settle();
  return copy.cib;
}

test.each([
  ["b", "leaving-unstopped", "node1"],
  ["g", "left-behind", "a"],
])("with %s unmanaged, the first screen says %s", (id, kind, subject) => {
  const { health, findings } = judge(factsOf(unpackStatus(afterStop(id), TIME), "node2"));
  expect(health).not.toBe("ok");
  expect(findings[0]).toMatchObject({ kind, subject });
});

test("an instance that was left behind is told although others serve", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${service("a")}</clone><primitive id="f" class="stonith" type="fence_test"/>`,
    properties: "stonith-enabled=true",
    event: (copy) => {
      setPair(copy.cib.byId("k")!, "meta_attributes", "is-managed", "false");
      copy.stopNode("node1");
      copy.settle();
    },
  });
  const { findings } = judge(factsOf(unpackStatus(cib, TIME), "node2"));
  expect(findings[0]).toMatchObject({ kind: "left-behind", subject: "a", detail: "node1" });
});

test.each([
  [true, "only if you accept that node1 would be fenced: 'pcs resource manage g'"],
  [false, "only once you are sure that node1 does not run a, b: 'pcs resource manage g'"],
])("advice names the fencing or the second start that it risks (fencing %p)", (fencing, advice) => {
  const { working } = schedule(afterStop("g", fencing), { ...TIME, explain: true });
  expect(explainResource(working, "a", null)[0]?.to_change).toEqual([advice]);
});

test("whether it still runs when the node comes back is not foretold", () => {
  const copy = new ClusterCopy(afterStop("g"), TIME);
  copy.startNode("node1");
  expect(forecastOf(copy).unknowns.join()).toContain("Whether node1 still runs a, b");
});

test("standby does not empty the node, and both the forecast and the first screen say so", () => {
  const copy = new ClusterCopy(withUnmanaged("b"), TIME);
  copy.setAttribute("node1", "standby", "on");
  expect(forecastOf(copy).warnings).toEqual(["On standby, node1 would still run a, b."]);
  const { findings } = judge(factsOf(unpackStatus(copy.cib, TIME), "node2"));
  expect(findings[0]).toMatchObject({ kind: "standby-unstopped", severity: "warning" });
});

test("a stop that was given up is the cause of the fencing after it, and of no later one", () => {
  const fenced = [
    "Cluster node node1 will be fenced: peer is no longer part of the cluster",
    "reboot of node1 by node2 for pacemaker-controld.7 succeeded",
  ];
  const texts = [
    "The orderly stop took too long (shutdown-escalation): exiting without waiting for the resources",
    ...fenced,
    "Engine of node node1 started",
    ...fenced,
  ];
  const lines = texts.map(
    (text, atMs) =>
      ({
        text,
        event: eventOfLine(text),
        atMs,
        node: fenced.includes(text) ? "node2" : "node1",
      }) as Line,
  );
  expect(lossesOf(lines).map(({ message }) => english(message))).toEqual([
    "node1 was fenced: its shutdown took longer than shutdown-escalation",
    "node1 was fenced: peer is no longer part of the cluster",
  ]);
});
