import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { setNodePair } from "../../../../internal/reports/forecast/mod.ts";
import { scaleCib } from "../../../bench/scale-cib.ts";
import { TIME } from "../../../harness/paper-cluster.ts";

const cib = parseXml(scaleCib({ nodes: 40, resources: 400, shape: "plain", history: true }));
if (!cib.ok) throw new Error(cib.error.message);
setNodePair(cib.value, "n15", "instance_attributes", "standby", "on");

test("a large cluster gets advice for a node only when that node is named", () => {
  const { working } = schedule(cib.value, { ...TIME, explain: true, rules: "muster" });
  const [all] = explainResource(working, "r5", null);
  expect(all!.nodes).toHaveLength(40);
  expect(all!.nodes.flatMap((node) => node.to_change)).toEqual([]);
  expect(all!.remarks.join()).toContain("add --node");
  const [one] = explainResource(working, "r5", "n15");
  expect(one!.nodes[0]!.to_change.join()).toContain("unstandby n15");
});
