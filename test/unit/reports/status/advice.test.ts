import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource, explanationText } from "../../../../internal/reports/explain/mod.ts";
import type { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import {
  meta,
  type Paper,
  pairs,
  paperCluster,
  runsTwice,
  service,
  TIME,
  withRemote,
} from "../../../harness/paper-cluster.ts";

const a = service("a");
const group = (inner = "") => `<group id="g">${inner}${a}${service("b")}</group>`;
const fails = (id: string) => (copy: ClusterCopy) => {
  copy.failResource(copy.settle().resourcesById.get(id)!);
  copy.settle();
};
const ban = `<rsc_location id="cli-ban-g-on-node1" rsc="g"><rule id="r" score="-INFINITY">
  <expression id="e" attribute="#uname" operation="eq" value="node1"/>
  <date_expression id="d" operation="lt" end="2030-01-01"/></rule></rsc_location>`;
const withK =
  '<rsc_colocation id="c" rsc="a" with-rsc="k" score="INFINITY"/><rsc_location id="l" rsc="k" node="node1" score="-INFINITY"/>';

const lostWithDevice = (inner: string): Paper => ({
  resources: `${a}<primitive id="f" class="stonith" type="fence_test">${inner}</primitive>`,
  properties: "stonith-enabled=true",
  event: (copy) => copy.loseNode("node1"),
});

const locked = (resources: string): Paper => ({
  resources: `${resources}<primitive id="f" class="stonith" type="fence_test"/>`,
  constraints: '<rsc_location id="l" rsc="a" node="node1" score="1"/>',
  properties: "stonith-enabled=true shutdown-lock=true shutdown-lock-limit=45s",
  event: (copy) => {
    copy.stopNode("node1");
    copy.settle();
  },
});

/** A state, what is said of resource a or of node1 for it, and all commands that are advised. */
const STATES: [Paper, string, ...string[]][] = [
  [
    {
      resources: `${a}<clone id="k">${meta("target-role=Stopped")}
        <primitive id="gw" class="ocf" provider="pacemaker" type="ping"/></clone>`,
      constraints: `<rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="pingd" operation="not_defined"/></rule></rsc_location>`,
    },
    "pingd is not set: resource 'gw' sets this attribute only while it runs on that node",
  ],
  [
    { resources: group(meta("target-role=Stopped")) },
    "target-role is Stopped for 'g'",
    "pcs resource enable g",
  ],
  [
    {
      resources: group(meta("target-role=Stopped")),
      properties: "stonith-enabled=false symmetric-cluster=false",
    },
    "another obstacle remains",
    "pcs resource enable g",
  ],
  [
    { resources: a, defaults: "target-role=Stopped" },
    "in the resource defaults",
    "pcs resource meta a target-role=Started",
  ],
  [
    { resources: group(), constraints: ban },
    "which ends at 2030-01-01",
    "pcs resource clear g node1",
  ],
  [
    { resources: a, constraints: '<rsc_ticket id="t" rsc="a" ticket="T"/>' },
    "ticket 'T' is not granted",
    "crm_ticket --ticket T --grant --force",
  ],
  [
    { resources: service("a", meta("maintenance=true")) },
    "it is in maintenance",
    "pcs resource meta a maintenance=false",
  ],
  [
    { resources: a, properties: "" },
    "no fence device is defined",
    "pcs property set stonith-enabled=false",
  ],
  [
    { resources: a, properties: "stonith-enabled=false stop-all-resources=true" },
    "stop-all-resources is true",
    "pcs property set stop-all-resources=false",
  ],
  [
    { resources: service("a", "", "standby"), event: fails("a") },
    "on-fail=standby",
    "pcs resource cleanup a node=node1",
  ],
  [
    { resources: service("a", "", "stop"), event: fails("a") },
    "on-fail is stop",
    "pcs resource cleanup a node=node1",
  ],
  [
    { resources: service("a", "", "block"), event: fails("a") },
    "a has failed on node1",
    "pcs resource cleanup a node=node1",
  ],
  [
    { resources: group(), defaults: "migration-threshold=1", event: fails("b") },
    "'b' may not run here: it failed here once",
    "pcs resource cleanup b node=node1",
  ],
  [
    {
      resources: `<clone id="k">${a}</clone>`,
      defaults: "migration-threshold=1",
      event: fails("a:0"),
    },
    "no node is left for it (node1: it failed here once",
    "pcs resource cleanup a node=node1",
  ],
  [
    {
      resources: service("a", pairs("utilization", "cpu=5")),
      node: () => pairs("utilization", "cpu=4"),
      properties: "stonith-enabled=false placement-strategy=utilization",
    },
    "not large enough (4 in all), on every node",
  ],
  [
    {
      resources: a,
      node: () => pairs("instance_attributes", "#health-disk=red"),
      properties: "stonith-enabled=false node-health-strategy=migrate-on-red",
    },
    "#health-disk is red",
    "crm_attribute --node node1 --name=#health-disk --delete",
  ],
  [
    {
      resources: a + service("b", meta("target-role=Stopped")),
      constraints: '<rsc_order id="o" first="b" then="a"/>',
    },
    "target-role is Stopped; a waits for 'b' to start (constraint 'o')",
    "pcs resource enable b",
  ],
  [
    {
      resources: a + service("b", meta("target-role=Stopped")),
      constraints: '<rsc_order id="one-way" first="b" then="a" symmetrical="false"/>',
    },
    "target-role is Stopped; a waits for 'b' to start (constraint 'one-way')",
    "pcs resource enable b",
  ],
  [
    { resources: group(), constraints: '<rsc_order id="o" first="b" then="a"/>' },
    "will stay stopped: order constraints contradict each other",
  ],
  [
    { resources: a, event: (copy) => ["node2", "node3"].map((node) => copy.confirmDown(node)) },
    "will be stopped: this partition has no quorum",
    "pcs cluster start node2",
  ],
  [
    {
      resources: `${a}<primitive id="f" class="stonith" type="fence_test"/>`,
      properties: "stonith-enabled=true",
      event: (copy) => {
        for (const node of ["node2", "node3"]) copy.confirmDown(node);
        copy.settle();
      },
    },
    "will stay stopped: this partition has no quorum",
    "pcs cluster start node2",
  ],
  [
    { resources: `${a}<clone id="k">${service("b")}</clone>`, constraints: withK },
    "which will run on node2, node3",
  ],
  [
    {
      resources: a,
      defaults: "resource-stickiness=INFINITY",
      event: (copy) => {
        copy.stopNode("node1");
        copy.settle();
        copy.startNode("node1");
      },
    },
    "scores less than node2 (INFINITY)",
  ],
  [
    {
      resources: `<clone id="k">${meta("target-role=Started")}${service("a", meta("target-role=Stopped"))}</clone>`,
      defaults: "target-role=Stopped",
    },
    "target-role is Stopped",
    "pcs resource enable a",
    "pcs resource meta k target-role=Started",
  ],
  [
    {
      resources: `<group id="g">${meta("is-managed=true")}${service("a", meta("is-managed=false"))}</group>`,
      defaults: "is-managed=false",
    },
    "it is unmanaged",
    "pcs resource manage a",
    "pcs resource meta g is-managed=true",
  ],
  [
    {
      resources: `<clone id="k">${meta("target-role=Stopped")}${service("a", meta("target-role=Stopped"))}</clone>`,
    },
    "target-role is Stopped",
    "pcs resource enable a",
  ],
  [
    {
      ...withRemote(),
      properties: "stonith-enabled=true shutdown-lock=true",
      event: (copy) => {
        copy.stopNode("far");
        copy.settle();
      },
    },
    "locked to node 'far'",
  ],
  [
    locked(a),
    "Its shutdown lock to node1 ends in 46 s",
    "pcs resource refresh a node=node1",
    "pcs cluster start node1",
  ],
  [
    {
      ...locked(`${group()}<clone id="k">
        <primitive id="gw" class="ocf" provider="pacemaker" type="ping"/></clone>`),
      constraints: `<rsc_location id="p" rsc="g" node="node1" score="1"/>
        <rsc_location id="l" rsc="g"><rule id="r" score="-INFINITY">
        <expression id="e" attribute="pingd" operation="not_defined"/></rule></rsc_location>`,
      event: (copy) => {
        for (const n of [1, 2, 3]) copy.setAttribute(`node${n}`, "pingd", "1");
        copy.settle();
        copy.stopNode("node1");
        copy.settle();
      },
    },
    "to change that: if a need not wait for node1",
    "pcs resource refresh a node=node1",
  ],
  [
    { resources: a, defaults: "migration-threshold=1 failure-timeout=40s", event: fails("a") },
    "Its failures on node1 expire in 41 s",
    "pcs resource cleanup a node=node1",
  ],
  [
    { resources: service("a", meta("is-managed=false")).replace("<op ", '<op enabled="false" ') },
    "it is unmanaged",
    "pcs resource manage a --monitor",
  ],
  [{ resources: service("a", "", "ignore"), event: fails("a") }, "the cluster ignores that"],
  [
    { resources: a, event: runsTwice("a") },
    "will be restarted, and then run on node1 only: it is active on several nodes",
  ],
];

for (const [paper, said, ...commands] of STATES) {
  test(`${said}: ${commands.join(", ") || "no advice"}`, () => {
    const { working } = schedule(paperCluster(paper), { ...TIME, explain: true });
    const text = explainResource(working, "a", "node1").flatMap(explanationText).join("\n");
    expect(text).toContain(said);
    expect([...new Set(text.match(/(?<=')(pcs|crm_\w+) [^']*/g))]).toEqual(commands);
  });
}

test("what ran on a lost remote node is not said to run", () => {
  const cib = paperCluster({
    resources: `${a}<primitive id="f" class="stonith" type="fence_test"/>
      ${service("far").replace('"test" type="svc"', '"pacemaker" type="remote"')}`,
    constraints: '<rsc_location id="l" rsc="a" node="far" score="100"/>',
    properties: "stonith-enabled=true",
    event: (copy) => copy.loseNode("far"),
  });
  const [one] = explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", "far");
  expect(one?.summary).toStartWith("a was last seen on far and will ");
});

test("a lost remote node that is not fenced has the same way out as a member", () => {
  const cib = paperCluster({ ...withRemote(), event: (copy) => copy.loseNode("far") });
  const [one] = explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", "far");
  expect(one?.to_change).toEqual([expect.stringMatching(/powered off: 'pcs stonith confirm far'/)]);
});

test.each([
  [meta("target-role=Stopped"), "'pcs stonith enable f'"],
  [pairs("instance_attributes", "pcmk_host_list=node2"), "'pcs stonith confirm node1'"],
])("a lost node that no device can switch off: %s", (inner, command) => {
  const { working } = schedule(paperCluster(lostWithDevice(inner)), { ...TIME, explain: true });
  const [one] = explainResource(working, "a", "node2");
  expect(one?.remarks.join()).toContain("no enabled fence device can do that");
  expect(one?.to_change).toEqual([expect.stringContaining(command)]);
});

test("the threshold of a clone is one reason, however many instances it has", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${a}</clone>`,
    defaults: "migration-threshold=1",
    event: fails("a:0"),
  });
  const [one] = explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", "node1");
  expect(one?.nodes[0]?.reasons.filter(({ because }) => because.includes("failed"))).toHaveLength(
    1,
  );
});

test.each([
  [true, "", 1],
  [false, "", 0],
  [true, meta("target-role=Stopped"), 0],
])("unblock is named where the ring waits for all (%p) and it helps", (waits, inner, times) => {
  const cib = paperCluster({
    resources: `${service("a", inner)}<primitive id="f" class="stonith" type="fence_test"/>`,
    properties: "stonith-enabled=true",
  });
  cib.set("have-quorum", "0").descendants("node_state")[2]!.remove();
  for (const history of cib.descendants("lrm")) history.remove();
  const [one] = explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", null, {
    votes: { total: 2, needed: 2, expected: 3, members: [], waitsForAll: waits },
  });
  const danger = /node3 is powered off; otherwise services can run twice.*'pcs quorum unblock'/;
  expect(one?.remarks.filter((remark) => danger.test(remark))).toHaveLength(times);
});

test("a group that gives way names the resource that is kept apart from it", () => {
  const cib = paperCluster({
    resources: group() + service("shop"),
    constraints: `<rsc_location id="l" rsc="shop" node="node2" score="500"/>
      <rsc_colocation id="c" rsc="shop" with-rsc="g" score="-INFINITY"/>`,
  });
  const [one] = explainResource(schedule(cib, { ...TIME, explain: true }).working, "g", "node2");
  expect(explanationText(one!).join()).toContain("'shop' prefers this node");
});

test.each([
  ["", true],
  [meta("move-after-failures=3"), false],
])("a failed start is called final only if it is: %s", (inner, isFinal) => {
  const cib = paperCluster({
    resources: service("a", inner),
    event(copy) {
      for (const node of ["node1", "node2", "node3"]) {
        copy.setAttribute(node, "fail-count-a#start_0", "INFINITY");
        copy.setAttribute(node, "last-failure-a#start_0", String(TIME.nowMs / 1000));
      }
      copy.failResource(copy.settle().resourcesById.get("a")!);
    },
  });
  const [one] = explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", null);
  expect(explanationText(one!).join().includes("is not tried again")).toBe(isFinal);
});
