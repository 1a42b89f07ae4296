import { expect, test } from "bun:test";
import { ClusterCopy, forecastOf } from "../../../../internal/reports/forecast/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { meta, paperCluster, runsTwice, service, TIME } from "../../../harness/paper-cluster.ts";

test("a new parameter clears a failure, and the cluster decides again before it starts anything", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${service("a")}</clone>`,
    defaults: "migration-threshold=1",
    event: (copy) => {
      copy.failResource(copy.settle().resourcesById.get("a:0")!);
      copy.settle();
    },
  });
  setPair(cib.descendants("primitive")[0]!, "instance_attributes", "word", "new");
  const copy = new ClusterCopy(cib, TIME);
  copy.settle();
  const starts = copy.journal.steps.filter(({ action }) => action === "start");
  expect(starts.map(({ transition }) => transition)).toEqual([2, 2, 2]);
});

test("a refreshed group is found member by member, and what is ordered after it restarts", () => {
  const cib = paperCluster({
    resources: `<group id="g">${service("ip")}${service("web")}</group>${service("app")}`,
    constraints: '<rsc_order id="o" first="g" then="app"/>',
    defaults: "resource-stickiness=1",
    // With the group where it would not be placed afresh.
    event: (copy) => {
      copy.stopNode("node1");
      copy.settle();
      copy.startNode("node1");
      copy.settle();
    },
  });
  const copy = new ClusterCopy(cib, TIME);
  for (const node of ["node1", "node2", "node3"])
    for (const id of ["ip", "web"]) copy.forgetHistory(node, id);
  copy.settle();
  const steps = copy.journal.steps.map(({ action, resource }) => `${action} ${resource}`);
  expect(steps).toEqual(["stop app", "start app"]);
});

test("who stops ping is told which services go by its attribute", () => {
  const cib = paperCluster({
    resources: `<clone id="k"><primitive id="gate" class="ocf" provider="pacemaker" type="ping"/></clone>${service("web")}`,
    constraints: `<rsc_location id="l" rsc="web"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="pingd" operation="not_defined"/></rule></rsc_location>`,
    event: (copy) => {
      copy.setAttribute("node1", "pingd", "1");
      copy.settle();
    },
  });
  const disabled = new ClusterCopy(cib, TIME);
  setPair(disabled.cib.descendants("clone")[0]!, "meta_attributes", "target-role", "Stopped");
  expect(forecastOf(disabled).unknowns).toEqual([expect.stringMatching(/web stops.*pingd.*gate/)]);
  const renamed = new ClusterCopy(cib, TIME);
  setPair(renamed.cib.descendants("primitive")[0]!, "instance_attributes", "name", "other");
  expect(forecastOf(renamed).unknowns).toEqual(forecastOf(disabled).unknowns);
  const leaving = new ClusterCopy(cib, TIME);
  leaving.stopNode("node3");
  expect(forecastOf(leaving).unknowns).toEqual([]);
});

test.each([
  [["node2", "node3"], ["node1"]],
  [["node1", "node2", "node3"], []],
])("no-quorum-policy=fence: when %j stop, %j is fenced", (stopped, fenced) => {
  const cib = paperCluster({
    resources: `<primitive id="f" class="stonith" type="fence_sim"/>${service("a")}`,
    properties: "no-quorum-policy=fence",
  });
  const copy = new ClusterCopy(cib, TIME);
  for (const node of stopped) copy.stopNode(node);
  copy.settle();
  const fencings = copy.journal.steps.filter(({ action }) => action === "fence");
  expect(fencings.map(({ node }) => node)).toEqual([...fenced]);
});

test.each(["block", "stop_start"])(
  "multiple-active=%s: a service that runs on has no outage when its twin dies",
  (policy) => {
    const resources = service("a", meta(`multiple-active=${policy}`));
    const copy = new ClusterCopy(paperCluster({ resources, event: runsTwice("a") }), TIME);
    copy.loseNode("node3");
    expect(forecastOf(copy).outages).toEqual([]);
  },
);

test("a service that runs twice is away once both are gone", () => {
  const resources = service("a", meta("multiple-active=block"));
  const copy = new ClusterCopy(paperCluster({ resources, event: runsTwice("a") }), TIME);
  copy.loseNode("node3");
  copy.loseNode("node1");
  expect(forecastOf(copy).outages).toMatchObject([{ from: "node1", to: null }]);
});

test("on-fail=demote: the instance is back without a start", () => {
  const inner = service("a", "", "demote").replace("on-fail", 'role="Promoted" on-fail');
  const cib = paperCluster({
    resources: `<clone id="k">${meta("promotable=true")}${inner}</clone>`,
    event: (copy) => {
      copy.setAttribute("node1", "master-a", "10");
      copy.settle();
    },
  });
  const copy = new ClusterCopy(cib, TIME);
  copy.failResource(copy.original.resourcesById.get("a:0")!);
  expect(forecastOf(copy).outages.map(({ to }) => to)).toEqual(["node1", "node1"]);
});
