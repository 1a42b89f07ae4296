/** Planned work and the status beside a remote node. */
import { expect, test } from "bun:test";
import { planOf } from "../../../../internal/administration/rolling/mod.ts";
import { objections, snapshotOf } from "../../../../internal/administration/work/mod.ts";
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
    value: { lines: expect.arrayContaining(["Remote nodes are left out: far."]) },
  });
});

test("a health check that a remote node does not make is a warning", () => {
  const paper = withRemote();
  const checked = service("a", meta("health-check=http://localhost/"));
  const { facts } = snapshot({
    ...paper,
    resources: paper.resources.replace(service("a"), checked),
  });
  expect(judge(facts).findings).toContainEqual(
    expect.objectContaining({ kind: "check-not-run-remote", severity: "warning", nodes: ["far"] }),
  );
});
