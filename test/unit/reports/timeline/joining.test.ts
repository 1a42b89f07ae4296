/** A node that boots while it is cut off is its own DC, and sees the others join. */
import { expect, test } from "bun:test";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, records, timeline } from "./records.ts";

function input(s: number, ...absent: string[]) {
  const cib = paperCluster({
    resources: service("db"),
    event: (copy) => {
      for (const node of absent) copy.confirmDown(node);
    },
  });
  return { file: `pe-input-${s}.zst`, savedMs: BEGIN_MS + s * 1000, xml: printXml(cib) };
}

function joined(first: number[], third: number[]): string[] {
  const { events } = timeline(
    { ...records("node1", []), inputs: [input(10, "node3"), ...first.map((s) => input(s))] },
    {
      ...records("node3", []),
      inputs: [input(20, "node1", "node2"), ...third.map((s) => input(s))],
    },
  );
  return events.map(({ text }) => text).filter((text) => text.includes("joined"));
}

test("the minority joins, whoever is DC afterwards", () => {
  expect(joined([30], [])).toEqual(["node3 joined the cluster"]);
  expect(joined([], [30])).toEqual(["node3 joined the cluster"]);
});
