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
const LAST: Said = [31, "Lost the connection to the ring: the ring process closed the connection"];

test.each<[string, Said]>([
  ["b", WORKED],
  ["c", WORKED],
  ["b", [0, "Quorum acquired (2 members)"]],
])("the log of %s shows that b lived on, after %j", (writer, sign) => {
  const told = timeline(records("a", ALONE), records(writer, [sign, LAST]));
  expect(absences(told)).toEqual(["db 31-50"]);
  expect(told.outages[0]?.cause).toStartWith("b fell silent while a was cut off");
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
