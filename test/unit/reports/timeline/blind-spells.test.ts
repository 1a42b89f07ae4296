import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

const begun = [operation(1, "db_start_0", "b"), operation(2, "web_start_0", "a")];
const stopped = operation(10, "web_stop_0", "a");
const back: Said = [50, "Engine of node a (1) started"];
const moved = [operation(80, "web_stop_0", "b"), operation(82, "web_start_0", "a")];
const lost: Said[] = [[80, "Lost b: node is gone"], operation(82, "web_start_0", "a")];
const cut: Said[] = [[9, "Lost b: node is gone"], [9, "Quorum lost (1 members)"], stopped];
const healed: Said = [50, "Quorum acquired (3 members)"];

test.each<[string, Said[], string[]]>([
  ["what left the node is not still away", [stopped, back], []],
  ["what was taken over is away only for its move", [back, ...moved], ["web 80-82"]],
  ["a start after another node's loss ends no older outage", [stopped, back, ...lost], ["db 80-"]],
  [
    "what starts only now was away",
    [stopped, back, operation(55, "web_start_0", "b")],
    ["web 10-55"],
  ],
  [
    "a missed start hides no earlier outage",
    [stopped, operation(12, "web_start_0", "a"), back, ...moved],
    ["web 80-82", "web 10-12"],
  ],
  [
    "what began unseen is lost with its node",
    [back, [80, "Lost c: node is gone"], [80, "Only c ran: db, pg (promoted)"]],
    ["db 80-", "pg (promoted) 80-"],
  ],
  [
    "what moved unseen is not on its old node",
    [back, operation(80, "db_stop_0", "c"), operation(82, "db_start_0", "c")],
    ["db 80-82"],
  ],
  [
    "what was promoted unseen is away from its failure",
    [
      back,
      operation(55, "pg_start_0", "a"),
      operation(80, "pg_monitor_5000", "b", "failed: Not running"),
      operation(81, "pg_demote_0", "b"),
      operation(83, "pg_promote_0", "a"),
    ],
    ["pg (promoted) 80-83"],
  ],
  ["what the others ran during a cut is not still away", [...cut, healed], []],
  [
    "what starts after a cut was away",
    [...cut, healed, operation(55, "web_start_0", "a")],
    ["web 10-55"],
  ],
])("the files of one node that was out: %s", (_, said, expected) => {
  const withQuorum = said.flatMap((line) => (line === back ? [back, healed] : [line]));
  const told = timeline(records("a", [...begun, ...withQuorum]));
  expect(absences(told)).toEqual(expected);
  expect(told.remarks.join()).toContain("a was out of the cluster");
});

test("another node's log makes up for it", () => {
  const b = records("b", [...begun, stopped, operation(12, "web_start_0", "b")]);
  const told = timeline(records("a", [...begun, stopped, back]), b);
  expect([absences(told), told.remarks]).toEqual([["web 10-12"], []]);
});

test("a node without quorum says that others may run what it misses", () => {
  expect(timeline(records("a", [...begun, ...cut])).remarks.join()).toContain("a has no quorum");
});

test("a guessed cause comes with the way to the true one", () => {
  const failure = operation(5, "db_monitor_5000", "b", "failed: Not running");
  const { outages } = timeline(records("a", [...begun, failure, stopped]));
  const guessed = outages.find(({ cause }) => cause.startsWith("probably"));
  expect(guessed?.remedy.join()).toContain("muster incident save");
});

test("a node that is DC again does not blame what another DC has dealt with", () => {
  const cib = paperCluster({ resources: service("web") });
  const input = (s: number, quorum: string) => ({
    file: `pe-input-${s}.zst`,
    savedMs: BEGIN_MS + s * 1000,
    xml: printXml(cib.set("have-quorum", quorum)),
  });
  const said: Said[] = [
    operation(20, "web_monitor_10000", "node1", "failed: Not running"),
    operation(21, "web_start_0", "node1", "began"),
    operation(22, "web_start_0", "node1"),
    [200, "Designated Controller is node1"],
    [200, "Quorum lost (1 members)"],
    operation(202, "web_stop_0", "node1"),
  ];
  const told = timeline({ ...records("node1", said), inputs: [input(5, "1"), input(201, "0")] });
  expect(told.outages[0]?.cause).toStartWith("node1 lost quorum");
});
