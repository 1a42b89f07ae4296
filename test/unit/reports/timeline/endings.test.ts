import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { type Saved, timelineFactsOf } from "../../../../internal/reports/timeline/mod.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, NOW_MS, operation, records, type Said, timeline } from "./records.ts";

const cib = `<cib epoch="1"><configuration><resources>${service("db")}</resources></configuration></cib>`;
const start = (s: number, node: string): Said[] => [
  operation(s, "db_start_0", node, "began"),
  operation(s + 1, "db_start_0", node),
];
const lost = (s: number, node: string): Said => [s, `Lost ${node}: node is gone`];
const booted = (s: number, node: string): Said => [s, `Engine of node ${node} (1) started`];
const fenced = (s: number, node = "b", client = "pacemaker-controld.9"): Said => [
  s,
  `reboot of ${node} by a for ${client} succeeded`,
];
const engineGone: Said = [10, "Lost b: engine is gone"];
const remoteLost: Said = [10, "Lost connection to remote node b: it closed"];
const remoteFailed = operation(
  10,
  "b_monitor_10000",
  "c",
  "failed: Error occurred, reason: Lost connection to remote executor",
);
const failover = [lost(10, "b"), fenced(11), ...start(12, "a")];
const failback = [operation(41, "db_stop_0", "a"), ...start(42, "b")];

function told(a: Said[], b?: Said[]) {
  const part = (node: string, said: Said[]) => ({
    ...records(node, [...start(1, "b"), ...said]),
    cib,
  });
  return timeline(part("a", a), ...(b ? [part("b", b)] : []));
}

test.each<[string, Said[], string, string]>([
  [
    "all lose power, and its node stays off",
    [booted(50, "a"), fenced(80), ...start(81, "a")],
    "db 50-82",
    "a power cut?",
  ],
  ["the same without fencing", [booted(50, "a"), ...start(81, "a")], "db 81-82", "no monitor saw"],
  [
    "it dies while its engine is away",
    [engineGone, ...start(20, "b")],
    "db 20-21",
    "no monitor saw",
  ],
  [
    "its node is confirmed to be off",
    [engineGone, [20, "off of b by a human for stonith_admin.7 succeeded"], ...start(21, "a")],
    "db 20-22",
    "confirmed by hand",
  ],
  [
    "its remote node comes back unfenced",
    [remoteLost, ...start(20, "a"), [90, "Connected to remote node b"]],
    "db 10-21",
    "b stopped answering",
  ],
  ["another node drove its remote node", [remoteFailed], "db 10-", "b stopped answering"],
  [
    "its node is fenced again, by another DC",
    [[5, "Cluster node b will be fenced: old"], fenced(6), ...start(90, "b"), fenced(300)],
    "db 300-",
    "at the request of",
  ],
  [
    "its node is fenced long after a cut has healed",
    [lost(5, "b"), operation(9, "db_monitor_0", "b"), fenced(300, "b", "ann"), lost(300.1, "b")],
    "db 300-",
    "b was fenced at the request of ann",
  ],
  [
    "it goes back to a node that has returned",
    [
      ...failover,
      [40, "[TOTEM ] A new membership (1.9) was formed. Members joined: 2"],
      ...failback,
    ],
    "db 41-43",
    "joined the cluster",
  ],
])("the last outage of a service, by one log: %s", (_, said, absence, cause) => {
  expect(absences(told(said))[0]).toBe(absence);
  expect(told(said).outages[0]?.cause).toContain(cause);
});

test.each<[string, Said[], Said[]]>([
  ["b stopped answering", [lost(5, "c"), lost(10, "b")], [lost(5, "c")]],
  ["corosync ended on b", failover, [[4, "Lost the connection to the ring: closed"]]],
  ["b was cut off", failover, [lost(10, "a"), [10.9, "Lost the connection to the ring: closed"]]],
  ["while the cluster was not running on b", [engineGone, ...start(21, "b")], [booted(20, "b")]],
  ["b joined the cluster", [...failover, ...failback], [booted(40, "b")]],
])("by two logs: %s", (cause, a, b) => {
  expect(told(a, b).outages[0]?.cause).toContain(cause);
});

test.each<[Said, Said]>([
  [remoteLost, [15, "Connected to remote node b"]],
  [remoteFailed, operation(15, "b_start_0", "c")],
])("what outlives its connection was not away: %j", (loss, back) => {
  expect(absences(told([loss, back])).join()).not.toContain("db");
});

function input(s: number, node = "", state: Record<string, string> = {}): Saved {
  const paper = paperCluster({ resources: service("db"), properties: "stonith-enabled=true" });
  const record = paper.descendants("node_state").find((each) => each.get("uname") === node);
  for (const [name, value] of Object.entries(state)) record?.set(name, value);
  return { file: `pe-input-${s}.zst`, savedMs: BEGIN_MS + s * 1000, xml: printXml(paper) };
}
const PENDING = { crmd: "offline", join: "down", expected: "down" };
const DOWN = { ...PENDING, in_ccm: "false" };

test("a node joins with its engine, not with its ring", () => {
  const inputs = [input(1, "node2", DOWN), input(2, "node2", PENDING), input(3)];
  const { news } = timelineFactsOf([{ ...records("node1", []), inputs }], NOW_MS);
  expect(news).toMatchObject([
    { atMs: BEGIN_MS + 3000, message: { code: "joined", values: { node: "node2" } } },
  ]);
});

test("the winner of a split has not joined after it", () => {
  const winner = records("node1", [lost(10, "node2"), fenced(13, "node2")]);
  const parts = [
    { ...winner, inputs: [input(11, "node2", DOWN), input(40)] },
    { ...records("node2", [booted(39, "node2")]), inputs: [input(12, "node1", DOWN)] },
  ];
  expect(timelineFactsOf(parts, NOW_MS).news).toMatchObject([
    { message: { code: "joined", values: { node: "node2" } } },
  ]);
});

test("a new DC that knows nothing of a stop under way does not end the outage", () => {
  const said = [operation(10, "db_stop_0", "node1", "began"), operation(30, "db_stop_0", "node1")];
  const xml = printXml(paperCluster({ resources: service("db") }));
  const inputs = [{ ...input(20), xml }];
  expect(absences(timeline({ ...records("node1", said), inputs }))).toEqual(["db 10-"]);
});
