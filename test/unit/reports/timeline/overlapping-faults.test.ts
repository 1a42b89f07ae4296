/** Faults that come during other work, or during other faults. The simulator's yardstick has shown each of them. */
import { expect, test } from "bun:test";
import type {
  ClusterEvent,
  EventOf,
  StoredEvent,
} from "../../../../internal/foundations/events/mod.ts";
import {
  downtimeText,
  incidentsOf,
  timelineFactsOf,
} from "../../../../internal/reports/timeline/mod.ts";
import { BEGIN_MS, NOW_MS, records, type Story, stored, timeline } from "./records.ts";

function op(
  task: string,
  resource: string,
  node: string,
  phase: EventOf<"operation">["phase"] = "ended",
): ClusterEvent {
  const rc = { began: null, ended: 0, failed: 1 }[phase];
  const intervalMs = task === "monitor" ? 10_000 : 0;
  return {
    kind: "operation",
    resource,
    task,
    intervalMs,
    node,
    transition: "",
    phase,
    rc,
    result: "",
    reason: "",
  };
}

const lost = (node: string): ClusterEvent => ({ kind: "node-lost", node });

function fenced(s: number, node: string): Story {
  const request = { node, action: "reboot", client: "pacemaker-controld.1" };
  return [
    [s, { kind: "fencing-requested", ...request, coordinator: null }],
    [s + 1, lost(node)],
    [s + 1, { kind: "fencing-ended", ...request, delegate: "a", succeeded: true, reason: "" }],
  ];
}

/** Each incident that node a reports: its cause, and its outages in seconds. */
function told(story: Story): string[][] {
  const s = (ms: number | null): string => (ms === null ? "" : String((ms - BEGIN_MS) / 1000));
  return incidentsOf(timelineFactsOf([stored("a", story)], NOW_MS), BEGIN_MS).map(
    ({ cause, absences }) => [
      cause,
      ...absences.map(({ service, fromMs, toMs }) => `${service} ${s(fromMs)}-${s(toMs)}`),
    ],
  );
}

const silent = (node: string): string => `${node} stopped answering (power, crash or network)`;

test("a move belongs to the incident if the node is lost during the stop or the start", () => {
  const move: Story = [
    [0, op("start", "web", "b")],
    [100, op("stop", "web", "b", "began")],
  ];
  const end: Story = [[130, op("start", "web", "a")]];
  expect(told([...move, [105, lost("b")], ...end])).toEqual([[silent("b"), "web 100-130"]]);
  move.push([101, op("stop", "web", "b")], [102, op("start", "web", "c", "began")]);
  expect(told([...move, [105, lost("c")], ...end])).toEqual([[silent("c"), "web 100-130"]]);
  expect(told([...move, [105, lost("b")], ...end])).toEqual([[silent("b")]]);
});

test("a stop that fails on one node after the other is one incident for each node", () => {
  const failure = (s: number, node: string, next: string): Story => [
    [s - 1, { kind: "snapshot", members: ["a", "b", "c"], oldestMs: 900_000, instances: [] }],
    [s, op("stop", "web", node, "began")],
    [s + 1, op("stop", "web", node, "failed")],
    ...fenced(s + 2, node),
    [s + 4, op("start", "web", next)],
  ];
  const story: Story = [
    [0, op("start", "web", "b")],
    [0, op("start", "db", "c")],
    ...failure(100, "b", "c"),
    ...failure(106, "c", "b"),
    [110, op("start", "db", "a")],
    ...failure(120, "b", "a"),
  ];
  expect(told(story)).toEqual([
    ["the stop of web on b failed", "web 100-104", "web 120-124"],
    ["the stop of web on c failed", "web 106-110", "db 109-110"],
  ]);
});

test("a fencing is told in each incident that has asked for it", () => {
  const failures = ["web", "db"].map((id): Story[number] => [100, op("stop", id, "b", "failed")]);
  const incidents = incidentsOf(
    timelineFactsOf([stored("a", [...failures, ...fenced(101, "b")])], NOW_MS),
    BEGIN_MS,
  );
  expect(incidents.map(({ events }) => events.at(-1))).toEqual(
    Array(2).fill("fencing (reboot) of b succeeded"),
  );
});

const quorum = (quorate: boolean): ClusterEvent => ({
  kind: "quorum",
  quorate,
  members: quorate ? 3 : 1,
  hasDevice: false,
});

/** Node a is without quorum from second 110 to 200, and then finds web on these nodes. */
function away(...nodes: string[]): Story {
  const instances = nodes.map((node) => ({ resource: "web", node, promoted: false }));
  return [
    [110, quorum(false)],
    [200, quorum(true)],
    [200, { kind: "snapshot", members: ["a", "b", "c"], oldestMs: 900_000, instances }],
  ];
}

test("an outage that a node has seen begin is not forgotten when that node loses quorum", () => {
  const begun: Story = [
    [0, quorum(true)],
    [0, op("start", "web", "b")],
    [100, lost("b")],
  ];
  const later: Story = [
    [210, lost("d")],
    [220, op("start", "web", "a")],
  ];
  expect(told([...begun, ...away(), ...later])[0]).toEqual([silent("b"), "web 100-220"]);
  const stopping = begun.toSpliced(2, 0, [99, op("stop", "web", "b", "began")]);
  expect(told([...stopping, ...away(), ...later])[0]).toEqual([silent("b"), "web 99-220"]);
  expect(told([...begun, ...away("b")])[0]).toEqual([silent("b")]);
  const [taken] = incidentsOf(
    timelineFactsOf([stored("a", [...begun, ...away("c")])], NOW_MS),
    BEGIN_MS,
  );
  expect(taken?.absences.map(downtimeText)).toEqual([
    "web was down for at least 10.0 s (on b); this node did not see it come back",
  ]);
});

test("what a member tells of itself just after it has joined counts as found running", () => {
  const begun: Story = [
    [0, quorum(true)],
    [0, op("start", "web", "b")],
    [100, lost("b")],
  ];
  const [incident] = told([...begun, ...away(), away("c").at(-1)!]);
  expect(incident).toEqual([silent("b"), "web 100-110"]);
  const boot: Story[number] = [199, { kind: "engine-started", node: "a", id: 1 }];
  const young = (story: Story): Story =>
    story.map(([s, event]) => [s, event.kind === "snapshot" ? { ...event, oldestMs: 0 } : event]);
  const isCut = (story: Story): boolean =>
    told([begun[0]!, boot, ...young(story)])
      .join()
      .includes("power cut");
  expect([isCut(away().slice(1)), isCut([...away().slice(1), away("c").at(-1)!])]).toEqual([
    true,
    false,
  ]);
});

/** An event of this process at second `s`, by a clock that is `errorS` ahead. */
function at(s: number, errorS: number, pid: number): StoredEvent {
  return { atMs: BEGIN_MS + (s + errorS) * 1000, upMs: s * 1000, pid, event: lost(`n${s}`) };
}

function secondsOf(events: StoredEvent[]): number[] {
  return timeline({ ...records("a", []), events }).events.map(
    ({ atMs }) => (atMs - BEGIN_MS) / 1000,
  );
}

test("a clock that stays wrong over a restart is corrected on both sides of it", () => {
  const events = [at(0, 3600, 1), at(50, 3600, 2), at(60, 0, 2)];
  expect(secondsOf(events)).toEqual([0, 50, 60]);
});

test("a clock that was wrong for most of an engine's time, and was then put right, moves no other event", () => {
  const events = [at(0, 0, 1), at(10, -3600, 1), at(150, 0, 1), at(200, 0, 2)];
  expect(secondsOf(events)).toEqual([0, 10, 150, 200]);
});

test("the stop of one service is not listed under the failure of another just before it", () => {
  const story: Story = [
    [0, op("start", "db", "a")],
    [0, op("start", "web", "a")],
    [10, op("monitor", "db", "a", "failed")],
    [11, op("start", "db", "a")],
    [30, op("stop", "web", "a", "began")],
    [31, op("stop", "web", "a")],
    [35, op("start", "web", "b")],
  ];
  expect(told(story).map((incident) => incident.slice(1))).toEqual([["db 10-11"]]);
});
