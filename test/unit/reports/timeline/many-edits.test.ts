/** Scripts push many edits at once, and most have nothing to do with an outage. */
import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import type { Outage } from "../../../../internal/reports/timeline/types.ts";
import { meta, type Paper, pairs, paperCluster, service } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

const OLD = `<rsc_colocation id="old" rsc="web" with-rsc="base" score="INFINITY"/>
  <rsc_location id="home" rsc="g" node="node1" score="5"/>`;
const STACK = `<rsc_location id="wish" rsc="fs" node="node1" score="5"/>
  <rsc_colocation id="c1" rsc="db" with-rsc="fs" score="INFINITY"/>
  <rsc_order id="o1" first="fs" then="db"/>
  <rsc_colocation id="c2" rsc="web" with-rsc="db" score="INFINITY"/>
  <rsc_order id="o2" first="db" then="web"/>`;
const BASE = `<group id="g">${service("disk")}${service("base")}</group>`;
const ban = (target: string, id = "guilty"): string =>
  `<rsc_location id="${id}" ${target}><rule id="${id}-rule" score="-INFINITY">
    <expression id="${id}-ping" attribute="pingd" operation="not_defined"/></rule></rsc_location>`;

interface Push extends Partial<Paper> {
  /** What `web` is given. */
  inner?: string;
  /** Instead of the stack. */
  ties?: string;
  /** The cluster before it. */
  earlier?: Partial<Paper>;
  /** The DC's inputs are not at hand. */
  blind?: boolean;
  /** `web` runs again. */
  back?: boolean;
}

/** `web` stops after a push that adds `fs` and `db`, and ties it to them. */
function outageAfter({ inner = "", ties = STACK, constraints = "", ...push }: Push): Outage {
  const paper = { resources: BASE + service("web"), constraints: OLD, ...push.earlier };
  const resources = BASE + service("fs") + service("db") + service("web", inner);
  const before = paperCluster(paper);
  const after = paperCluster({ resources, constraints: OLD + ties + constraints, ...push });
  after.first("status")!.replaceWith(before.first("status")!.clone());
  const saved = [before, after].map((cib, i) => {
    // The harness numbers its sets anew for each cluster.
    for (const pair of cib.descendants("nvpair")) {
      const holder = pair.parent!.parent!;
      pair.parent!.set("id", `${holder.id || holder.name}-${pair.parent!.name}`);
      pair.set("id", `${pair.parent!.id}-${pair.get("name")}`);
    }
    const xml = printXml(cib.set("epoch", String(i + 1)));
    return { file: `pe-input-${i}.zst`, savedMs: BEGIN_MS + 5_000 + i * 5_500, xml };
  });
  const node = before.byId("web_monitor_10000")!.ancestor("node_state")!.get("uname")!;
  const said: Said[] = [
    operation(1, "web_start_0", node),
    [10, "Configuration 0.2.0 by root on node1"],
    operation(11, "web_stop_0", node),
    ...(push.back ? [operation(12, "web_start_0", node)] : []),
  ];
  const files = push.blind ? { history: saved } : { inputs: saved };
  const { outages } = timeline({ ...records("node1", said), ...files });
  return outages.find(({ absences }) => absences.some((each) => each.service === "web"))!;
}

const deleted = ({ remedy }: Outage): string[] =>
  remedy.flatMap((line) => /constraint delete (\w+)/.exec(line)?.[1] ?? []);

test.each([
  ["its own", ban('rsc="web"')],
  ["of what it depends on", ban('rsc="disk"')],
  ["of what it is newly tied to", ban('rsc="fs"')],
  ["by a pattern", ban('rsc-pattern="w.*"')],
  ["by a ticket", '<rsc_ticket id="guilty" rsc="web" ticket="T"/>'],
])("only the ban is named first and advised against: %s", (_, constraints) => {
  const outage = outageAfter({ constraints });
  expect(outage.cause).toStartWith("root on node1 added constraint guilty");
  expect(deleted(outage)).toEqual(["guilty"]);
});

test.each<[string, Push]>([
  [
    "set property symmetric-cluster to false",
    { properties: "stonith-enabled=false symmetric-cluster=false" },
  ],
  ["set resource default target-role to Stopped", { defaults: "target-role=Stopped" }],
  ["disabled web", { inner: meta("target-role=Stopped") }],
  ["set port of web to 81", { inner: pairs("instance_attributes", "port=81"), ties: "" }],
  [
    "removed pingd of node",
    {
      earlier: {
        constraints: OLD + ban('rsc="web"'),
        node: () => pairs("instance_attributes", "pingd=1"),
      },
      constraints: ban('rsc="web"'),
    },
  ],
])("what is no constraint is proven too: %s", (part, push) => {
  const outage = outageAfter(push);
  expect(outage.cause).toStartWith(`root on node1 ${part}`);
  expect(deleted(outage)).toEqual([]);
});

test("two parts that each keep it away are both advised against", () => {
  const outage = outageAfter({ constraints: ban('rsc="web"', "one") + ban('rsc="db"', "two") });
  expect(deleted(outage).sort()).toEqual(["one", "two"]);
});

test("a constraint that was only changed is not to be deleted", () => {
  const mild = ban('rsc="web"').replace("-INFINITY", "0");
  const outage = outageAfter({
    earlier: { constraints: OLD + mild },
    constraints: ban('rsc="web"'),
  });
  expect(outage.cause).toStartWith("root on node1 changed constraint guilty");
  expect(deleted(outage)).toEqual([]);
  expect(outage.remedy[0]).toContain("undo this part");
});

const many = (count: number, each: (id: string) => string): string =>
  Array.from({ length: count }, (_, i) => each(`n${i}`)).join("");

test("one part is found among hundreds", () => {
  const wishes = many(300, (id) => `<rsc_location id="${id}" rsc="web" node="node1" score="1"/>`);
  expect(deleted(outageAfter({ constraints: wishes + ban('rsc="web"') }))).toEqual(["guilty"]);
});

test.each<[string, Push]>([
  ["without the DC's inputs", { blind: true, constraints: ban('rsc="web"') }],
  ["without them, when it is back", { blind: true, back: true, constraints: ban('rsc="web"') }],
  ["when the tries run out", { constraints: many(40, (id) => ban('rsc="web"', id)) }],
])("what is not proven is left to explain: %s", (_, push) => {
  const outage = outageAfter(push);
  expect(deleted(outage)).toEqual([]);
  expect(outage.remedy.join()).toContain("'pcs resource explain web'");
});

test("without a proof, a ban is named before the ties", () => {
  const { cause } = outageAfter({ blind: true, constraints: ban('rsc="web"') });
  expect(cause).toContain("root on node1 added constraint guilty");
});
