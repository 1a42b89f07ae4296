import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { terminalLines } from "../../../../internal/frontends/web/mod.ts";
import {
  type Facts,
  factsOf,
  judge,
  metric,
  noFacts,
  Outages,
  type ResourceState,
} from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts, resource } from "../../../harness/overview.ts";

const DOWN = { serving: false, instances: [] };
const TWICE = {
  managed: false,
  instances: ["node1", "node2"].map((node) => ({ node, state: "started" as const })),
};
const having = (web: Partial<ResourceState>): Facts => ({
  ...madeUpFacts(),
  resources: [resource(web)],
});

test.each<[string, string, Facts]>([
  ["ok", "", having({})],
  ["ok", "disabled", having({ ...DOWN, disabled: true })],
  ["warning", "unmanaged", having({ managed: false })],
  ["critical", "multiply-active unmanaged", having({ ...TWICE, multiplyActive: true })],
  ["warning", "unmanaged", having({ ...TWICE, cloned: true })],
  ["warning", "failed-before", having({ failCounts: { node1: 1 } })],
  ["warning", "under-way", having({ ...DOWN, instances: [{ node: "node1", state: "starting" }] })],
  ["critical", "given-up", having({ ...DOWN, failCounts: { node1: 1 } })],
  [
    "critical",
    "not-promoted",
    having({ ...DOWN, instances: [{ node: "node1", state: "unpromoted" }] }),
  ],
  ["critical", "no-quorum", { ...having({ ...DOWN, failCounts: { node1: 1 } }), quorate: false }],
  ["critical", "stopped", noFacts("stopped", "node1")],
])("%s: %s", (health, kinds, facts) => {
  const overview = judge(facts);
  expect([overview.health, overview.findings.map(({ kind }) => kind).join(" ")]).toEqual([
    health,
    kinds,
  ]);
});

test.each([
  ["a list", "a", "", "yes no"],
  ["no list", null, "", "unknown unknown"],
  [
    "a ban",
    "a b",
    '<constraints><rsc_location id="l" rsc="f" node="b" score="-INFINITY"/></constraints>',
    "no yes",
  ],
  [
    "a level that lacks a device",
    "a b",
    '<fencing-topology><fencing-level id="l" target="b" index="1" devices="f,g"/></fencing-topology>',
    "yes no",
  ],
])("who can be fenced, with %s", (_, hosts, more, answers) => {
  const list = hosts === null ? "" : `<nvpair id="h" name="pcmk_host_list" value="${hosts}"/>`;
  const cib =
    parseXml(`<cib><configuration><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
    <resources><primitive id="f" class="stonith" type="fence_x"><instance_attributes id="i">${list}</instance_attributes>
    </primitive></resources>${more}</configuration><status/></cib>`);
  if (!cib.ok) throw new Error(cib.error.message);
  const { targets } = factsOf(unpackStatus(cib.value, { nowMs: 0 }), "a").fencing;
  expect(targets.map(({ fenceable }) => fenceable).join(" ")).toBe(answers);
});

test("a failover counts with its outage; a first start and a wanted stop do not", () => {
  const outages = new Outages();
  const story: Partial<ResourceState>[] = [
    DOWN,
    {},
    DOWN,
    DOWN,
    { instances: [{ node: "node2", state: "started" }] },
    { ...DOWN, disabled: true },
    DOWN,
    {},
  ];
  for (const [second, web] of story.entries()) outages.see(judge(having(web)), second * 1000);
  expect(outages.metrics().match(/^muster.*/gm)).toEqual([
    'muster_resource_failovers_total{resource="web"} 1',
    'muster_resource_outages_total{resource="web"} 1',
    'muster_resource_outage_seconds_total{resource="web"} 2',
  ]);
});

test("a label cannot forge a sample, and no sample comes twice", () => {
  const labels = { a: '"} 1\nx\\' };
  expect(
    metric("m", "h", [
      [labels, -Infinity],
      [labels, 2],
    ]),
  ).toEndWith('gauge\nm{a="\\"} 1\\nx\\\\"} -Inf\n');
});

test("the terminal's view fits the screen, and a name cannot command it", () => {
  const facts = madeUpFacts("\x1b[2J");
  facts.resources = [
    ...Array.from({ length: 99 }, () => resource()),
    resource({ ...DOWN, id: "last" }),
  ];
  const lines = terminalLines(judge(facts), { columns: 80, rows: 24, color: false });
  expect(lines).toHaveLength(24);
  expect(lines.join("\n")).toMatch(/^last +stopped$/m);
  expect(lines.join()).not.toContain("\x1b");
});

test("the terminal has no page to point to, and names the command", () => {
  const lines = terminalLines(judge(having(DOWN)), { columns: 80, rows: 24, color: false });
  expect(lines).toContain("  pcs resource explain web");
});

type Fenced = Facts["fencing"]["history"][number];

test.each<[string, [string, Fenced["state"]][]]>([
  ["fencing-failed-before", [["reboot", "failed"]]],
  [
    "fencing-failed-before",
    [
      ["on", "success"],
      ["off", "failed"],
    ],
  ],
  [
    "fencing-failed-before",
    [
      ["on", "failed"],
      ["off", "success"],
    ],
  ],
  [
    "",
    [
      ["off", "success"],
      ["reboot", "failed"],
    ],
  ],
  ["being-fenced", [["reboot", "pending"]]],
  ["", [["on", "pending"]]],
])("'%s' of a node that is online, after %j", (kinds, newestFirst) => {
  const facts = madeUpFacts();
  const rest = { id: "", client: "", origin: "", delegate: null, completedMs: 1, exitReason: null };
  facts.fencing.history = newestFirst.map(([action, state]) => ({
    ...rest,
    target: "node1",
    action,
    state,
  }));
  expect(
    judge(facts)
      .findings.map(({ kind }) => kind)
      .join(),
  ).toBe(kinds);
});

test("an outage is counted while it lasts, and the count never falls", () => {
  const outages = new Outages();
  const seconds = (): string | undefined => /seconds_total\{.*\} (.*)/.exec(outages.metrics())?.[1];
  outages.see(judge(having({})), 0);
  for (const nowMs of [1_000, 61_000]) outages.see(judge(having(DOWN)), nowMs);
  expect(seconds()).toBe("60");
  outages.see(judge(noFacts("stopped", "node1")), 70_000);
  outages.see(judge(having({})), 90_000);
  expect(seconds()).toBe("60");
});
