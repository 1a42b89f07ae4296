/** A stop that fails need not end a service, and one that never came up is missed too. */
import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { outageLines } from "../../../../internal/reports/timeline/text.ts";
import { meta, paperCluster, service } from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, NOW_MS, operation, records, type Said, timeline } from "./records.ts";

const FAILED = "failed: Error occurred";
const cib = printXml(paperCluster({ resources: service("db") }));
const told = (...said: Said[]) => timeline({ ...records("node1", said), cib });
const text = (...said: Said[]): string => outageLines(told(...said), NOW_MS).join("\n");

const started = [operation(0, "db_start_0", "node1", "began"), operation(1, "db_start_0", "node1")];
const stopFails = [
  operation(10, "db_stop_0", "node1", "began"),
  operation(11, "db_stop_0", "node1", FAILED),
];

test("what is blocked after a failed stop may still run", () => {
  expect(text(...started, ...stopFails)).toContain("db MAY STILL RUN on node1");
  expect(text(...started, ...stopFails)).not.toContain("STILL DOWN");
});

test.each<[string, Said[]]>([
  ["it was dead before", [operation(9, "db_monitor_10000", "node1", "failed: Not running")]],
  ["its node is lost", [[20, "Lost node1: node is gone"]]],
  ["a later stop works", [operation(20, "db_stop_0", "node1")]],
])("it is away in spite of a failed stop if %s", (_, more) => {
  const said = [...started, ...stopFails, ...more].sort(([a], [b]) => a - b);
  expect(text(...said)).toContain("STILL DOWN");
});

test("what a probe finds running after a failed stop was not away", () => {
  const cleanedUp = [
    operation(50, "db_monitor_0", "node1"),
    operation(51, "db_stop_0", "node1", "began"),
    operation(52, "db_stop_0", "node1"),
    operation(53, "db_start_0", "node2"),
  ];
  expect(absences(told(...started, ...stopFails, ...cleanedUp))).toEqual(["db 51-53"]);
  const restarted = operation(50, "db_start_0", "node1");
  expect(absences(told(...started, ...stopFails, restarted))).toEqual(["db 10-50"]);
});

const startFails = (s: number, node: string): Said[] => [
  operation(s, "db_start_0", node, "began"),
  operation(s + 1, "db_start_0", node, FAILED),
  operation(s + 2, "db_stop_0", node),
];

test("what never ran is away from its first failed start", () => {
  const said = [...startFails(10, "node1"), ...startFails(20, "node2")];
  expect(absences(told(...said))).toEqual(["db 11-"]);
  expect(text(...said)).toContain("Cause: the start of db on node1 failed");
  expect(text(...said)).toContain("(failed to start on node1)");
  expect(absences(told(...said, operation(30, "db_start_0", "node3")))).toEqual(["db 11-30"]);
});

test("a clone is not missed for one instance, its promoted role is", () => {
  const clone = `<clone id="k">${meta("promotable=true")}${service("db")}</clone>`;
  const xml = printXml(paperCluster({ resources: clone }));
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS + 5_000, xml }];
  const part = (said: Said[]) => ({ ...records("node1", said), cib: xml });
  expect(absences(timeline(part(startFails(10, "node1"))))).toEqual([]);
  expect(absences(timeline({ ...part(startFails(10, "node1")), inputs }))).toEqual([]);
  const promotion = [operation(10, "db_promote_0", "node1", FAILED)];
  expect(absences(timeline({ ...part(promotion), inputs }))).toEqual(["db (promoted) 10-"]);
});

test("a deleted resource whose history was cleaned up is not known to be stopped", () => {
  const orphaned = paperCluster({ resources: service("db") });
  orphaned.byId("db", "primitive")!.remove();
  orphaned.descendants("lrm_resource")[0]!.remove();
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS + 49_900, xml: printXml(orphaned) }];
  const said = [
    ...started,
    ...stopFails,
    operation(50, "db_monitor_0", "node1"),
    operation(51, "db_stop_0", "node1"),
  ];
  expect(absences(timeline({ ...records("node1", said), inputs }))).toEqual(["db 51-"]);
});

const dies = operation(9, "db_monitor_10000", "node1", "failed: Not configured");
const leaves: Said = [20, "Node node1 asks to shut down"];

test.each<[string, Said[], string]>([
  ["stays", [], "'pcs resource cleanup db'"],
  ["is shut down", [leaves], "'pcs resource refresh db node=node1'"],
  ["is back", [leaves, [30, "Engine of node node1 (1) started"]], "'pcs resource cleanup db'"],
  ["is not missed", [operation(12, "db_start_0", "node2"), leaves], "'pcs resource cleanup db'"],
])("the advice for a failure on a node that %s", (_, later, command) => {
  expect(told(...started, dies, ...later).outages[0]?.remedy[0]).toContain(command);
});

test("a cleanup that was done is not advised, unless the failure came again", () => {
  const counted = paperCluster({
    resources: service("db"),
    event: (copy) => copy.setAttribute("node1", "fail-count-db#monitor_10000", "1"),
  });
  const inputs = [printXml(counted), cib].map((xml, i) => ({
    file: `pe-input-${i}.zst`,
    savedMs: BEGIN_MS + 9_100 + i * 10_000,
    xml,
  }));
  const remedy = (...later: Said[]): string | undefined =>
    timeline({ ...records("node1", [...started, dies, ...later]), cib, inputs }).outages[0]
      ?.remedy[0];
  expect(remedy()).toContain("no cleanup is needed");
  expect(remedy([30, dies[1]])).toContain("'pcs resource cleanup db'");
});
