import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import {
  meta,
  type Paper,
  paperCluster,
  runsTwice,
  service,
} from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

const inputsOf = (paper: Paper) => [
  { file: "pe-input-1.zst", savedMs: BEGIN_MS + 30_000, xml: printXml(paperCluster(paper)) },
];
const begun = operation(1, "db_start_0", "node1");

test("a split without fencing: the service ran twice, and did not end", () => {
  const merged: Said[] = [
    operation(31, "db_stop_0", "node1"),
    operation(31, "db_stop_0", "node3"),
    operation(32, "db_start_0", "node1"),
  ];
  const inputs = inputsOf({ resources: service("db"), event: runsTwice("db") });
  const told = timeline(
    { ...records("node1", [begun, [10, "Lost node3: node is gone"], ...merged]), inputs },
    records("node3", [
      begun,
      [10, "Lost node1: node is gone"],
      [10, "Quorum lost (1 members)"],
      operation(15, "db_start_0", "node3", "began"),
      operation(16, "db_start_0", "node3"),
      ...merged,
    ]),
  );
  expect(absences(told)).toEqual(["db 31-32"]);
  expect(told.outages[0]?.cause).toEndWith("db ran on node1 and node3 at once");
  expect(told.remarks.join()).toContain("db ran on node1 and node3 at once. Check its data");
});

test.each<[string, Paper, string[]]>([
  [
    "is blocked on two nodes",
    { resources: service("db", meta("multiple-active=block")), event: runsTwice("db") },
    ["db ran on node1 and node3 at once"],
  ],
  [
    "is promoted on two nodes",
    {
      resources: `<clone id="k">${meta("promotable=true")}${service("db")}</clone>`,
      event: (copy) => {
        copy.setAttribute("node1", "master-db", "10");
        copy.settle();
        runsTwice("db")(copy);
      },
    },
    ["db (promoted) ran on node1 and node3 at once"],
  ],
  ["is a clone", { resources: `<clone id="k">${service("db")}</clone>` }, []],
])("a service that %s", (_, paper, said) => {
  const { remarks } = timeline({ ...records("node1", [begun]), inputs: inputsOf(paper) });
  expect(remarks).toEqual(said.map((text) => expect.stringContaining(text)));
});

test.each<[string, Said[], number]>([
  ["a split", [], 1],
  ["a failed probe", [operation(30, "db_monitor_0", "node3", "failed: Timed out")], 0],
  ["half a migration", [operation(30, "db_migrate_to_0", "node1")], 0],
])("without the DC's inputs, two stops after %s", (_, before, times) => {
  const said = [
    operation(0, "db_start_0", "node1", "began"),
    operation(5, "db_start_0", "node1"),
    ...before,
    operation(31, "db_stop_0", "node1", "began"),
    operation(31, "db_stop_0", "node3", "began"),
    operation(32, "db_start_0", "node1"),
  ];
  const cib = printXml(paperCluster({ resources: service("db") }));
  const told = timeline({ ...records("node1", said), cib });
  expect(told.remarks.filter((text) => text.includes("at once"))).toHaveLength(times);
  expect(absences(told)).toEqual(["db 31-32"]);
});

test("what was a clone at the time was meant to run on several nodes", () => {
  const version = (epoch: string, resources: string): string =>
    printXml(paperCluster({ resources }).set("epoch", epoch));
  const xml = version("1", `<clone id="k">${service("db")}</clone>`);
  const stops = ["node1", "node3"].map((node) => operation(31, "db_stop_0", node, "began"));
  const { remarks } = timeline({
    ...records("node1", stops),
    history: [{ file: "cib-1.raw", savedMs: BEGIN_MS, xml }],
    cib: version("2", service("db")),
  });
  expect(remarks).toEqual([]);
});

test("a second promotion is the cause of the demotion that ends it", () => {
  const paper: Paper = {
    resources: `<clone id="k">${meta("promotable=true")}${service("db")}</clone>`,
    event: (copy) => {
      copy.setAttribute("node1", "master-db", "10");
      copy.settle();
      runsTwice("db")(copy);
      copy.setAttribute("node2", "master-db", "100");
    },
  };
  const demoted = ["node1", "node3"].map((node) => operation(31, "db_demote_0", node));
  const told = timeline({ ...records("node1", [begun, ...demoted]), inputs: inputsOf(paper) });
  expect(told.outages[0]?.cause).toEndWith("db (promoted) ran on node1 and node3 at once");
});

test.each<[string, Said[], number]>([
  ["one on the target", [operation(6, "db_stop_0", "node3", "began")], 0],
  ["a split", ["node3", "node1"].map((node) => operation(30, "db_stop_0", node, "began")), 1],
])("the stop that ends a migration, and then %s", (_, after, times) => {
  const said = [
    begun,
    operation(5, "db_migrate_to_0", "node1"),
    operation(5.1, "db_migrate_from_0", "node3"),
    operation(5.2, "db_stop_0", "node1", "began"),
    operation(5.3, "db_stop_0", "node1"),
    ...after,
  ];
  const cib = printXml(paperCluster({ resources: service("db") }));
  const { remarks } = timeline({ ...records("node1", said), cib });
  expect(remarks.filter((text) => text.includes("at once"))).toHaveLength(times);
});

const CLONE = /<clone .*<\/clone>/s;
const TWO_PROMOTED: Paper = {
  resources: `<clone id="k">${meta("promotable=true promoted-max=2")}${service("db")}</clone>`,
  event: (copy) => {
    for (const node of ["node1", "node3"]) copy.setAttribute(node, "master-db", "10");
    copy.settle();
  },
};

/** The remarks when the DC decides on `paper` at the 10th second, and after `edit` at the 30th. */
function afterEdit(paper: Paper, edit: (xml: string) => string, since: Said[] = []): string[] {
  const cib = paperCluster(paper);
  const texts = [printXml(cib.set("epoch", "1")), edit(printXml(cib.set("epoch", "2")))];
  const inputs = texts.map((xml, i) => ({
    file: `pe-input-${i}.zst`,
    savedMs: BEGIN_MS + 10_000 + i * 20_000,
    xml,
  }));
  const said: Said[] = [[20, "Configuration 0.2.0 by root on node1"], ...since];
  return timeline({ ...records("node1", said), inputs }).remarks;
}

test.each<[string, Paper, string | RegExp, string]>([
  ["uncloned", TWO_PROMOTED, CLONE, service("db")],
  ["deleted", TWO_PROMOTED, CLONE, ""],
  ["given fewer promotions", TWO_PROMOTED, '"promoted-max" value="2"', '"promoted-max" value="1"'],
])("a clone that is %s ran as it was meant to", (_, paper, from, to) => {
  expect(afterEdit(paper, (xml) => xml.replace(from, to))).toEqual([]);
});

test("what was started after it was uncloned did run twice", () => {
  const uncloned = (xml: string): string => xml.replace(CLONE, service("db"));
  const remarks = afterEdit(TWO_PROMOTED, uncloned, [operation(25, "db_start_0", "node1")]);
  expect(remarks.join()).toContain("db ran on node1 and node2 and node3 at once");
});
