/** Planned work and the status beside a remote node. */
import { expect, test } from "bun:test";
import { unfenceableRemote } from "../../../../internal/administration/pcs/stonith/lost-fencing.ts";
import { planOf } from "../../../../internal/administration/rolling/mod.ts";
import { objections, snapshotOf } from "../../../../internal/administration/work/mod.ts";
import { changeSummary, undoableChanges } from "../../../../internal/foundations/changes/mod.ts";
import { WATCHDOG_PROMISE } from "../../../../internal/foundations/cib/mod.ts";
import { setNodePair, setPair } from "../../../../internal/reports/forecast/mod.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { meta, paperCluster, service, TIME, withRemote } from "../../../harness/paper-cluster.ts";
import { RUN } from "../../../harness/planned-jobs.ts";

const snapshot = (paper = withRemote()) => snapshotOf(paperCluster(paper), TIME, "node1");

test("a remote node can stop if its services can move: its connection is no service", () => {
  const codes = (bound: boolean) =>
    [...objections(snapshot(withRemote(bound)), { kind: "drain", node: "far" })].map(
      ({ code }) => code,
    );
  expect([codes(false), codes(true)]).toEqual([[], ["work.no-place"]]);
});

test("a rolling run says that it leaves the remote node out", () => {
  expect(planOf(snapshot(), [], RUN)).toMatchObject({
    value: {
      lines: expect.arrayContaining(["Remote nodes are left out unless you name them: far."]),
    },
  });
});

test("a remote node has its turn only if it is named", () => {
  const orders = [[], ["far"]].map((names) => planOf(snapshot(), names, RUN));
  expect(orders).toMatchObject([
    { value: { order: expect.not.arrayContaining(["far"]) } },
    { value: { order: ["far"] } },
  ]);
});

test("only a remote node that cannot make a health check gives a warning", () => {
  const paper = withRemote();
  const checked = service("a", meta("health-check=http://localhost/"));
  const cib = paperCluster({ ...paper, resources: paper.resources.replace(service("a"), checked) });
  const warnings = () =>
    judge(snapshotOf(cib, TIME, "node1").facts).findings.filter(
      ({ kind }) => kind === "check-not-run-remote",
    );
  expect(warnings()).toEqual([]);
  setNodePair(cib, "far", "instance_attributes", "#unchecked", "true");
  expect(warnings()).toMatchObject([{ severity: "warning", nodes: ["far"] }]);
});

test("no plan lists a connection as a service", () => {
  expect(JSON.stringify(planOf(snapshot(), [], RUN))).not.toContain("far moves");
});

test("a clone lacks no copy on the nodes that it is kept off", () => {
  const paper = withRemote();
  const { facts } = snapshot({
    ...paper,
    resources: paper.resources.replace(service("a"), `<clone id="c">${service("a")}</clone>`),
    constraints: `<rsc_location id="l" rsc="c" resource-discovery="never"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="#uname" operation="ne" value="far"/></rule></rsc_location>`,
  });
  expect(facts.services[0]!.copies).toEqual({ running: 1, configured: 1 });
  expect(judge(facts).findings.map(({ kind }) => kind)).not.toContain("instances-stopped");
});

test("the promise of a watchdog is no change that undo could take back", () => {
  const before = paperCluster(withRemote());
  const after = before.clone().set("epoch", String(Number(before.get("epoch")) + 1));
  setNodePair(after, "far", "instance_attributes", WATCHDOG_PROMISE, "20000");
  const versions = [before, after, before].map((cib) => ({ cib, atMs: 0 }));
  expect([undoableChanges(versions), changeSummary(before, after)]).toEqual([[], []]);
});

test("pcs warns of a new remote node that no device knows", () => {
  const cib = paperCluster(withRemote());
  expect(unfenceableRemote(cib, "far2", TIME)).toEqual([]);
  setPair(cib.byId("f", "primitive")!, "instance_attributes", "pcmk_host_list", "node1");
  expect(unfenceableRemote(cib, "far2", TIME)).toHaveLength(1);
});
