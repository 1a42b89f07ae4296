import { expect, test } from "bun:test";
import { absences, operation, records, type Said, timeline } from "./records.ts";

const begun = [operation(1, "db_start_0", "b"), operation(2, "web_start_0", "a")];
const stopped = operation(10, "web_stop_0", "a");
const back: Said = [50, "Engine of node a (1) started"];
const moved = [operation(80, "web_stop_0", "b"), operation(82, "web_start_0", "a")];
const lost: Said[] = [[80, "Lost b: node is gone"], operation(82, "web_start_0", "a")];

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
])("the files of one node that was out: %s", (_, said, expected) => {
  const told = timeline(records("a", [...begun, ...said]));
  expect(absences(told)).toEqual(expected);
  expect(told.remarks.join()).toContain("a was out of the cluster");
});

test("another node's log makes up for it", () => {
  const b = records("b", [...begun, stopped, operation(12, "web_start_0", "b")]);
  const told = timeline(records("a", [...begun, stopped, back]), b);
  expect([absences(told), told.remarks]).toEqual([["web 10-12"], []]);
});
