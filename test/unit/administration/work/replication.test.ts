/** Broken replication is a finding, and keeps a drill from starting or passing. */
import { expect, test } from "bun:test";
import {
  doubtsOf,
  firstOf,
  lostSince,
  objections,
  snapshotOf,
} from "../../../../internal/administration/work/mod.ts";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { type Element, parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { CHECKS, startedCluster } from "../../../../internal/reports/check/mod.ts";
import type { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import {
  type Facts,
  type Finding,
  factsOf,
  finding,
  judge,
} from "../../../../internal/reports/status/mod.ts";
import { pairs, TIME } from "../../../harness/paper-cluster.ts";
import { addConstraint, GUARD, guard, replicated } from "../../../harness/replicated.ts";

const facts = (cib: Element) => factsOf(unpackStatus(cib, TIME), "node1");
const HEALTHY = snapshotOf(replicated(), TIME, "node2");
const obstacleIn = (facts: Facts) =>
  firstOf(objections({ ...HEALTHY, facts }, { kind: "move", node: "node2" }));
const notRecovered = (before: Facts, facts: Facts, fenced?: string) =>
  firstOf(lostSince(before, { ...HEALTHY, facts }, fenced));

/** The attributes are those of node2. */
function showing(type: string, attributes = "", parameters = "", properties = "") {
  const cib = replicated(
    {
      properties: `stonith-enabled=true ${properties}`,
      event(copy) {
        for (const [, name, value] of attributes.matchAll(/(\S+)=(\S*)/g))
          copy.setAttribute("node2", name!, value || null);
      },
    },
    type,
  );
  const set = parseXml(pairs("instance_attributes", parameters).replaceAll(",", " "));
  if (set.ok) cib.byId("data")!.append(set.value);
  return facts(cib);
}

test.each([
  ["drbd", "master-data=10000", "in-sync", "", ""],
  ["drbd", "master-data=9999", "in-sync", "", ""],
  ["drbd", "master-data=1000", "behind", "", ""],
  ["drbd", "master-data=", "behind", "", ""],
  ["drbd", "master-data=1000", "in-sync", "adjust_master_score=0,5,100,1000", ""],
  ["drbd", "master-data=", "unknown", "adjust_master_score=0,0,0,0", ""],
  ["pgsql", "data-data-status=STREAMING|ASYNC", "connected", "", ""],
  ["pgsql", "data-data-status=DISCONNECT", "behind", "", ""],
  ["pgsqlms", "master-data=990", "connected", "", ""],
  ["pgsqlms", "master-data=-1000", "behind", "", ""],
  ["mysql", "readable=0", "behind", "", ""],
  ["mysql", "readable=1", "connected", "", ""],
  ["mysql", "readable=1 usable=0", "behind", "reader_attribute=usable", ""],
  ["mariadb", "readable=0", "unknown", "", ""],
  ["mariadb", `last-failure-data#monitor_5000=${TIME.nowMs / 1000 - 20}`, "behind", "", ""],
  ["mariadb", `last-failure-data#monitor_5000=${TIME.nowMs / 1000 - 900}`, "unknown", "", ""],
  ["galera", "master-data=", "behind", "", ""],
  ["redis", "master-data=1", "unknown", "", ""],
  ["SAPHana", "hana_p01_sync_state=SFAIL", "behind", "SID=P01", ""],
  [
    "SAPHana",
    "hana_p01_sync_state=SOK hana_p01_site=B",
    "behind",
    "SID=P01",
    "hana_p01_site_srHook_B=SFAIL",
  ],
  [
    "SAPHana",
    "hana_p01_sync_state=SOK hana_p01_site=B",
    "in-sync",
    "SID=P01",
    "hana_p01_site_srHook_B=SWAIT",
  ],
  ["other", "master-data=5", "unknown", "", ""],
])("%s with %s is %s %s %s", (type, attributes, state, parameters, properties) => {
  const now = showing(type, attributes, parameters, properties);
  expect(now.resources[0]!.replicas!.find(({ node }) => node === "node2")).toMatchObject({ state });
  expect(judge(now).findings.map(({ id }) => id)).toEqual(
    state === "behind" ? ["replica-behind:data"] : [],
  );
  expect(obstacleIn({ ...now, acknowledged: ["replica-behind"] }) !== null).toBe(
    state === "behind",
  );
});

test("DRBD's constraint counts before the scores have fallen", () => {
  expect(obstacleIn(facts(addConstraint(replicated(), guard("node2"))))).not.toContain("node2");
  expect(obstacleIn(facts(addConstraint(replicated(), guard("node1"))))).toContain(
    `node2: ${GUARD}`,
  );
});

test("a stored CIB without a status is not taken for broken replication", () => {
  const stored = replicated();
  stored.first("status")!.remove();
  expect(judge(facts(startedCluster(stored, TIME))).findings).toEqual([]);
});

test("a plan says that it cannot know an unknown agent's replication", () => {
  expect([...doubtsOf({ ...HEALTHY, facts: showing("other") }, ["data"])]).toEqual([
    expect.stringContaining("Whether clients can use data"),
    expect.stringContaining("cannot read that from the agent ocf:test:other"),
  ]);
});

test("a cluster has recovered only with its nodes, instances and replicas back", () => {
  const before = showing("drbd");
  const after = (constraints: string) => notRecovered(before, facts(replicated({ constraints })));
  expect(
    after('<rsc_location id="l" rsc="data-clone" role="Promoted" node="node2" score="INFINITY"/>'),
  ).toBeNull();
  expect(after('<rsc_location id="l" rsc="data-clone" node="node2" score="-INFINITY"/>')).toBe(
    "Some instances of data are stopped",
  );
  expect(notRecovered(before, showing("drbd", "master-data=10"))).toContain("not in sync");
  expect(
    notRecovered(
      before,
      facts(replicated({ event: (copy) => copy.confirmDown("node3") })),
      "node3",
    ),
  ).toBe("node3 is offline");
});

test.each([
  ["agent-missing", ["fs"], "node2", true, true],
  ["agent-missing", ["fs"], "node3", false, true],
  ["agent-missing", ["other"], "node2", false, false],
  ["no-failover", ["fs"], "node1", false, true],
  ["no-failover", ["fs"], "node2", false, false],
  ["fence-plug-off", ["power"], "node1", false, true],
])(
  "critical %s of %j on %s stops a move: %p, a fencing: %p",
  (kind, resources, node, move, fencing) => {
    const { trait } = Object.values(CHECKS)
      .flat()
      .find(({ id }) => id === kind)!;
    const checked = [
      {
        ...finding("unclean", node),
        kind: kind as Finding["kind"],
        trait,
        resources: [...resources],
      },
    ];
    const steps = [
      { kind: "move", node: "node2" },
      { kind: "fence", node: "node1" },
    ] as const;
    expect(
      steps.map(
        (step) =>
          firstOf(objections({ ...HEALTHY, checked }, { ...step, resources: ["fs"] })) !== null,
      ),
    ).toEqual([move, fencing]);
  },
);

/** ocf:muster:postgresql. node3 is in sync, and node2 has these attributes. */
function database(
  attributes: Record<string, string>,
  hasPrimary = true,
  change = (_copy: ClusterCopy) => {},
): Facts {
  const cib = replicated(
    {
      event(copy) {
        change(copy);
        copy.setAttribute("node3", "data-lag", "in-sync 0");
        for (const [name, value] of Object.entries(attributes))
          copy.setAttribute("node2", name, value);
        for (const node of hasPrimary ? [] : ["node1", "node2", "node3"])
          copy.setAttribute(node, "master-data", "-INFINITY");
        copy.settle();
      },
    },
    "postgresql",
  );
  for (const name of ["primitive", "lrm_resource"])
    for (const each of cib.descendants(name))
      if (each.get("type") === "postgresql") each.set("provider", "muster");
  return facts(cib);
}

test("a measured standby that keeps up is in sync, whatever its lag in bytes", () => {
  const now = database({ "data-lag": "in-sync 3145728" });
  expect(now.resources[0]!.replicas).toContainEqual(
    expect.objectContaining({ node: "node2", state: "in-sync", lagBytes: 3 * 2 ** 20 }),
  );
  expect(obstacleIn(now)).toBeNull();
});

test.each([
  [{ "data-lag": "behind 310378496" }, "node2: 296 MiB behind"],
  [{ "data-lag": "disconnected" }, "node2: it is not connected to the primary"],
  [{ "data-lag": "in-sync 0", "data-state": "copying 43" }, "43% done"],
  [{ "data-lag": "in-sync 0", "data-state": "stalled" }, "it does not advance"],
  [{ "data-state": "failing 5 copy 9 MiB are free" }, "(copy): 9 MiB are free"],
  [{ "data-lag": "in-sync 0", "data-slots-missing": "changes" }, "copy of the slot changes"],
])("a measured standby with %j holds planned work back", (attributes, told) => {
  expect(obstacleIn(database(attributes))).toContain(told);
});

test("a standby with commits of its own says how many, and how to let it rejoin", () => {
  expect(judge(database({ "data-state": "diverged 5 12" })).findings[0]).toMatchObject({
    text: "node2 has 12 commits of data that the primary lacks",
    fix: "pcs node attribute node2 data-rejoin=5",
  });
});

test("a standby that does not start is offered a new copy", () => {
  const [found] = judge(
    database({ "data-state": "failing 5 start PANIC: no checkpoint" }),
  ).findings;
  expect(found!.detail).toContain("PANIC: no checkpoint");
  expect(found!.next).toContain("pcs node attribute node2 data-rejoin=5");
});

test("what the agent has noticed about servers that work becomes findings with its details", () => {
  const { findings } = judge(
    database({
      "data-lag": "in-sync 0",
      "data-mistake": "/etc/site.conf:2 invalid value",
      "data-needs-restart": "shared_buffers",
      "data-slots-stay": "barman",
    }),
  );
  const remarks = findings.filter(({ kind }) => kind.startsWith("database-"));
  expect(remarks.map(({ kind, severity, detail }) => `${severity} ${kind} ${detail}`)).toEqual([
    "warning database-mistake node2: /etc/site.conf:2 invalid value",
    "warning database-slots-stay node2: barman",
    "notice database-needs-restart node2: shared_buffers",
  ]);
});

test.each([
  ["node1", "down", "critical database-disk-full", "pcs resource move data-clone node2 --promoted"],
  ["node2", "running", "warning database-disk-fills", ""],
] as const)("with a full disk on %s, the database is %s", (node, state, found, fix) => {
  const now = database({ "data-lag": "in-sync 0" }, true, (copy) =>
    copy.setAttribute(node, "data-disk-fills", "/db 100%"),
  );
  expect(now.services[0]!.state).toBe(state);
  expect(judge(now).findings.map((each) => [`${each.severity} ${each.kind}`, each.fix])).toEqual([
    [found, fix],
  ]);
});

test("a primary whose disk fills up is offered a switch to a standby that has room", () => {
  const found = (...nodes: number[]): unknown => {
    const now = database({ "data-lag": "in-sync 0" });
    for (const at of nodes) now.nodes[at]!.attributes["data-disk-fills"] = "/db 93%";
    const { kind, detail, fix } = judge(now).findings[0]!;
    return [kind, detail, fix];
  };
  const move = "pcs resource move data-clone node3 --promoted";
  expect(found(0, 1)).toEqual(["database-disk-fills", "node1, node2: /db 93%", move]);
  expect(found(0, 1, 2)).toEqual(["database-disk-fills", "node1, node2, node3: /db 93%", ""]);
  expect(found(1)).toEqual(["database-disk-fills", "node2: /db 93%", ""]);
});

test.each([
  ["192.0.2.12", "192.0.2.54", true],
  ["192.0.2.12,192.0.2.54", "192.0.2.54", true],
  ["192.0.2.12 with ip_nonlocal_bind", "192.0.2.54", true],
  ["192.0.2.12,192.0.2.54 with ip_nonlocal_bind", "192.0.2.54", false],
  ["0.0.0.0", "192.0.2.54", false],
  ["0.0.0.0", "2001:db8::54", true],
  ["192.0.2.12", null, false],
])("a server listens on %s, and the floating address is %s", (listensOn, ip, isRefused) => {
  const now = database({ "data-lag": "in-sync 0", "data-listens-on": listensOn });
  const service = now.services.find(({ resources }) => resources.includes("data"))!;
  service.addresses = ip === null ? [] : [{ id: "ip", ip, nodes: ["node1"] }];
  const kinds = judge(now).findings.map(({ kind }) => kind);
  expect(kinds.includes("database-listens-on")).toBe(isRefused);
});

test("a primary that has gone on alone is a notice, since its standby has a finding of its own", () => {
  const now = database({});
  now.nodes[0]!.attributes["data-lag"] = "alone";
  expect(judge(now).findings).toMatchObject([{ kind: "database-alone", severity: "notice" }]);
});

test("a database that waits for a node with only Corosync offers to start the cluster there", () => {
  const now = database({ "data-state": "waiting 5 node3" }, false);
  now.nodes[2]!.state = "offline";
  now.ring = {
    votes: { expected: 3, highestExpected: 3, total: 2, needed: 2 },
    flags: [],
    members: [{ name: "node3" }],
    links: [],
  } as unknown as Facts["ring"];
  const found = judge(now).findings.find(({ kind }) => kind === "promotion-waits")!;
  expect([found.text, found.fix, found.lastResort]).toEqual([
    "data waits for the cluster to start on node3, which keeps fs down",
    "pcs cluster start node3",
    undefined,
  ]);
});

test("a database that waits names the nodes, and offers no command that loses commits", () => {
  const { findings } = judge(database({ "data-state": "waiting 5 node1,node3" }, false));
  expect(findings[0]).toMatchObject({ kind: "promotion-waits", command: [] });
  expect(findings[0]!.text).toContain("waits for node1 or node3");
  expect(findings[0]!.next).toContain("pcs node attribute node2 data-promote=5");
  expect(findings.map(({ kind }) => kind)).not.toContain("replica-behind");
});
