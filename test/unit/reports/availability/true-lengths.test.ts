/** Outages that were not counted or were miscounted, in the timeline and in the record, and their one length. */
import { describe, expect, test } from "bun:test";
import type { ClusterEvent } from "../../../../internal/foundations/events/mod.ts";
import {
  figuresOf,
  type Lanes,
  merge,
  observe,
  parseLanes,
  printLanes,
  RecordedOutages,
  settled,
} from "../../../../internal/reports/availability/mod.ts";
import {
  downtimeText,
  incidentsOf,
  type NodeRecords,
  timelineFactsOf,
} from "../../../../internal/reports/timeline/mod.ts";
import { absences, BEGIN_MS, NOW_MS, type Story, stored, timeline } from "../timeline/records.ts";

const ALL = ["a", "b", "c"];
const cibWith = (follows: boolean) =>
  `<cib epoch="1" validate-with="pacemaker-4.0"><configuration><crm_config/>
  <nodes>${ALL.map((node, at) => `<node id="${at + 1}" uname="${node}"/>`).join("")}</nodes>
  <resources><group id="shop-group"><primitive id="shop" class="systemd" type="shop"/>
  <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
  <instance_attributes id="i"><nvpair id="i-ip" name="ip" value="192.0.2.1"/></instance_attributes>
  <meta_attributes id="m"><nvpair id="m-f" name="follow-network" value="${follows}"/></meta_attributes>
  </primitive></group></resources><constraints/></configuration><status/></cib>`;

const part = (node: string, story: Story, follows = true): NodeRecords => ({
  ...stored(
    node,
    story.toSorted(([a], [b]) => a - b),
  ),
  cib: cibWith(follows),
});

const both = (s: number, task: string, node: string): Story =>
  ["shop", "ip"].map((resource) => {
    const [phase, rc] = task === "stop" ? (["began", null] as const) : (["ended", 0] as const);
    const rest = { intervalMs: 0, transition: `${s}`, result: "", reason: "" };
    return [s, { kind: "operation", resource, task, node, phase, rc, ...rest }];
  });
const quorum = (quorate: boolean, members: number): ClusterEvent => {
  return { kind: "quorum", quorate, members, hasDevice: false };
};
const snapshot = (members: string[], runsOn?: string): ClusterEvent => ({
  kind: "snapshot",
  members,
  oldestMs: 1_000,
  instances: runsOn
    ? ["shop", "ip"].map((resource) => ({ resource, node: runsOn, promoted: false }))
    : [],
});
const boot = (s: number, node: string, aliveS?: number): Story => [
  [s, { kind: "engine-started", node, id: 1, lastAliveMs: aliveS && BEGIN_MS + aliveS * 1000 }],
  [s + 1, quorum(true, 3)],
  [s + 1, snapshot(ALL)],
];
const begin = (node: string, runsOn = "b"): Story => [
  ...boot(1, node),
  ...both(2, "start", runsOn),
];
/** The ring falls silent seven seconds earlier. */
const lose = (s: number, ...nodes: string[]): Story => [
  [s - 2, { kind: "token-late", forMs: 5_000 }],
  ...nodes.map((node): Story[number] => [s, { kind: "node-lost", node }]),
];
const fenced = (s: number, node: string, delegate = "a"): Story[number] => {
  const client = delegate === "a" ? "pacemaker-controld.1" : "stonith_admin.1";
  const rest = { action: "reboot", succeeded: true, reason: "" };
  return [s, { kind: "fencing-ended", node, client, delegate, ...rest }];
};

/** As the nodes pass it on. */
function recordOf(...parts: NodeRecords[]): Lanes {
  const own = parts.map((records) => {
    const witness = { records, facts: timelineFactsOf([records], NOW_MS), present: null };
    const first = { atMs: BEGIN_MS + 1_000, isWatching: false, down: [], places: [], nodes: [] };
    return parseLanes(printLanes(observe({ ...witness, aliveMs: NOW_MS }, first, NOW_MS).lanes))!;
  });
  return settled(merge(own));
}

const downS = (...parts: NodeRecords[]): number =>
  figuresOf("shop", recordOf(...parts).get("service shop")!).unplannedMs / 1000;

describe("a power cut of all nodes", () => {
  const cut = (node: string, aliveS: number) =>
    part(node, [...begin(node), ...boot(200, node, aliveS), ...both(203, "start", "b")]);

  test("counts from the last sign of life of any node", () => {
    const parts = [cut("a", 97), cut("b", 100), cut("c", 20)];
    expect(absences(timeline(...parts))).toEqual(["shop-group 100-203"]);
    expect(downS(...parts)).toBe(103);
  });

  test("counts in a cluster that is too young to have stored its record", () => {
    const records = cut("a", 100);
    const facts = timelineFactsOf([records], NOW_MS);
    const { lanes } = observe({ records, facts, aliveMs: NOW_MS, present: null }, null, NOW_MS);
    expect(figuresOf("shop", settled(lanes).get("service shop")!).unplannedMs).toBe(103_000);
  });

  test("is not dated by one node, which may have died long before the others", () => {
    const [incident] = incidentsOf(timelineFactsOf([cut("c", 20)], NOW_MS), 0);
    expect(incident!.absences.map(downtimeText)).toEqual([
      "shop-group was down for at least 3.0 s (on b)",
    ]);
  });
});

describe("a node that loses both others", () => {
  const alone: Story = [...begin("a"), ...lose(107, "b", "c"), [107, quorum(false, 1)]];

  test("counts the outage when it has gone on alone", () => {
    const a = part("a", [
      ...alone,
      fenced(130, "b", "a human"),
      fenced(130, "c", "a human"),
      [131, quorum(true, 1)],
      [131, snapshot(["a"])],
      fenced(132, "b", "a human"),
      fenced(132, "c", "a human"),
      ...both(136, "start", "a"),
    ]);
    expect(absences(timeline(a))).toEqual(["shop-group 100-136"]);
    expect(downS(a)).toBe(36);
  });

  test("counts it also if the quorum returns without a new member, and so without a snapshot", () => {
    const a = part("a", [
      ...alone,
      [50, snapshot(ALL, "b")],
      [131, quorum(true, 1)],
      fenced(132, "b", "a human"),
      fenced(132, "c", "a human"),
      ...both(136, "start", "a"),
    ]);
    expect(downS(a)).toBe(36);
  });

  test("counts nothing when it finds that they have gone on", () => {
    const a = part("a", [...alone, [160, quorum(true, 3)], [160, snapshot(ALL, "c")]]);
    expect([absences(timeline(a)), downS(a)]).toEqual([[], 0]);
  });
});

test("a start after a later power cut does not prolong what the others had taken over", () => {
  const b = part("b", [
    ...begin("b"),
    ...lose(107, "a", "c"),
    [107, quorum(false, 1)],
    ...both(108, "stop", "b"),
    [160, quorum(true, 3)],
    [160, snapshot(ALL, "c")],
    ...boot(300, "b", 280),
    ...both(303, "start", "b"),
  ]);
  expect(absences(timeline(b))).toEqual(["shop-group 300-303"]);
});

describe("a node that the ring has lost, and that lives on", () => {
  const takeOver: Story = [...lose(107, "b"), fenced(130, "b"), ...both(131, "start", "a")];
  const survivor = (follows = true) => part("a", [...begin("a"), ...takeOver], follows);
  const cutOff = (further: Story = [], follows = true) =>
    part(
      "b",
      [
        ...begin("b"),
        ...lose(107, "a", "c"),
        [107, quorum(false, 1)],
        ...both(108, "stop", "b"),
        ...further,
        // The split heals before its own records are half a minute old.
        [128, { kind: "dc", node: "b" }],
      ],
      follows,
    );

  test("serves until it stops the service", () => {
    expect(absences(timeline(survivor(), cutOff()))).toEqual(["shop-group 108-131"]);
    expect(downS(survivor(), cutOff())).toBe(23);
  });

  test("does not if it has lost the clients too, or if nothing tells", () => {
    const check = { kind: "check-changed", check: "network", resource: "ip", node: "b" } as const;
    const unreachable = cutOff([[107, { ...check, state: "failing" }]]);
    for (const parts of [
      [survivor(), unreachable],
      [survivor(false), cutOff([], false)],
    ]) {
      expect(absences(timeline(...parts))).toEqual(["shop-group 100-131"]);
      expect(downS(...parts)).toBe(31);
    }
  });

  test("has its address for as long as it answers for it", () => {
    const wait = { kind: "address-awaited", resource: "ip", node: "a", outcome: "silent" } as const;
    const a = part("a", [
      ...begin("a"),
      ...lose(107, "b"),
      [111.6, { ...wait, obstacle: "answered", waitedMs: 4_000 }],
      ...both(112, "start", "a").slice(1),
    ]);
    // Without its group, the address is listed by itself.
    const cib = stored("a", both(0, "start", "a")).cib;
    expect(absences(timeline({ ...a, cib }))).toEqual(["shop 100-", "ip 111-112"]);
  });
});

describe("a remote node that is reached again unfenced", () => {
  const lost: Story = [
    ...begin("a", "far"),
    [110, { kind: "remote-lost", node: "far", reason: "", silentMs: 10_000 }],
    [165, { kind: "remote-connected", node: "far" }],
  ];

  test("has cost an outage if its service has to be started again", () => {
    const a = part("a", [...lost, ...both(168, "start", "far")]);
    expect([absences(timeline(a)), downS(a)]).toEqual([["shop-group 100-168"], 68]);
  });

  test("has cost none if it has kept running, and is moved afterwards", () => {
    const a = part("a", [...lost, ...both(170, "stop", "far"), ...both(171, "start", "a")]);
    expect(absences(timeline(a))).toEqual(["shop-group 170-171"]);
  });
});

describe("the status", () => {
  const told = (records: NodeRecords, lanes: Lanes) =>
    new RecordedOutages(lanes, records.cib)
      .complete(incidentsOf(timelineFactsOf([records], NOW_MS), 0), BEGIN_MS + 10_000)
      .flatMap(({ services }) => services!.map(downtimeText));
  const survivor = (node: string, lostS: number) =>
    part(node, [...begin(node), ...lose(lostS, "b"), fenced(130, "b"), ...both(131, "start", "a")]);
  const back = boot(200, "b", 99).slice(0, 2);
  const parts = [
    survivor("a", 107),
    part("b", [
      ...begin("b"),
      ...back,
      [201, { ...snapshot(ALL, "a"), oldestMs: 200_000 } as never],
    ]),
    survivor("c", 107.6),
  ];

  test("names the service and one length on every node, also on the one that was off", () => {
    const lanes = recordOf(...parts);
    for (const each of parts)
      expect(told(each, lanes)).toEqual(["shop was down for 31.0 s (b -> a)"]);
  });

  test("gives this node's own times where the record has none", () => {
    expect(told(parts[2]!, new Map())).toEqual(["shop was down for 30.4 s (b -> a)"]);
  });
});

describe("a monitor that fails", () => {
  const figuresAfter = (ranMs: number) => {
    const what = { resource: "shop", task: "monitor", node: "b", intervalMs: 10_000, ranMs };
    const how = { transition: "9", phase: "failed", rc: 1, result: "error", reason: "" } as const;
    const story: Story = [
      ...begin("a"),
      [100, { kind: "operation", ...what, ...how }],
      ...both(101, "stop", "b"),
      ...both(104, "start", "b"),
    ];
    const { unplannedMs, unknownMs } = figuresOf(
      "shop",
      recordOf(part("a", story)).get("service shop")!,
    );
    // The first second, before the quorum, is unknown too.
    return { unplannedMs, unknownMs: unknownMs - 1_000 };
  };

  test("makes the time unknown for which it has waited in vain", () => {
    expect(figuresAfter(18_000)).toEqual({ unplannedMs: 4_000, unknownMs: 18_000 });
  });

  test("adds nothing if it got its answer at once", () => {
    expect(figuresAfter(40)).toEqual({ unplannedMs: 4_000, unknownMs: 0 });
  });
});

test("a check that passed while the node was off does not make a later move an outage", () => {
  const check = { kind: "check-changed", check: "network", resource: "ip", node: "a" } as const;
  const c = part("c", [
    ...begin("c"),
    [50, { ...check, state: "failing" }],
    [100, { kind: "engine-started", node: "c", id: 1, lastAliveMs: BEGIN_MS + 60_000 }],
    [101, quorum(true, 3)],
    [101, snapshot(ALL, "b")],
    ...both(120, "stop", "b"),
    ...both(122, "start", "a"),
  ]);
  expect(absences(timeline(c))).toEqual(["shop-group 120-122"]);
});

describe("a health check of a clone whose primary is on b", () => {
  const ran = (s: number, task: string, node: string): Story[number] => {
    const rest = { phase: "ended", rc: 0, intervalMs: 0, result: "", reason: "" } as const;
    return [s, { kind: "operation", resource: "shop", task, node, transition: `${s}`, ...rest }];
  };
  const checked = (s: number, node: string, state: "failing" | "passing"): Story[number] => [
    s,
    { kind: "check-changed", check: "service", resource: "shop", node, state },
  ];
  const clone = `<resources><clone id="shop-clone"><primitive id="shop" class="ocf" provider="heartbeat" type="redis"/>
    <meta_attributes id="m"><nvpair id="m-p" name="promotable" value="true"/></meta_attributes></clone></resources>`;
  const recordsOf = (...story: Story): NodeRecords => {
    const started = [...ALL.map((node) => ran(2, "start", node)), ran(2, "promote", "b")];
    const records = part("a", [...boot(1, "a"), ...started, ...story]);
    return { ...records, cib: records.cib!.replace(/<resources>.*<\/resources>/s, clone) };
  };
  const downAfter = (...story: Story): number => downS(recordsOf(...story));

  test("ends with the check, also if the record was saved meanwhile", () => {
    const records = recordsOf(checked(100, "b", "failing"), checked(160, "b", "passing"));
    const facts = timelineFactsOf([records], NOW_MS);
    const witness = { records, facts, aliveMs: NOW_MS, present: null };
    const { position } = observe(witness, null, BEGIN_MS + 120_000);
    const { lanes } = observe(witness, position, NOW_MS);
    expect(figuresOf("shop", lanes.get("service shop")!).unplannedMs).toBe(40_000);
  });

  test("is forgotten if it has passed while the witness was off", () => {
    const instances = ["b", "c"].map((node) => ({
      resource: "shop",
      node,
      promoted: node === "b",
    }));
    const story: Story = [
      checked(100, "b", "failing"),
      ...boot(150, "a", 110).slice(0, 2),
      [151, { kind: "snapshot", members: ALL, oldestMs: 1_000, instances }],
      ran(200, "demote", "b"),
      ran(202, "promote", "c"),
      ran(300, "demote", "c"),
      ran(302, "promote", "b"),
    ];
    expect(absences(timeline(recordsOf(...story))).sort()).toEqual([
      "shop (promoted) 200-202",
      "shop (promoted) 300-302",
    ]);
  });

  test("counts while the primary fails it, although the replicas pass", () => {
    expect(downAfter(checked(100, "b", "failing"), checked(160, "b", "passing"))).toBe(60);
  });

  test("counts until a replica is promoted", () => {
    const moved = [ran(120, "demote", "b"), ran(125, "promote", "c")];
    expect(downAfter(checked(100, "b", "failing"), ...moved, checked(160, "b", "passing"))).toBe(
      25,
    );
  });

  test("does not date back the move of another service, which it has not caused", () => {
    const started = [ran(2, "start", "c"), ran(2, "start", "a"), ran(2, "promote", "a")];
    const web = (s: number, task: string, node: string): Story => both(s, task, node).slice(1);
    const story = [...started, ...web(2, "start", "c"), checked(100, "c", "failing")];
    const moved = [...web(110, "stop", "c"), ...web(112, "start", "a")];
    expect(absences(timeline(stored("a", [...story, ...moved])))).toContain("ip 110-112");
  });

  test("counts nothing for a replica, and does not take it for a primary afterwards", () => {
    const replica = [checked(50, "c", "failing"), checked(70, "c", "passing")];
    expect(downAfter(...replica)).toBe(0);
    expect(downAfter(...replica, checked(100, "b", "failing"), checked(110, "b", "passing"))).toBe(
      10,
    );
  });
});

test("after a split without fencing, the stop of one copy is no outage while the other runs", () => {
  const b = part("b", [
    ...begin("b"),
    ...lose(100, "a"),
    [130, snapshot(["a", "b"], "a")],
    ...both(131, "stop", "b"),
  ]);
  expect(absences(timeline(b))).toEqual([]);
});

describe("a node of a pair that has lost the other node and the clients' network", () => {
  const check = { kind: "check-changed", check: "network", resource: "ip", node: "b" } as const;
  const cutOff: Story = [
    ...begin("b"),
    ...lose(107, "a"),
    [107, { ...check, state: "failing" }],
    [400, snapshot(["a", "b"], "a")],
    [400, { ...check, state: "passing" }],
  ];
  const unfenced = (node: string, story: Story): NodeRecords => {
    const records = part(node, story);
    const off = `<crm_config><cluster_property_set id="p">
      <nvpair id="p-s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>`;
    return { ...records, cib: records.cib!.replace("<crm_config/>", off) };
  };

  test("does not overrule the other, which has taken over without fencing", () => {
    const survivor = unfenced("a", [...begin("a"), ...lose(107, "b"), ...both(108, "start", "a")]);
    expect(downS(survivor, unfenced("b", cutOff))).toBe(8);
  });

  test("does not do so either if the other has had the service all along", () => {
    const idle: Story = [
      ...begin("b", "a"),
      ...lose(107, "a"),
      [107, { ...check, state: "failing" }],
      ...both(108, "start", "b"),
    ];
    const holder = unfenced("a", [...begin("a", "a"), ...lose(107, "b")]);
    expect(downS(holder, unfenced("b", idle))).toBe(0);
    // That the other still has it afterwards does not show that clients reached it.
    const healed = unfenced("b", [...idle, [400, snapshot(["a", "b"], "a")]]);
    expect(figuresOf("shop", recordOf(healed).get("service shop")!).unknownMs).toBeGreaterThan(
      290_000,
    );
  });

  test("has an outage once its network is back, if no node has seen the service serve", () => {
    const alone: Story = [...begin("b"), ...lose(50, "a"), [200, { ...check, state: "failing" }]];
    expect(downS(unfenced("b", alone))).toBe(0);
    expect(downS(unfenced("b", [...alone, [400, { ...check, state: "passing" }]]))).toBe(200);
  });

  test("is no longer cut off after a boot, although no event says that the check passes", () => {
    const rebooted: Story = [
      ...begin("b", "a"),
      [50, { ...check, state: "failing" }],
      ...boot(100, "b", 60).slice(0, 2),
      [101, snapshot(ALL, "a")],
      ...lose(207, "a"),
      ...both(215, "start", "b"),
    ];
    expect(downS(unfenced("b", rebooted))).toBe(15);
  });

  test("knows that nothing serves if it has fenced the other", () => {
    expect(downS(part("b", [...cutOff, fenced(108, "a", "b")]))).toBeGreaterThan(290);
  });
});
