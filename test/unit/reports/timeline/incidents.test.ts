import { expect, test } from "bun:test";
import {
  absencesSince,
  downtimeText,
  incidentsOf,
  timelineFactsOf,
} from "../../../../internal/reports/timeline/mod.ts";
import { BEGIN_MS, NOW_MS, operation, records, type Said } from "./records.ts";

const started = operation(0, "web_start_0", "node3");
const crash: Said[] = [
  [100, "Lost node3: node is gone"],
  [103, "reboot of node3 by node1 for pacemaker-controld.9 succeeded"],
];
const takeOver = operation(112, "web_start_0", "node2");
const facts = (...said: Said[]) => timelineFactsOf([records("node1", said)], NOW_MS);
const told = (said: Said[], sinceS = 0, untilS = Infinity) =>
  incidentsOf(facts(...said), BEGIN_MS + sinceS * 1000, BEGIN_MS + untilS * 1000).map(
    ({ cause, events, absences }) => [cause, ...events, ...absences.map(downtimeText)],
  );
const LOST = "node3 stopped answering (power, crash or network)";
const FENCED = "fencing (reboot) of node3 succeeded";

test("a crash, its fencing and its outage are one incident", () => {
  expect(told([started, ...crash, takeOver])).toEqual([
    [LOST, FENCED, "web was down for 12.0 s (node3 -> node2)"],
  ]);
  expect(told([started, ...crash])).toEqual([[LOST, FENCED, "web is still down"]]);
});

test("the crash of a node that ran nothing is an incident too", () => {
  expect(told(crash)).toEqual([[LOST, FENCED]]);
});

test("a later fault is another incident, and the period chooses", () => {
  const said = [
    started,
    ...crash,
    takeOver,
    operation(300, "web_monitor_10000", "node2", "failed: Not running"),
  ];
  expect(told(said).map(([cause]) => cause)).toEqual([
    LOST,
    "the monitor of web on node2 (every 10s) failed: Not running",
  ]);
  expect([told(said, 200), told(said, 0, 200)]).toEqual(
    told(said)
      .reverse()
      .map((each) => [each]),
  );
});

test("a move, and a probe without an agent, are no incidents", () => {
  const said = [
    started,
    operation(1, "app_monitor_0", "node2", "failed: Not installed"),
    operation(50, "web_stop_0", "node3", "began"),
    operation(51, "web_stop_0", "node3"),
    operation(53, "web_start_0", "node1"),
  ];
  expect(told(said)).toEqual([]);
  const since = (s: number) => absencesSince(facts(...said), BEGIN_MS + s * 1000).map(downtimeText);
  expect([since(40), since(60)]).toEqual([["web was down for 3.0 s (node3 -> node1)"], []]);
});

test("a start that fails in a move is an incident with the move's outage", () => {
  const said = [
    started,
    operation(50, "web_stop_0", "node3", "began"),
    operation(51, "web_stop_0", "node3"),
    operation(53, "web_start_0", "node1", "failed: Error occurred"),
    operation(54, "web_stop_0", "node1"),
    operation(56, "web_start_0", "node2"),
  ];
  expect(told(said)).toEqual([
    ["the start of web on node1 failed: Error occurred", "web was down for 6.0 s (node3 -> node2)"],
  ]);
});

test("a fencing by a drill needs no inquiry", () => {
  const said: Said[] = [started, [103, "reboot of node3 by node1 for muster-drill.9 succeeded"]];
  const [incident] = incidentsOf(facts(...said, takeOver), BEGIN_MS);
  expect(incident!.cause).toBe("node3 was fenced by a drill");
  expect(incident!.remedy.join()).not.toContain("journalctl");
});

test("a second node that crashes half a minute later is not hidden behind the first", () => {
  const said: Said[] = [started, ...crash, takeOver, [130, "Lost node2: node is gone"]];
  expect(told(said).map((texts) => [texts[0], texts.at(-1)])).toEqual([
    [LOST, "web was down for 12.0 s (node3 -> node2)"],
    [LOST.replace("node3", "node2"), "web is still down"],
  ]);
});

test("a fenced node's own log does not call its fencing a power cut", () => {
  const said: Said[] = [
    [0, "Engine of node node1 (1) started"],
    operation(1, "web_start_0", "node1"),
    [200, "Engine of node node1 (1) started"],
    operation(205, "web_start_0", "node1"),
  ];
  expect(told(said).map(([cause]) => cause)).toEqual([
    expect.stringMatching(/^node1 booted after a crash or a fencing;/),
  ]);
});

test("a crash soon after a repaired failure is not put down to that failure", () => {
  const failure = operation(50, "db_monitor_10000", "node2", "failed: Not running");
  const restart = operation(52, "db_start_0", "node2");
  expect(told([started, failure, restart, ...crash, takeOver])).toEqual([
    [
      "the monitor of db on node2 (every 10s) failed: Not running",
      "db was down for 2.0 s (on node2)",
    ],
    [LOST, FENCED, "web was down for 12.0 s (node3 -> node2)"],
  ]);
});

test("an outage soon after the end of an earlier one is listed with its own incident", () => {
  const failure = (s: number) => operation(s, "web_monitor_10000", "node3", "failed: Not running");
  const start = (s: number) => operation(s, "web_start_0", "node3");
  const outages = (...said: Said[]) => told([started, ...said]).map((texts) => texts.at(-1));
  const both = ["web was down for 1m10s (on node3)", "web was down for 5.0 s (on node3)"];
  expect(outages(failure(100), start(170), failure(200), start(205))).toEqual(both);
  const again = crash.map(([s, text]) => [s + 100, text] as Said);
  expect(outages(...crash, start(170), ...again, start(205))).toEqual(both);
});

test("a failure that repeats one which was told already has its own outage", () => {
  const failing = (s: number) => [
    operation(s, "web_monitor_10000", "node3", "failed: Not running"),
    operation(s + 1, "web_stop_0", "node3"),
    operation(s + 2, "web_start_0", "node3"),
  ];
  const said = [started, ...failing(100), ...failing(130)];
  expect(told(said)[0]!.at(-1)).toBe("web was down 2 times in 32.0 s (on node3)");
  expect(told(said, 120)).toEqual([[expect.any(String), "web was down for 2.0 s (on node3)"]]);
});
