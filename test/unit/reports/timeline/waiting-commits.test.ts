/** A primary on node1 runs all the time, and is down for its clients while its commits wait. */
import { expect, test } from "bun:test";
import { attributeEvents } from "../../../../internal/engine/node/group/condition-events.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import {
  downtimesOf,
  downtimeText,
  incidentsOf,
  timelineFactsOf,
} from "../../../../internal/reports/timeline/mod.ts";
import { paperCluster, TIME } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, NOW_MS, type Story, stored } from "./records.ts";

const ended = (s: number, task: string, node: string): Story[number] => [
  s,
  {
    kind: "operation",
    resource: "db",
    task,
    intervalMs: 0,
    node,
    transition: `${s}`,
    phase: "ended",
    rc: 0,
    result: "OK",
    reason: "",
  },
];
const commits = (s: number, state: "served" | "waiting" | "alone"): Story[number] => [
  s,
  { kind: "commits-changed", resource: "db", node: "node1", state },
];
const RUNNING = [
  ended(0, "start", "node1"),
  ended(1, "start", "node2"),
  ended(2, "promote", "node1"),
];
const lost = (fencedS: number): Story => [
  [100, { kind: "node-lost", node: "node2" }],
  [
    fencedS,
    {
      kind: "fencing-ended",
      node: "node2",
      action: "reboot",
      client: "pacemaker-controld.9",
      delegate: "node1",
      succeeded: true,
      reason: "",
    },
  ],
];
const factsOf = (story: Story) =>
  timelineFactsOf(
    [
      stored(
        "node1",
        [...RUNNING, ...story].sort(([a], [b]) => a - b),
      ),
    ],
    NOW_MS,
  );

test.each<[string, Story, string[]]>([
  ["goes on alone after a fencing", [...lost(138), commits(139, "alone")], ["100-139"]],
  ["does so after a slow one", [...lost(400), commits(401, "alone")], ["100-401"]],
  [
    "has said before that they wait",
    [...lost(400), commits(160, "waiting"), commits(401, "alone")],
    ["100-401"],
  ],
  ["was alone already", [commits(50, "alone"), ...lost(138)], []],
  [
    "goes on alone after its standby's stop",
    [ended(100, "stop", "node2"), commits(101, "alone")],
    [],
  ],
  ["waits for a standby's return", [commits(100, "waiting"), commits(200, "served")], ["100-200"]],
  ["still waits", [commits(100, "waiting")], ["100-"]],
])("the primary %s", (_, story, expected) => {
  const s = (ms: number | null): string => (ms === null ? "" : `${(ms - BEGIN_MS) / 1000}`);
  const downtimes = downtimesOf(factsOf(story), 0);
  expect(downtimes.map(({ fromMs, toMs }) => `${s(fromMs)}-${s(toMs)}`)).toEqual(expected);
});

test("the incident of a standby's loss names the wait", () => {
  const incidents = incidentsOf(factsOf([...lost(138), commits(139, "alone")]), 0);
  expect(incidents.map(({ absences }) => absences.map(downtimeText))).toEqual([
    ["db (promoted) was down for 39.0 s (on node1)"],
  ]);
});

test("the engine records what the agent says of its commits, and no standby's lag", () => {
  const copy = new ClusterCopy(paperCluster({ resources: "" }), TIME);
  const states = [
    "in-sync 0",
    "primary",
    "commits-wait",
    "primary",
    "alone",
    "disconnected",
  ].flatMap((lag) => {
    const before = copy.cib.clone();
    copy.setAttribute("node1", "db-lag", lag);
    return [...attributeEvents(before, copy.cib)].map((event) => "state" in event && event.state);
  });
  expect(states).toEqual(["waiting", "served", "alone"]);
});
