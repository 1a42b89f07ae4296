/** Capitals in the names of nodes change nothing but these names. */
import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { ClusterCopy, forecastOf, suppose } from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, TIME, withRemote } from "../../../harness/paper-cluster.ts";

const capitals = (text: string): string =>
  text.replace(/node\d|far/g, (name) => name.toUpperCase());

function expectAlike(cib: Element, ask: (cib: Element) => unknown): void {
  const renamed = parseXml(capitals(printXml(cib)));
  if (!renamed.ok) throw new Error(renamed.error.message);
  expect(ask(renamed.value)).toEqual(JSON.parse(capitals(JSON.stringify(ask(cib)))));
}

test.each([
  ["node-dies", "node1"],
  ["node-dies", "FAR"],
  ["node-stops", "NODE2"],
  ["standby", "far"],
] as const)("forecast: %s %s", (kind, node) => {
  expectAlike(paperCluster(withRemote()), (cib) => {
    const copy = new ClusterCopy(cib, TIME);
    expect(suppose(copy, { kind, node })).toBeNull();
    return forecastOf(copy);
  });
});

test("explanation and advice", () => {
  expectAlike(paperCluster(withRemote(true)), (cib) =>
    explainResource(schedule(cib, { ...TIME, explain: true }).working, "a", null).map(
      ({ nodes }) => nodes,
    ),
  );
});
