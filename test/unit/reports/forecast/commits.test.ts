/** A database whose commits wait for a standby does not serve. It is promoted on node1, and has its only standby on node2. */
import { expect, test } from "bun:test";
import { objections, snapshotOf } from "../../../../internal/administration/work/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { english } from "../../../../internal/foundations/messages/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { singleFailures } from "../../../../internal/reports/check/failures.ts";
import { clusterOf } from "../../../../internal/reports/check/mod.ts";
import {
  ClusterCopy,
  forecastOf,
  setNodePair,
  setPair,
} from "../../../../internal/reports/forecast/mod.ts";
import { factsOf, judge } from "../../../../internal/reports/status/mod.ts";
import { commitsWaiting } from "../../../../internal/reports/status/replication.ts";
import {
  meta,
  pairs,
  paperCluster,
  promotableService,
  TIME,
} from "../../../harness/paper-cluster.ts";

function database(synchronous: string, lag = "primary"): ClusterCopy {
  const primitive = promotableService("db").replace(
    '"test" type="svc">',
    `"muster" type="postgresql">${pairs("instance_attributes", `synchronous=${synchronous}`)}`,
  );
  const cib = paperCluster({
    properties: "stonith-enabled=true",
    resources: `<clone id="db-clone">${meta("promotable=true notify=true clone-max=2")}${primitive}</clone>
      <primitive id="power" class="stonith" type="fence_sandbox">${pairs("instance_attributes", "pcmk_host_list=node1,node2,node3")}</primitive>`,
    constraints: '<rsc_location id="l" rsc="db-clone" node="node3" score="-INFINITY"/>',
    event(copy) {
      const isInSync = lag === "primary";
      copy.setAttribute("node1", "master-db", "1001");
      copy.setAttribute("node1", "db-lag", lag);
      copy.setAttribute("node2", "master-db", isInSync ? "1000" : "900");
      copy.setAttribute("node2", "db-lag", isInSync ? "in-sync 0" : "behind 0");
      copy.settle();
    },
  });
  return new ClusterCopy(cib, TIME);
}

const MAINTENANCES: [string, (cib: Element) => void][] = [
  [
    "the database",
    (cib) => setPair(cib.byId("db-clone")!, "meta_attributes", "maintenance", "true"),
  ],
  [
    "the primary's node",
    (cib) => setNodePair(cib, "node1", "instance_attributes", "maintenance", "true"),
  ],
  [
    "the cluster",
    (cib) =>
      setPair(
        cib.first("configuration")!.first("crm_config")!,
        "cluster_property_set",
        "maintenance-mode",
        "true",
      ),
  ],
];

function expectWait({ cib }: ClusterCopy, doWait: boolean): void {
  const { findings, services } = judge(factsOf(unpackStatus(cib, TIME), "node1"));
  const found = findings.filter(({ kind }) => kind === "commits-wait");
  expect(found.map(({ severity }) => severity)).toEqual(doWait ? ["critical"] : []);
  expect(services.map(({ state }) => state)).toEqual([doWait ? "down" : "running"]);
}

test("the agent's word counts although a standby runs", () => {
  expectWait(database("true", "commits-wait"), true);
});

test.each(MAINTENANCES)(
  "in a maintenance of %s, commits wait once the standby is gone",
  (_, begin) => {
    for (const [copy, doWait] of [
      [database("when-possible"), true],
      [database("true"), true],
      [database("when-possible", "alone"), false],
      [database("false"), false],
    ] as const) {
      begin(copy.cib);
      expectWait(copy, false);
      copy.confirmDown("node2");
      expectWait(copy, doWait);
    }
  },
);

test("otherwise they wait until the standby's node is fenced", () => {
  const copy = database("when-possible");
  copy.loseNode("node2");
  expectWait(copy, true);
  copy.settle();
  expectWait(copy, false);
});

test.each(MAINTENANCES)("the order for a maintenance of %s warns of that", (_, begin) => {
  const warnings = (copy: ClusterCopy): string[] => {
    const now = snapshotOf(copy.cib.clone(), TIME, "node1");
    begin(copy.cib);
    return [...objections(now, { kind: "order", forecast: forecastOf(copy) }, "warnings")].map(
      english,
    );
  };
  expect(warnings(database("when-possible"))).toEqual([
    expect.stringContaining("if the standby on node2 stops"),
  ]);
  expect(warnings(database("when-possible", "alone"))).toEqual([]);
  expect(warnings(database("false"))).toEqual([]);
});

/** What `muster check` predicts for the death of node1 and of node2. */
function predicted(copy: ClusterCopy): string[] {
  const cluster = clusterOf({ cib: copy.cib, conf: null, options: TIME });
  const deaths = [...singleFailures(cluster)]
    .map(({ failure }) => failure)
    .filter(({ kind }) => kind === "node");
  return deaths
    .slice(0, 2)
    .map(({ interrupted, lost }) =>
      lost.length > 0 ? "lost" : interrupted.length > 0 ? "interrupted" : "serves",
    );
}

test.each([
  ["when-possible", "primary", ["interrupted", "interrupted"]],
  ["when-possible", "alone", ["lost", "serves"]],
  ["true", "primary", ["lost", "lost"]],
  ["false", "primary", ["interrupted", "serves"]],
])("the check's prediction for synchronous=%s, and the lag %s", (synchronous, lag, expected) => {
  expect(predicted(database(synchronous, lag))).toEqual(expected);
});

test("the commits wait for as long as the fencing takes, and for good if it fails", () => {
  const copy = database("when-possible");
  const fencing = { expectedMs: 30_000, longestMs: 60_000 };
  copy.journal.fencingTime = () => fencing;
  copy.loseNode("node2");
  const waits = (each: ClusterCopy) =>
    forecastOf(each).outages.filter(({ commitsWait }) => commitsWait);
  expect(waits(copy)).toMatchObject([{ resource: "db", to: "node1", duration: fencing }]);
  const unfenced = new ClusterCopy(database("when-possible").cib, {
    ...TIME,
    canFence: () => false,
  });
  unfenced.loseNode("node2");
  expect(waits(unfenced)).toMatchObject([{ resource: "db", to: null }]);
});

test("a last node is told how its database can commit alone", () => {
  const facts = factsOf(unpackStatus(database("true", "commits-wait").cib, TIME), "node1");
  const fixOf = (isAlone: boolean) =>
    commitsWaiting({ ...facts, ring: { isAlone } as never }).map(({ fix }) => fix);
  expect([fixOf(true), fixOf(false)]).toEqual([
    ["pcs resource update db synchronous=when-possible"],
    [""],
  ]);
});
