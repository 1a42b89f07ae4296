/** A primary on node1 runs all the time, and is down for its clients while its commits wait. */
import { expect, test } from "bun:test";
import {
  attributeEvents,
  checkEvents,
} from "../../../../internal/engine/node/group/condition-events.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { laneKey, observe } from "../../../../internal/reports/availability/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import {
  downtimesOf,
  downtimeText,
  incidentsOf,
  timelineFactsOf,
} from "../../../../internal/reports/timeline/mod.ts";
import { meta, paperCluster, promotableService, TIME } from "../../../harness/paper-cluster.ts";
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
  ["was alone already", [commits(5, "alone"), ...lost(138)], []],
  ["goes on alone when only the replication has failed", [commits(50, "alone")], ["43.5-50"]],
  [
    "goes on alone after its standby's stop",
    [ended(100, "stop", "node2"), commits(101, "alone")],
    [],
  ],
  ["waits for a standby's return", [commits(100, "waiting"), commits(200, "served")], ["100-200"]],
  [
    "waits from the stop of a second standby, and not from the loss of the first",
    [...lost(130), ended(131, "stop", "node3"), commits(133, "waiting"), commits(140, "served")],
    ["133-140"],
  ],
  ["has had no standby since its promotion", [commits(9, "waiting")], ["2-"]],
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

test("the engine records a full disk as a failing check, and no other share", () => {
  const copy = new ClusterCopy(paperCluster({ resources: "" }), TIME);
  const events = ["/db 93%", "/db 100%", "/wal 100%", "/db 99%", ""].map((share) => {
    const before = copy.cib.clone();
    copy.setAttribute("node1", "db-disk-fills", share);
    return checkEvents(before, copy.cib).map(({ resource, state, miss }) => [
      resource,
      state,
      miss,
    ]);
  });
  const miss = { code: "disk-full", detail: "/db" } as const;
  expect(events).toEqual([[], [["db", "failing", miss]], [], [["db", "passing", undefined]], []]);
});

test("the availability counts a wait once, wherever a node's record of it was saved", () => {
  const resources = `<clone id="db-clone">${meta("promotable=true")}${promotableService("db")}</clone>`;
  const story: Story = [
    [0, { kind: "engine-started", node: "node1", id: 1 }],
    [0, { kind: "quorum", quorate: true, members: 2, hasDevice: false }],
    [0, { kind: "snapshot", members: ["node1", "node2"], oldestMs: 0, instances: [] }],
    ...RUNNING,
    ...lost(138),
    commits(139, "alone"),
  ];
  const records = { ...stored("node1", story), cib: printXml(paperCluster({ resources })) };
  const witness = {
    records,
    facts: timelineFactsOf([records], NOW_MS),
    aliveMs: NOW_MS,
    present: null,
  };
  const downMs = [50, 120, 200].map((savedS) => {
    const first = observe(witness, null, BEGIN_MS + savedS * 1000);
    return [first, observe(witness, first.position, NOW_MS)]
      .flatMap(({ lanes }) => lanes.get(laneKey("service", "db")) ?? [])
      .filter(({ state, fromMs }) => state === "unplanned" && fromMs > BEGIN_MS + 10_000)
      .reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  });
  expect(downMs).toEqual([39_000, 39_000, 39_000]);
});
