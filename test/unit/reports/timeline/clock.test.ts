import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, logLine, operation, records, type Said, timeline } from "./records.ts";

const shared = operation(1, "db_start_0", "a");

test.each([
  [{}, []],
  [{ offset: 8 * 3600 }, []],
  [
    { offset: -5 * 3600, aheadS: -90 },
    ["The clock of b was 1m30s behind; its times are corrected."],
  ],
])("one order over the turn of a year, with a second node at %j", (clock, remarks) => {
  const a = records("a", [shared, [9.5, "Quorum 1"], [10.25, "Quorum 3"]]);
  const b = records("b", [shared, [9.75, "Quorum 2"], [11, "Quorum 4"]], clock);
  const told = timeline(a, b);
  expect(told.events.map(({ atMs }) => atMs - BEGIN_MS)).toEqual([
    1000, 9500, 9750, 10_250, 11_000,
  ]);
  expect(told.remarks).toEqual(remarks);
});

test("the hour that comes twice when summer time ends", () => {
  const changeMs = Date.UTC(2026, 9, 25, 1);
  const zone = [
    { sinceMs: changeMs, offset: 3600 },
    { sinceMs: 0, offset: 7200 },
  ];
  const log = [
    logLine(changeMs - 1000 + 7_200_000, "Quorum 1"),
    logLine(changeMs + 1000 + 3_600_000, "Quorum 2"),
  ];
  const { events } = timeline({ ...records("a", []), log, clock: { nowMs: BEGIN_MS, zone } });
  expect(events.map(({ atMs }) => atMs - changeMs)).toEqual([-1000, 1000]);
});

test("a clock that was set back keeps the order, and is named", () => {
  const { events, remarks } = timeline(
    records("a", [
      [300, "Quorum 1"],
      [5, "Quorum 2"],
    ]),
  );
  expect(events.map(({ text }) => text)).toEqual(["Quorum 1", "Quorum 2"]);
  expect(remarks.join()).toContain("set back by 4m55s");
});

test("an input from before the clock was set back ends no later outage", () => {
  const said: Said[] = [
    operation(290, "db_start_0", "node1"),
    [300, "Calculated transition 1, saving inputs in /pengine/pe-input-1.zst"],
    [5, "Quorum acquired (3 members)"],
    operation(20, "db_stop_0", "node1"),
  ];
  const xml = printXml(paperCluster({ resources: service("db") }));
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS + 300_000, xml }];
  expect(absences(timeline({ ...records("node1", said), inputs }))).toEqual(["db 20-"]);
});

test("a node is lost before it joins again, although the ring logs whole seconds", () => {
  const said: Said[] = [
    [3.2, "Lost b: node is gone"],
    [3.9, "[TOTEM ] A new membership (1.9) was formed. Members joined: 2"],
  ];
  expect(timeline(records("a", said)).events.map(({ text }) => text.slice(0, 5))).toEqual([
    "Lost ",
    "A new",
  ]);
});
