/** Planned work and old failures are not critical. */
import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import {
  acknowledgedIn,
  factsOf,
  judge,
  judgePartialView,
  noFacts,
  setAcknowledgement,
  withDueStarts,
} from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts, resource } from "../../../harness/overview.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

/** web has failed on node1 so often, the last time so many seconds ago. */
function afterFailures(count: string, agoS: number, isBetweenNodes = false) {
  const cib = paperCluster({
    resources: service("web"),
    constraints: '<rsc_location id="l" rsc="web" node="node2" score="9"/>',
  });
  const values = { "fail-count": count, "last-failure": String(TIME.nowMs / 1000 - agoS) };
  const set = cib
    .descendants("node_state")[0]!
    .ensure("transient_attributes")
    .ensure("instance_attributes");
  for (const [name, value] of Object.entries(values))
    set.append(new Element("nvpair", { id: name, name: `${name}-web#monitor_10000`, value }));
  if (isBetweenNodes)
    for (const history of cib.descendants("lrm_resource"))
      if (history.id === "web") history.remove();
  const working = unpackStatus(cib, TIME);
  return withDueStarts(factsOf(working, "node1"), working);
}

const aboutWeb = ({ findings }: ReturnType<typeof judge>): string[] =>
  findings
    .filter(({ subject }) => subject === "web")
    .map(({ severity, kind }) => `${severity} ${kind}`);

test.each([
  ["1", 10, false, "warning failed-before"],
  ["1", 30, false, "notice failed-before"],
  ["5", 90, false, "warning failed-before"],
  ["INFINITY", 9_000, false, "warning failed-before"],
  ["INFINITY", 9_000, true, "warning under-way"],
  ["1", 10, true, "critical given-up"],
])("a fail count of %s, %d s old; between two nodes: %p", (count, agoS, isMoving, expected) => {
  expect(aboutWeb(judge(afterFailures(count, agoS, isMoving)))).toEqual([expected]);
});

test("a user who cannot see all constraints is promised no start", () => {
  const facts = {
    ...madeUpFacts(),
    resources: [resource({ serving: false, instances: [], dueOn: ["node1"] })],
  };
  expect([judge(facts), judgePartialView(facts)].flatMap(aboutWeb)).toEqual([
    "warning under-way",
    "critical not-running",
  ]);
});

test("a node is not critical during its own turn of a rolling restart", () => {
  const online = madeUpFacts();
  const joining = { ...online, quorate: false, nodes: [{ ...online.nodes[0]!, standby: true }] };
  for (const facts of [noFacts("stopped", "node1"), joining]) {
    const verdictWith = (node: string, stopped: boolean) =>
      judge({ ...facts, rolling: { node, stopped, reason: "" } }).assessment.overall;
    expect([
      verdictWith("node1", false),
      verdictWith("node2", false),
      verdictWith("node1", true),
    ]).toEqual(["warning", "critical", "critical"]);
  }
});

test("an acknowledged failure does not cover another way of failing", () => {
  const failing = (result: string, reason: string) => ({
    ...madeUpFacts(),
    resources: [resource({ serving: false, instances: [], failCounts: { node1: 1_000_000 } })],
    failures: [
      {
        resource: "web",
        node: "node1",
        action: "start",
        intervalMs: 0,
        at: 0,
        durationMs: 0,
        result,
        reason,
      },
    ],
  });
  const cib = new Element("cib");
  setAcknowledgement(
    cib,
    "given-up:web",
    "known",
    judge(failing("error", "process 71 ended")).findings,
  );
  const later = [failing("error", "process 93 ended"), failing("not installed", "")];
  expect(later.map((facts) => aboutWeb(judge({ ...facts, ...acknowledgedIn(cib) })))).toEqual([
    [],
    ["critical given-up"],
  ]);
});
