/** The verdict, and which of its changes the alert reports. */
import { expect, test } from "bun:test";
import { headline } from "../../../../internal/frontends/web/summary.ts";
import { bodyOf, subjectOf } from "../../../../internal/reports/alert/message.ts";
import { alarmOf, bestAccount, reportOf } from "../../../../internal/reports/alert/mod.ts";
import { type Finding, finding, judge, noFacts } from "../../../../internal/reports/status/mod.ts";

const FACTS = {
  ...noFacts("running", "node1"),
  dc: "node1",
  quorate: true,
  fencing: {
    enabled: true,
    history: [],
    targets: [{ node: "node1", fenceable: "yes" as const, devices: [] }],
  },
};
const LINK = finding("link-down", "node2");
const DOWN = finding("not-running", "web");
const OFFLINE = finding("offline", "node2");
const UNCHECKED = finding("unchecked", "node1");
const DEVICE: Finding = {
  ...LINK,
  id: "fence-device-fails:ipmi",
  kind: "fence-device-fails",
  text: "ipmi fails",
};

test.each([
  [[], "ok ok ok ok"],
  [[DOWN], "critical critical ok ok"],
  [[LINK], "warning ok warning ok"],
  [[finding("alert-undelivered", "to")], "warning ok ok warning"],
  [[UNCHECKED], "unknown ok unknown unknown"],
  [[UNCHECKED, DOWN], "critical critical unknown unknown"],
])("the verdict and its three parts: case %#", (findings, parts) => {
  const overview = judge(FACTS, findings);
  expect(Object.values(overview.assessment).join(" ")).toBe(parts);
  expect([overview.verdict === "ok", headline(overview) === "All is well"]).toEqual(
    Array(2).fill(findings.length === 0),
  );
});

/** `see` looks every 15 s for so many seconds, and returns the messages. `first` holds for its first look. */
function watcher(cluster = {}) {
  let [memory, nowMs] = ["", 0];
  const see = (seconds: number, findings: Finding[], first = {}, busy = false): string[] =>
    Array.from({ length: seconds / 15 }).flatMap((_, i) => {
      nowMs += 15_000;
      const overview = { ...judge(FACTS, findings), ...cluster };
      const alarm = alarmOf(overview, {
        memory,
        nowMs,
        busy,
        ordered: false,
        ...(i === 0 && first),
      });
      memory = alarm.memory;
      return (
        [
          ...alarm.worse.map(({ kind }) => kind),
          ...alarm.over.map(({ returns }) => `over ${returns}`),
        ].join() || []
      );
    });
  see(15, []);
  return see;
}

test("a lasting loss of redundancy is told once, also just after an order, and so is its end", () => {
  const see = watcher();
  expect([see(15, [LINK]), see(60, []), see(900, [LINK], { ordered: true }), see(900, [])]).toEqual(
    [[], [], ["link-down"], ["over 0"]],
  );
});

test("a flapping link is summed up", () => {
  const see = watcher();
  const messages = Array.from({ length: 10 }, () => [...see(60, [LINK]), ...see(60, [])]).flat();
  expect([...messages, ...see(900, [])]).toEqual(["link-down", "over 0", "link-down", "over 9"]);
});

test("a node that stays away soon after an incident is not flapping, so its return is told at once", () => {
  const see = watcher();
  see(60, [OFFLINE], { incident: "node2 was lost" });
  expect([see(60, []), see(660, [OFFLINE]), see(60, [])]).toEqual([
    ["over 0"],
    ["offline"],
    ["over 0"],
  ]);
});

test("ordered work is silent, unless a service stays down", () => {
  const see = watcher();
  expect(see(300, [OFFLINE, DOWN, UNCHECKED], { ordered: true }, true)).toEqual([]);
  expect(see(240, [OFFLINE, DEVICE, finding("maintenance-mode")])).toEqual([]);
  expect(see(300, [])).toEqual([]);
  expect(see(60, [OFFLINE, DOWN], { ordered: true })).toEqual(["not-running"]);
});

test("after an incident, the return of the services and that of the node are told", () => {
  const see = watcher();
  see(60, [finding("unclean", "node2"), DOWN], { incident: "node2 was lost" });
  expect(
    [see(60, [OFFLINE, DOWN]), see(60, [OFFLINE]), see(60, [])].map(({ length }) => length),
  ).toEqual([0, 1, 1]);
});

test("a finding of the check is not over while the check is outdated", () => {
  const see = watcher();
  expect([see(60, [DEVICE]), see(300, [UNCHECKED]), see(60, [])]).toEqual([
    ["fence-device-fails"],
    [],
    ["over 0"],
  ]);
});

test("a recovery waits for a current check, but only for half a minute", () => {
  const [quick, slow] = [watcher(), watcher()];
  for (const see of [quick, slow]) see(60, [DOWN]);
  expect([quick(30, [UNCHECKED]), quick(15, [])]).toEqual([[], ["over 0"]]);
  expect([slow(45, [UNCHECKED]), slow(15, [UNCHECKED])]).toEqual([[], ["over 0"]]);
});

test("a message that lists findings of an outdated check says so", () => {
  const now = (findings: Finding[]): string[] =>
    reportOf("recovery", judge(FACTS, findings), { incidents: [], worse: [], over: [] }, 0)
      .findings;
  expect(now([DEVICE, UNCHECKED])).toEqual([DEVICE.text, UNCHECKED.text]);
  expect(now([LINK, UNCHECKED])).toEqual([LINK.text]);
});

test("a user with a partial view gets the verdict on that part", () => {
  expect(judge(FACTS, [finding("partial-view")]).assessment).toMatchObject({
    overall: "ok",
    redundancy: "unknown",
  });
});

const BEHIND = { ...finding("replica-behind", "db"), nodes: ["node2"] };

test.each([
  ["the last replica falls behind", BEHIND, "ocf:heartbeat:pgsqlms", 3, true],
  ["a DRBD pair on the other nodes disconnects", BEHIND, "ocf:linbit:drbd", 2, true],
  ["a failure is ignored", finding("failure-ignored", "db"), "ocf:heartbeat:mysql", 3, true],
  ["DRBD misses that node", BEHIND, "ocf:linbit:drbd", 3, false],
  ["its own replica is behind", { ...BEHIND, nodes: ["node3"] }, "ocf:heartbeat:pgsqlms", 3, false],
  ["a bundle lacks a replica", finding("idle-replica", "db"), "ocf:heartbeat:podman", 3, false],
])("while a node is out of service, %s", (_, found, agent, cloneMax, isTold) => {
  for (const out of ["standby", "offline"]) {
    const nodes = ["online", "online", out].map((state, i) => ({
      name: `node${i + 1}`,
      type: "member",
      state,
    }));
    const instances = [{ node: "node1" }, { node: "node2" }];
    const see = watcher({ nodes, resources: [{ id: "db", agent, cloneMax, instances }] });
    expect(see(60, [found])).toEqual(isTold ? [found.kind] : []);
  }
});

test("a replica may catch up for ten minutes after an order, but not without one", () => {
  const see = watcher();
  see(60, []);
  expect(see(540, [BEHIND], { ordered: true })).toEqual([]);
  expect(see(120, [BEHIND])).toEqual(["replica-behind"]);
  const unordered = watcher();
  unordered(60, []);
  expect(unordered(60, [BEHIND])).toEqual(["replica-behind"]);
});

test("a node that has left in order is reported after ten minutes, and so is its return", () => {
  const see = watcher();
  expect([see(585, [OFFLINE], { ordered: true }), see(60, [OFFLINE]), see(60, [])]).toEqual([
    [],
    ["offline"],
    ["over 0"],
  ]);
});

test("each problem is resolved while another lasts", () => {
  const see = watcher();
  see(60, [finding("failed-before", "web")], { incident: "web failed" });
  see(60, [finding("failed-before", "web"), OFFLINE], { incident: "node2 was lost" });
  expect(see(45, [finding("failed-before", "web")])).toEqual(["over 0"]);
});

test("an incident that leaves nothing behind is resolved, also when it comes again", () => {
  const see = watcher();
  for (const findings of [[], [], [OFFLINE], [OFFLINE]]) {
    see(15, findings, { incident: "node2 was lost" });
    expect(see(45, [])).toEqual(["over 0"]);
  }
});

const incident = (cause: string, code: string, ...spans: (number | null)[]) =>
  ({
    atMs: 0,
    cause,
    events: [],
    remedy: [],
    messages: { cause: { code, values: {} }, events: [], remedy: [] },
    absences: spans.map((toMs, i) => ({
      service: `s${i}`,
      fromMs: 0,
      toMs,
      before: "a",
      after: "a",
      times: 1,
    })),
  }) as never;

test("the subject names the gravest incident and its longest outage", () => {
  const subject = (...incidents: never[]): string =>
    subjectOf(reportOf("incident", judge(FACTS), { incidents, worse: [], over: [] }, 0));
  const [short, long] = [
    incident("short", "failure", 900),
    incident("long", "failure", 50, 40_000),
  ];
  expect(subject(short, long)).toStartWith("[] long; s1 was down for 40");
  expect(subject(long, incident("open", "failure", null))).toStartWith("[] s0 is still down; open");
  expect(subject(incident("open", "failure", null), incident("twice", "ran-twice"))).toStartWith(
    "[] twice;",
  );
});

test("a critical fault does not hide behind an incident that is over", () => {
  const grave = { ...finding("commits-wait", "db"), next: "start a standby" };
  const report = (worse: Finding[], ...incidents: never[]) =>
    reportOf("incident", judge(FACTS, worse), { incidents, worse, over: [] }, 0);
  const hidden = report([OFFLINE, grave], incident("short", "failure", 900));
  expect(subjectOf(hidden)).toStartWith(`[] ${grave.text}; short; s0 was down`);
  expect(bodyOf(hidden)).toContain(`New:    ${grave.text}\nTo do:  start a standby`);
  expect(bodyOf(hidden)).not.toContain(`New:    ${OFFLINE.text}`);
  const open = report([grave], incident("open", "failure", null));
  expect(subjectOf(open)).toBe("[] s0 is still down; open");
  expect(bodyOf(open)).toContain(`New:    ${grave.text}`);
});

test("of the accounts of a reset, the fullest is told once, and a silent node is asked again", () => {
  const unheard = { nodes: ["node1", "node2", "node3"], afterMs: 0, startedMs: 0 };
  const [part, whole] = [
    [incident("part", "all-reset", 9_000)],
    [incident("whole", "all-reset", 66_000)],
  ];
  expect(bestAccount(unheard, new Map([["node2", []]]), 1).unheard?.nodes).toEqual([
    "node1",
    "node3",
  ]);
  expect(
    bestAccount(
      unheard,
      new Map([
        ["node1", part],
        ["node3", whole],
      ]),
      1,
    ),
  ).toEqual({ incidents: whole, unheard: undefined });
});

test.each([DOWN, finding("commits-wait", "web")])(
  "$kind is not resolved while its service is down for another cause",
  (found) => {
    const cluster = { resources: [] as unknown[] };
    const see = watcher(cluster);
    see(60, [found]);
    cluster.resources = [{ id: "web", agent: "", serving: false }];
    expect(see(120, [finding("given-up", "disk")])).toEqual(["given-up"]);
    cluster.resources = [];
    expect(see(60, [])).toEqual(["over 0,over 0"]);
  },
);

test("an old failure elsewhere does not hold back the end of an incident", () => {
  const see = watcher({
    resources: [{ id: "db", agent: "", serving: true, oldFailures: "barring" }],
  });
  const old = [finding("failed-before", "db")];
  see(60, old);
  expect(see(60, old, { incident: "node2 was lost" })).toEqual(["over 0"]);
});

test("an incident about a problem that is already known is not resolved before that problem", () => {
  for (const found of [
    finding("failed-before", "web"),
    { ...finding("unmanaged", "web"), trait: "outage" as const },
  ]) {
    const see = watcher();
    const failed = { incident: "web failed" };
    see(60, [found], failed);
    expect([see(120, [found], failed), see(60, []).length]).toEqual([[], 1]);
  }
});

test.each([
  [[DOWN], `[] Acknowledged: web has failed`],
  [[], "[] All is well again"],
])("an acknowledgement is told apart from a repair: case %#", (all, subject) => {
  const overview = judge({ ...FACTS, acknowledged: [DOWN.id] }, all);
  const failed = judge(FACTS, [finding("failed", "web")]);
  let [memory, nowMs] = ["", 0];
  const look = (seen: typeof overview, more: object) => {
    nowMs += 15_000;
    const alarm = alarmOf(seen, {
      ordered: false,
      busy: false,
      memory,
      nowMs,
      ...more,
    });
    memory = alarm.memory;
    return { ...alarm, incidents: [] };
  };
  for (const incident of ["web failed", "web failed again"]) look(failed, { incident });
  look(overview, { all });
  expect(subjectOf(reportOf("recovery", overview, look(overview, { all }), 0))).toBe(subject);
});

test("a finding of the check is unknown, and not over, while a node does not answer it", () => {
  const see = watcher();
  const silent: Finding = {
    ...DEVICE,
    id: "node-silent:node2",
    kind: "node-silent",
    trait: "incomplete",
    nodes: ["node2"],
  };
  see(60, [DEVICE]);
  expect([see(300, [silent]), see(90, [DEVICE]), see(60, [])]).toEqual([
    ["node-silent"],
    ["over 0"],
    ["over 0"],
  ]);
});
