/** Scripts push many edits at once, and most have nothing to do with an outage. */
import { expect, test } from "bun:test";
import type { Outage } from "../../../internal/timeline/types.ts";
import { pairs, service } from "../../harness/paper-cluster.ts";
import { BEGIN_MS, operation, records, timeline } from "./records.ts";

const OLD = '<rsc_colocation id="old" rsc="web" with-rsc="base" score="INFINITY"/>';
const INNOCENT = `<rsc_colocation id="c" rsc="db" with-rsc="fs" score="INFINITY"/>
  <rsc_order id="o" first="fs" then="db"/>`;
const ban = (target: string): string =>
  `<rsc_location id="guilty" ${target} node="node1" score="-INFINITY"/>`;

/** `web` stops after a push that adds `fs` and `db`, these constraints, and this to `web`. */
function outageAfter(constraints: string, inner = ""): Outage {
  const base = `<group id="g">${service("disk")}${service("base")}</group>`;
  const history = [
    [base + service("web"), OLD],
    [base + service("fs") + service("db") + service("web", inner), OLD + INNOCENT + constraints],
  ].map(([resources, all], i) => ({
    file: `cib-${i}.raw`,
    savedMs: BEGIN_MS + i * 10_000,
    xml: `<cib epoch="${i + 1}"><configuration><resources>${resources}</resources>
      <constraints>${all}</constraints></configuration></cib>`,
  }));
  const log = records("node1", [
    operation(1, "web_start_0", "node1"),
    [10, "Configuration 0.2.0 by root on node1"],
    operation(11, "web_stop_0", "node1"),
  ]);
  return timeline({ ...log, history }).outages[0]!;
}

const deleted = ({ remedy }: Outage): string[] =>
  remedy.flatMap((line) => /constraint delete (\w+)/.exec(line)?.[1] ?? []);

test.each([
  ["its own", ban('rsc="web"')],
  ["of what it depends on", ban('rsc="disk"')],
  ["by a pattern", ban('rsc-pattern="w.*"')],
  ["beside a new dependent", `<rsc_order id="n" first="web" then="db"/>${ban('rsc="web"')}`],
])("only the ban is named first and advised against: %s", (_, constraints) => {
  const outage = outageAfter(constraints);
  expect(outage.cause).toContain("root on node1 added constraint guilty");
  expect(deleted(outage)).toEqual(["guilty"]);
});

test("a changed parameter is named, and no constraint of others is to be deleted", () => {
  const outage = outageAfter("", pairs("instance_attributes", "port=81"));
  expect(outage.cause).toContain("root on node1 set port of web to 81");
  expect(deleted(outage)).toEqual([]);
});

test("a dependent that draws it along is a suspect when nothing else is", () => {
  const outage = outageAfter('<rsc_colocation id="n" rsc="db" with-rsc="web" score="INFINITY"/>');
  expect(deleted(outage)).toContain("n");
});
