/** The outcome and outage of single failures, what a node is asked to look at, and what a change creates. */
import { expect, test } from "bun:test";
import { whatIf } from "../../../../internal/administration/pcs/mod.ts";
import {
  checkFailures,
  clusterOf,
  newFindings,
  planFor,
  startedCluster,
} from "../../../../internal/reports/check/mod.ts";
import { ClusterCopy, suppose, timersOf } from "../../../../internal/reports/forecast/mod.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { meta, promotableService, service, TIME } from "../../../harness/paper-cluster.ts";
import { ban, type Case, inputOf, inspected } from "./cases.ts";

const FIRST = '<rsc_location id="first" rsc="web" node="node1" score="1"/>';
const HOSTS = "pcmk_host_list=node1,node2,node3";
const DEVICE = "device {\nvotes: 1\nmodel: net\nnet {\nhost: a\nalgorithm: ffsplit\n}\n}";

function failure(given: Case, kind: string, subject: string) {
  return inspected({ constraints: FIRST, ...given }).failures.find(
    (each) => each.kind === kind && each.subject === subject,
  );
}

test.each<[string, Case, number]>([
  ["token and consensus", {}, 3650 + 4380],
  [
    "a longer token",
    { conf: (text) => text.replace("version: 2", "$&\ntoken: 10000") },
    10_650 + 12_780,
  ],
  ["a fencing delay", { fence: `${HOSTS} pcmk_delay_base=10s` }, 18_030],
  ["half of a random delay", { fence: `${HOSTS} pcmk_delay_max=10s` }, 13_030],
  [
    "the wait of a poison pill",
    { fenceAgent: "fence_sbd", reports: { sbd: { disks: ["/dev/a"], uuids: [], msgwait: 30 } } },
    38_030,
  ],
  ["the wait without fencing", { properties: "stonith-enabled=false" }, 13_030],
  [
    "the last start",
    {
      cib: (cib) =>
        void cib
          .descendants("lrm_rsc_op")
          .find((op) => op.id === "web_last_0" && op.get("operation") === "start")!
          .set("exec-time", "2000"),
    },
    10_030,
  ],
])("a lost node's outage includes %s", (_name, given, outageMs) => {
  expect(failure(given, "node", "node1")).toMatchObject({
    interrupted: ["web"],
    lost: [],
    outageMs,
  });
});

test.each<[string, Case, string, number]>([
  ["the lower id", {}, "node1", 26_600],
  ["the higher id", {}, "node2", 6_600],
  ["a node with a delay", { fence: `${HOSTS} pcmk_delay_base=node1:5s` }, "node1", 11_600],
  ["a third vote", { conf: (text) => text.replace("two_node: 1", DEVICE) }, "node1", 7_100],
])("a pair's wait for a node that hangs: %s", (_name, given, node, outageMs) => {
  const constraints = FIRST.replace('"node1" score="1"', `"${node}" score="1000"`);
  expect(failure({ ...given, nodes: 2, constraints }, "node", node)?.outageMs).toBe(outageMs);
});

test("a restart that is due does not hide the outage of a lost node", () => {
  const given: Case = {
    cib(cib) {
      for (const op of cib.descendants("lrm_rsc_op")) op.set("op-digest", "0".repeat(32));
    },
  };
  expect(failure(given, "node", "node1")).toMatchObject({ interrupted: ["web"], outageMs: 8_030 });
});

test("what-if gives the same figure", async () => {
  const given = { constraints: FIRST, fence: `${HOSTS} pcmk_delay_base=3s` };
  const { cib, conf } = inputOf(given);
  const forecast = await whatIf(
    cib,
    { kind: "node-dies", node: "node1" },
    TIME,
    "",
    timersOf(conf, 3),
  );
  const outage = forecast.ok
    ? forecast.value.outages.find(({ resource }) => resource === "web")
    : null;
  expect(outage?.duration?.expectedMs).toBe(11_030);
  expect(failure(given, "node", "node1")?.outageMs).toBe(11_030);
});

test("every node, link, fence device, arbitrator and SBD disk is tried", () => {
  const { failures } = inspected({
    nodes: 2,
    conf: (text) => text.replace("two_node: 1", DEVICE),
    reports: { sbd: { disks: ["/dev/a", "/dev/b"], uuids: [], msgwait: 10 } },
  });
  expect(failures.map(({ kind, subject }) => `${kind} ${subject}`.trim())).toEqual([
    "node node1",
    "node node2",
    "link 0",
    "link 1",
    "fence-device fence",
    "arbitrator",
    "sbd-disk /dev/a",
    "sbd-disk /dev/b",
  ]);
  expect(failures.flatMap(({ lost }) => lost)).toEqual([]);
  expect(failures.at(-1)?.remarks.join()).toContain("no node can be fenced");
});

test("a promoted role is lost if no other instance has a score", () => {
  const resources = `<clone id="c">${meta("promotable=true")}${promotableService("web")}</clone>`;
  const input = inputOf({ resources });
  input.cib.first("status")!.remove();
  const cib = startedCluster(input.cib, TIME);
  const promoted = clusterOf({ ...input, cib }).state.resources[0]!.instances.find(
    ({ state }) => state === "promoted",
  )!.node;
  const withStatus = (keepsScores: boolean): Case => ({
    resources,
    constraints: "",
    cib(own) {
      own.first("status")!.replaceWith(cib.first("status")!.clone());
      for (const state of own.descendants("node_state"))
        if (!keepsScores && state.get("uname") !== promoted)
          state.first("transient_attributes")?.remove();
    },
  });
  expect(failure(withStatus(true), "node", promoted)).toMatchObject({
    interrupted: ["web"],
    lost: [],
  });
  expect(failure(withStatus(false), "node", promoted)).toMatchObject({ lost: ["web"] });
  expect(inspected(withStatus(false)).findings[0]).toMatchObject({
    id: `no-failover:${promoted}`,
    detail: expect.stringContaining("promotion score"),
  });
});

test("a node validates what needs nothing that is elsewhere, and the active node does so for comparison", () => {
  const vip = service("vip").replace('type="svc"', 'type="IPaddr2"');
  const resources = `<group id="g">${vip}${service("app")}</group>${service("web")}`;
  const constraints = `${FIRST}${FIRST.replace('"first" rsc="web"', '"second" rsc="g"')}`;
  const { working } = clusterOf(inputOf({ resources, constraints }));
  const validated = (node: string) =>
    planFor(working, node).validations.map((each) => `${each.resources} ${each.inUse}`);
  expect(validated("node1")).toEqual(["vip true", "web true"]);
  expect(validated("node2")).toEqual(["vip false", "web false"]);
  expect(planFor(working, "node2").devices[0]?.targets).toEqual(["node1", "node3"]);
});

test("nothing unmanaged is validated, and pgsql not at the level at which it edits its files", () => {
  const validations = (given: Case) =>
    planFor(clusterOf(inputOf({ constraints: FIRST, ...given })).working, "node2").validations;
  const levelOf = (given: Case) => validations(given)[0]?.parameters["OCF_CHECK_LEVEL"];
  expect(levelOf({})).toBe("10");
  expect(levelOf({ resources: service("web").replace("svc", "pgsql") })).toBe("0");
  expect(validations({ properties: "maintenance-mode=true" })).toEqual([]);
});

test.each<[string, Case, Case, string[]]>([
  ["nothing", {}, {}, []],
  ["what was there", { defaults: "" }, { defaults: "" }, []],
  ["fencing that is turned off", {}, { properties: "stonith-enabled=false" }, ["fencing-off"]],
  ["a notice", {}, { cib: (cib) => void cib.descendants("alerts")[0]!.remove() }, ["no-alert"]],
  [
    "a ban too many",
    { constraints: ban("web", "node2") },
    { constraints: ban("web", "node2") + ban("web", "node3") },
    ["no-failover:node1", "probed-needlessly:node3"],
  ],
  [
    "an agent that a node lacks",
    {},
    { resources: service("web") + service("app").replace("svc", "app") },
    ["agent-missing:ocf:test:app"],
  ],
])("a dry run warns of %s", async (_name, before, after, ids) => {
  const { findings } = await newFindings({
    before: inputOf(before),
    after: inputOf(after),
    steps: [],
    askAgents: async (node, agents) =>
      Object.fromEntries(
        agents.map((name) => [
          name,
          { problem: node === "node3" ? "is not installed" : null, digest: "" },
        ]),
      ),
  });
  expect(findings.map(({ id }) => id)).toEqual(ids);
});

function pairWithoutNode2(kind: "node-stops" | "standby") {
  const input = inputOf({ nodes: 2, conf: (text) => text.replace("two_node: 1", DEVICE) });
  const copy = new ClusterCopy(input.cib, TIME);
  suppose(copy, { kind, node: "node2" });
  copy.settle();
  copy.cib.set("have-quorum", "1");
  const cluster = clusterOf({ ...input, cib: copy.cib });
  return { facts: cluster.state, checked: checkFailures(cluster).findings };
}

test("a pair whose other node is stopped needs its arbitrator, and that is not critical", () => {
  const { checked } = pairWithoutNode2("node-stops");
  expect(checked.map(({ severity, id, next }) => `${severity} ${id}: ${next}`)).toEqual([
    "warning no-failover:node1: Bring the missing nodes back.",
    "warning single-point-of-failure:arbitrator: Bring the missing nodes back.",
  ]);
});

test.each(["node-stops", "standby"] as const)(
  "no finding advises to bring back a node during its turn of a rolling restart: %s",
  (kind) => {
    const { facts, checked } = pairWithoutNode2(kind);
    const advice = (stopped: boolean) =>
      judge({ ...facts, rolling: { node: "node2", stopped, reason: "" } }, checked)
        .findings.filter(({ severity }) => severity !== "notice")
        .map(({ next, fix }) => `${next} ${fix}`);
    expect(new Set(advice(false))).toEqual(
      new Set(["Wait until the rolling restart has brought node2 back. muster rolling status"]),
    );
    expect(advice(true).join()).toMatch(/pcs (cluster start|node unstandby) node2/);
  },
);

test("the absence of another node does not hide that the remaining replicas are stale", () => {
  const resources = `<clone id="c">${meta("promotable=true")}${promotableService("web")}</clone>`;
  // With its votes, node2 keeps the quorum alone, as the rest of a larger cluster would.
  const conf = (text: string) => text.replace("nodeid: 2", "$&\nquorum_votes: 3");
  const input = inputOf({ resources, conf });
  input.cib.first("status")!.remove();
  const copy = new ClusterCopy(startedCluster(input.cib, TIME), TIME);
  suppose(copy, { kind: "node-stops", node: "node3" });
  copy.settle();
  for (const state of copy.cib.descendants("node_state"))
    if (state.get("uname") === "node2") state.first("transient_attributes")?.remove();
  const { findings } = checkFailures(clusterOf({ ...input, cib: copy.cib }));
  expect(findings.find(({ subject }) => subject === "node1")?.next).toStartWith(
    "Check the replication",
  );
});
