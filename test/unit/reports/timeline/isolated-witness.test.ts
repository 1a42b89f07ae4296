/** A node that boots while it is cut off does not know since when the others are gone. */
import { expect, test } from "bun:test";
import { absences, operation, records, type Said, timeline } from "./records.ts";

const STARTED = operation(1, "db_start_0", "b");
const WORKED = operation(3, "db_monitor_10000", "b");
const ALONE: Said[] = [
  STARTED,
  [10, "Engine of node a (1) started"],
  [48, "reboot of b by a for pacemaker-controld.9 succeeded"],
  operation(50, "db_start_0", "a"),
];
const LAST: Said = [31, "Lost the connection to the ring: corosync closed the connection"];

test.each<[string, Said]>([
  ["b", WORKED],
  ["c", WORKED],
  ["b", [0, "Quorum acquired (2 members)"]],
])("the log of %s shows that b lived on, after %j", (writer, sign) => {
  const told = timeline(records("a", ALONE), records(writer, [sign, LAST]));
  expect(absences(told)).toEqual(["db 31-50"]);
  expect(told.outages[0]?.cause).toStartWith("b stopped answering while a was cut off");
});

test.each<[string, Said]>([
  ["c", [5, "Lost b: node is gone"]],
  ["b", [5, "Quorum lost (1 members)"]],
  ["b", [9, "Engine of node b (2) started"]],
])("the log of %s does not, after %j", (writer, turn) => {
  const told = timeline(records("a", ALONE), records(writer, [WORKED, turn, LAST]));
  expect(absences(told).join()).not.toContain("db 31-");
  expect(told.outages[0]?.cause).not.toContain("while a was cut off");
});

const BACK_AT_ONCE: Said[] = [operation(53, "db_stop_0", "a"), operation(55, "db_start_0", "b")];

test("what b does right after its fencing does not show that it was there before", () => {
  const own: Said[] = [WORKED, LAST, [51, "Engine of node b (2) started"], ...BACK_AT_ONCE];
  const told = timeline(records("a", [...ALONE, ...BACK_AT_ONCE]), records("b", own));
  expect(absences(told)).toContain("db 31-50");
  expect(told.outages.at(-1)?.cause).toStartWith("b stopped answering while a was cut off");
});

test("nor does it without the log of b", () => {
  const told = timeline(records("a", [...ALONE, ...BACK_AT_ONCE]));
  expect(told.outages.at(-1)?.cause).toStartWith("b was already down when a started");
});

test("what b did out of the sight of a does not make the fencing the cause", () => {
  const unseen = operation(20, "db_monitor_10000", "b");
  const told = timeline(records("a", ALONE), records("b", [WORKED, unseen, LAST]));
  expect(absences(told)).toEqual(["db 31-50"]);
  expect(told.outages[0]?.cause).toStartWith("b stopped answering while a was cut off");
});

test("a node that a saw at work is away from its fencing", () => {
  const seen = operation(20, "db_monitor_10000", "b");
  const told = timeline(records("a", ALONE.toSpliced(2, 0, seen)), records("b", [WORKED, seen]));
  expect(absences(told)).toEqual(["db 48-50"]);
  expect(told.outages[0]?.cause).toStartWith("b was fenced");
});

test("so is one that worked on when a had a quorum of its own", () => {
  const said = ALONE.toSpliced(2, 0, [11, "Quorum acquired (2 members)"]);
  const unseen = operation(20, "db_monitor_10000", "b");
  const told = timeline(records("a", said), records("b", [WORKED, unseen]));
  expect(absences(told)).toEqual(["db 48-50"]);
});

test("c is a witness though its line of the work is a copy of that of b", () => {
  const told = timeline(records("a", ALONE), records("b", [WORKED]), records("c", [WORKED, LAST]));
  expect(absences(told)).toEqual(["db 31-50"]);
});

test("a saw it at work though its line is a copy of that of b", () => {
  const seen = operation(20, "db_monitor_10000", "b");
  const told = timeline(records("b", [WORKED, seen]), records("a", ALONE.toSpliced(2, 0, seen)));
  expect(absences(told)).toEqual(["db 48-50"]);
});
