/** The page's Chinese for explanations and the timeline. */

import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { editMessage, wordingOf } from "../../../../internal/foundations/changes/mod.ts";
import { chinese, english, type Message } from "../../../../internal/foundations/messages/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { readIncident } from "../../../../internal/operations/incident/file.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { timelineFactsOf, timelineOf } from "../../../../internal/reports/timeline/mod.ts";
import { pairs, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

/** The texts that still have two English words in a row, apart from what is quoted. */
function untranslated(texts: Message[]): string[] {
  return [...new Set(texts.map(chinese))].filter((text) =>
    /\b[a-z]{2,} [a-z]{2,}\b/i.test(text.replace(/'[^']*'/g, "")),
  );
}

test("a name that is also one of our words stays as it is", () => {
  const move = new Element("rsc_location", { id: "cli-prefer-start", rsc: "start", node: "stop" });
  new Element("constraints", {}, [move]);
  const message = editMessage(null, wordingOf(move));
  expect([english(message), chinese(message)]).toEqual([
    "moved start to stop",
    "将 start 移至 stop",
  ]);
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
    .map(({ messages }) => messages)
    .flatMap(({ summary, remarks, to_change, nodes }) => [
      summary,
      ...remarks,
      ...to_change,
      ...nodes.flatMap((node) => [...(node.why_not ? [node.why_not] : []), ...node.to_change]),
      ...nodes.flatMap((node) => node.reasons.map(({ because }) => because)),
    ]);
  expect(texts.length).toBeGreaterThan(2);
  expect(untranslated(texts)).toEqual([]);
});

test("the timeline of a night with moves, a lost node and a failure is translated in full", async () => {
  const { parts, savedMs } = await readIncident(
    `${import.meta.dir}/../../reports/timeline/releases/0.2.0.incident`,
  );
  const { outages, events, messages } = timelineOf(timelineFactsOf(parts, savedMs));
  const texts = [
    ...messages.remarks,
    ...outages.flatMap(({ messages: { cause, response, remedy } }) => [
      cause,
      ...response,
      ...remedy,
    ]),
    // A line of the log that is no event is quoted as it is.
    ...events.flatMap(({ message }) => message ?? []),
  ];
  expect(texts.length).toBeGreaterThan(50);
  expect(untranslated(texts)).toEqual([]);
});
