/** What the status and `explain` say of Galera, whose instances serve only while they are promoted. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource, explanationsText } from "../../../../internal/reports/explain/mod.ts";
import { factsOf, judge } from "../../../../internal/reports/status/mod.ts";
import { pairs, TIME } from "../../../harness/paper-cluster.ts";
import { cibOf, history, nodeState, read } from "./fixture.ts";

const AGENT = "ocf:heartbeat:galera";
const galera = (parameters: string) =>
  `<clone id="db-clone">${pairs("meta_attributes", "promotable=true promoted-max=3")}
  <primitive id="db" class="ocf" provider="heartbeat" type="galera">${pairs("instance_attributes", parameters)}
  <operations><op id="db-promote" name="promote" interval="0" on-fail="block"/></operations></primitive></clone>`;

const STARTED = history("db", AGENT, [["start", 0]]);
const PROMOTED = history("db", AGENT, [["promote", 0]]);
const PROMOTING = PROMOTED.replace(
  'call-id="1" rc-code="0" op-status="0"',
  'call-id="-1" rc-code="193" op-status="-1"',
);

/** Each node is its history and attributes, or null if it is off. */
function cluster(
  nodes: ([history: string, attributes?: string] | null)[],
  parameters = "wsrep_cluster_address=gcomm://node1,node2,node3",
) {
  const states = nodes.map((node, at) => {
    const attributes = `<transient_attributes id="${at + 1}">${pairs("instance_attributes", node?.[1] ?? "")}</transient_attributes>`;
    return nodeState(at + 1, node?.[0] ?? "", node !== null, attributes);
  });
  return cibOf(galera(parameters), states.join(""));
}

const findingsOf = (cib: ReturnType<typeof cluster>) =>
  judge(factsOf(read(cib), "node1")).findings.filter(({ subject }) => subject === "db");

test.each([
  ["has no score yet", STARTED, ""],
  ["waits for its turn", STARTED, "master-db=100"],
  ["copies the database", PROMOTING, "master-db=100"],
])("an instance that %s is rejoining, and needs no repair", (_, third, score) => {
  const found = findingsOf(cluster([[PROMOTED], [PROMOTED], [third, score]]));
  expect(found.map(({ text }) => text)).toContain("db is rejoining on node3");
  expect(found.map(({ text, next }) => text + next).join()).not.toMatch(/repair|loses|fewer/);
});

test("while the first instance is promoted, the others need no repair", () => {
  const found = findingsOf(cluster([[STARTED], [STARTED], [PROMOTING, "master-db=100"]]));
  expect(found.map(({ text, next }) => text + next).join()).not.toMatch(/repair|in sync/);
});

const told = "db-last-committed=7";

test.each([
  "wsrep_cluster_address=gcomm://node1,node2,node3",
  "wsrep_cluster_address=gcomm://a,b,c cluster_host_map=node1:a;node2:b;node3:c",
])("after a power cut, the missing node and the way out are named: %s", (parameters) => {
  const found = findingsOf(
    cluster([[STARTED, told], [STARTED, "db-last-committed=12"], null], parameters),
  );
  expect(found.map(({ text }) => text)).toEqual([
    "db waits for node3, which may have the newest commits",
  ]);
  expect(found[0]!.next).toContain(
    "'pcs node standby node3 && crm_attribute -N node2 -l reboot -n db-bootstrap -v true && crm_attribute -N node2 -p db -v 100'",
  );
  expect(found[0]!.fix).toBe("");
});

test("a member that is no node of the cluster any more is not put in standby", () => {
  const all: [string, string] = [STARTED, told];
  const address = "wsrep_cluster_address=gcomm://node1,node2,node3,gone";
  const [found] = findingsOf(cluster([all, all, all], address));
  expect(found!.text).toContain("waits for gone");
  expect(found!.next).toContain("'crm_attribute -N node1 -l reboot");
});

test("no node is named if the last one to stop is there, or while one that is online has yet to report", () => {
  const stoppedLast = cluster([[STARTED, `${told} db-safe-to-bootstrap=1`], [STARTED, told], null]);
  const starting = cluster([[STARTED, told], [""], null]);
  for (const cib of [stoppedLast, starting])
    expect(findingsOf(cib).map(({ kind }) => kind)).toEqual(["not-promoted"]);
});

test("instances that are blocked for one cause get one explanation", () => {
  const failed = (reason: string): [string] => [
    history("db", AGENT, [["promote", 1, 0, 0]]).replace("/>", ` exit-reason="${reason}"/>`),
  ];
  const explained = (...reasons: string[]) => {
    const { working } = schedule(cluster(reasons.map(failed)), { ...TIME, explain: true });
    return explanationsText(explainResource(working, "db-clone", null));
  };
  const alike = explained("no log (pid=11)", "no log (pid=12)", "no log (pid=13)");
  expect(alike[0]).toBe(
    "db is blocked on node1, node2 and node3 until it is cleaned up, because its promote failed there in the same way (Error occurred: no log (pid=11)).",
  );
  expect(alike.slice(1).filter((line) => !line.includes("pcs resource cleanup"))).toEqual([]);
  const mixed = explained("no log", "disk full", "no log").filter((line) => /^\w/.test(line));
  expect(mixed).toEqual([
    expect.stringContaining("db is blocked on node1 and node3 "),
    expect.stringContaining("its promote failed on node2 (Error occurred: disk full)"),
  ]);
});
