/** What the gate refuses a person's daily command: only a harm that the command itself would do. */
import { expect, test } from "bun:test";
import { firstOf, objections, snapshotOf } from "../../../../internal/administration/work/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { clusterOf, withSurvey, withUnanswered } from "../../../../internal/reports/check/mod.ts";
import { ClusterCopy, forecastOf, suppose } from "../../../../internal/reports/forecast/mod.ts";
import { type Finding, finding } from "../../../../internal/reports/status/mod.ts";
import { TIME } from "../../../harness/paper-cluster.ts";
import { replicated } from "../../../harness/replicated.ts";

const ofCheck = (kind: string, more: Partial<Finding>): Finding => ({
  ...finding("offline"),
  id: `${kind}:fs`,
  kind: kind as never,
  subject: "fs",
  resources: ["fs"],
  ...more,
});
const DATA = ofCheck("data-stays-behind", {});
const unfit = (...nodes: string[]) => ofCheck("validation-fails", { trait: "cannot-run", nodes });

function againstStandby(cib: Element, node: string, ...checked: Finding[]): string | null {
  const copy = new ClusterCopy(cib, TIME);
  suppose(copy, { kind: "standby", node });
  const now = { ...snapshotOf(cib, TIME, "node1"), checked };
  return firstOf(objections(now, { kind: "order", forecast: forecastOf(copy) }));
}

const stale = (...nodes: string[]) =>
  replicated(
    { event: (copy) => nodes.map((node) => copy.setAttribute(node, "readable", "0")) },
    "mysql",
  );

test("a stale replica counts only if it would be promoted", () => {
  expect(againstStandby(stale("node2", "node3"), "node1")).toContain("is not in sync");
  expect(againstStandby(stale("node2", "node3"), "node2")).toBeNull();
  expect(againstStandby(stale("node3"), "node1")).toBeNull();
});

test("data that stay behind count only if their service moves", () => {
  expect(againstStandby(replicated(), "node1", DATA)).toContain("data-stays-behind:fs");
  expect(againstStandby(replicated(), "node2", DATA)).toBeNull();
});

test("a node that cannot run a service counts only if it would get it", () => {
  expect(againstStandby(replicated(), "node1", unfit("node2"))).toContain("validation-fails:fs");
  expect(againstStandby(replicated(), "node1", unfit("node3"))).toBeNull();
});

test("a node that does not answer the check keeps its last findings", () => {
  const kept = (silent: string, fresh: Finding[] = []) => {
    const cluster = withSurvey(clusterOf({ cib: replicated(), conf: null, options: TIME }), {
      reports: [],
      silent: [{ node: silent, cause: "unreachable", reason: "" }],
    });
    return withUnanswered(cluster, fresh, [DATA, unfit("node2", "node3")]).map(
      ({ kind, nodes }) => `${kind} ${nodes}`,
    );
  };
  expect(kept("node1")).toEqual(["data-stays-behind "]);
  expect(kept("node2")).toEqual(["validation-fails node2"]);
  expect(kept("node2", [unfit("node3")])).toEqual(["validation-fails node3,node2"]);
});
