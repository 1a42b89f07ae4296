/** The page's Chinese for explanations and the timeline. */

import { expect, test } from "bun:test";
import { chinese, type Message } from "../../internal/events/mod.ts";
import { schedule } from "../../internal/scheduler/mod.ts";
import { explainResource } from "../../internal/status/mod.ts";
import { factsOf, timelineOf } from "../../internal/timeline/mod.ts";
import { readIncident } from "../../internal/tools/incident/file.ts";
import { inChinese, whollyInChinese } from "../../internal/web/chinese-sentences.ts";
import { pairs, paperCluster, service, TIME } from "../harness/paper-cluster.ts";

/** The texts that still have two English words in a row, apart from what is quoted. */
function untranslated(texts: (string | Message)[]): string[] {
  return [
    ...new Set(
      texts.map((each) =>
        typeof each === "string" ? inChinese(each) : chinese(each, whollyInChinese),
      ),
    ),
  ].filter((text) => /\b[a-z]{2,} [a-z]{2,}\b/i.test(text.replace(/'[^']*'/g, "")));
}

test("names, commands and unknown text stay as they are", () => {
  expect(inChinese("root on node1 moved start to node2")).toBe(
    "node1 上的 root 将 start 移至 node2",
  );
  const partly = "the gardener moved web to node2 without asking";
  expect(inChinese(partly)).toBe(partly);
  expect(inChinese("Disk quota exceeded, sorry.")).toBe("Disk quota exceeded, sorry.");
});

const location = (id: string, node: string, score: string) =>
  `<rsc_location id="${id}" rsc="b" node="${node}" score="${score}"/>`;
const COLOCATED = '<rsc_colocation id="c" rsc="a" with-rsc="b" score="INFINITY"/>';
const BANS = ["node1", "node2", "node3"].map((node) => location(node, node, "-INFINITY")).join("");

test.each<[string, Partial<Parameters<typeof paperCluster>[0]>]>([
  ["no constraint", {}],
  ["a preference", { constraints: location("l", "node2", "50") + COLOCATED }],
  ["bans", { constraints: BANS + COLOCATED }],
  ["an order", { constraints: `${BANS}<rsc_order id="o" first="b" then="a"/>` }],
  ["standby", { node: () => pairs("instance_attributes", "standby=on") }],
  [
    "a group",
    { resources: `<group id="g">${service("b")}${service("a")}</group>`, constraints: BANS },
  ],
])("an explanation is translated in full: %s", (_, paper) => {
  const cib = paperCluster({ resources: service("a") + service("b"), ...paper });
  const { working } = schedule(cib, { ...TIME, explain: true });
  const texts = ["a", "b"]
    .flatMap((id) => explainResource(working, id, null))
    .flatMap(({ summary, remarks, to_change, nodes }) => [
      summary,
      ...remarks,
      ...to_change,
      ...nodes.flatMap((node) => [node.why_not ?? "", ...node.to_change]),
      ...nodes.flatMap((node) => node.reasons.map(({ because }) => because)),
    ]);
  expect(texts.length).toBeGreaterThan(2);
  expect(untranslated(texts)).toEqual([]);
});

test("the timeline of a night with moves, a lost node and a failure is translated in full", async () => {
  const { parts, savedMs } = await readIncident(
    `${import.meta.dir}/timeline/releases/0.2.0.incident`,
  );
  const { outages, events, messages } = timelineOf(factsOf(parts, savedMs));
  const texts = [
    ...messages.remarks,
    ...outages.flatMap(({ messages: { cause, response, remedy } }) => [
      cause,
      ...response,
      ...remedy,
    ]),
    ...events.filter(({ kind }) => kind !== "log").map(({ text, message }) => message ?? text),
  ];
  expect(texts.length).toBeGreaterThan(50);
  expect(untranslated(texts)).toEqual([]);
});

test("a finding of muster check is translated, with its list of names", () => {
  expect(inChinese("If node1 fails, web, db and mail would not come back")).toBe(
    "如果 node1 发生故障，web, db 和 mail 不会恢复",
  );
  expect(inChinese("Raise the timeout. See known limit L6.")).toBe(
    "请增大超时时间。见已知限制 L6。",
  );
});
