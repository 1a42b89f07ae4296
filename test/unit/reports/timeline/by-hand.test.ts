import { expect, test } from "bun:test";
import { type EventOf, fencingMessage } from "../../../../internal/foundations/events/mod.ts";
import { english } from "../../../../internal/foundations/messages/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { eventOfLine } from "../../../../internal/reports/timeline/old-logs.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, operation, records, timeline } from "./records.ts";

test("a service that was moved by hand has outages afterwards too", () => {
  const said = [
    operation(1, "db_start_0", "node2"),
    operation(10, "db_monitor_0", "node1"),
    operation(30, "db_stop_0", "node1"),
    operation(35, "db_start_0", "node1"),
  ];
  const xml = printXml(paperCluster({ resources: service("db") }));
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS + 10_100, xml }];
  expect(absences(timeline({ ...records("node1", said), inputs }))).toEqual(["db 30-35"]);
});

test("after a restore, a version's number stands for two changes", () => {
  const saved = (s: number, epoch: number, id: string) => ({
    file: `cib-${s}.raw`,
    savedMs: BEGIN_MS + s * 1000,
    xml: `<cib epoch="${epoch}"><configuration><resources><primitive id="${id}"/></resources></configuration></cib>`,
  });
  const { events } = timeline({
    ...records("a", [
      [10, "Configuration 0.2.0 by ann on a"],
      [20, "Configuration 0.3.0 by ann on a"],
      [30, "Engine of node a (1) started"],
      [40, "Configuration 0.2.0 by bob on a"],
    ]),
    history: [
      saved(0, 1, "w"),
      saved(10, 2, "x"),
      saved(20, 3, "y"),
      saved(31, 1, "w"),
      saved(40, 2, "z"),
    ],
  });
  const told = events.filter(({ kind }) => kind === "change").map(({ text }) => text);
  expect(told.map((text) => text.replace(/ .*created resource (\w).*/, " $1"))).toEqual([
    "ann x",
    "ann y",
    "somebody w",
    "bob z",
  ]);
});

test("a confirmation by hand is told as the end of a fencing", () => {
  const event = eventOfLine("off of node2 by a human for stonith_admin.7 succeeded");
  expect(english(fencingMessage(event as EventOf<"fencing-ended">)!)).toBe(
    "somebody confirmed by hand that node2 is off",
  );
});

test("a service whose failure is ignored is away until somebody repairs it", () => {
  const said = [
    operation(1, "db_start_0", "node1"),
    operation(10, "db_monitor_10000", "node1", "failed: Not running"),
    operation(50, "db_monitor_10000", "node1"),
  ];
  const cib = paperCluster({ resources: service("db", "", "ignore") });
  cib.byId("db_monitor_10000")!.set("rc-code", "7");
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS + 20_000, xml: printXml(cib) }];
  expect(absences(timeline({ ...records("node1", said), inputs }))).toEqual(["db 10-50"]);
});
