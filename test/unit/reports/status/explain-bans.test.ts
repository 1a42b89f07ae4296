import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { explainResource, explanationText } from "../../../../internal/reports/explain/mod.ts";
import { pairs, paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

function explained(constraints: string): string {
  const cib = paperCluster({
    resources: `<group id="g">${service("b")}${service("a")}</group>`,
    constraints,
  });
  const { working } = schedule(cib, { ...TIME, explain: true });
  return explainResource(working, "a", "node2").flatMap(explanationText).join("\n");
}

test("a rule's ban comes with the node attribute that it goes by", () => {
  const rule =
    '<rule id="r" score="-INFINITY"><expression id="e" attribute="pingd" operation="not_defined"/></rule>';
  expect(explained(`<rsc_location id="l" rsc="a">${rule}</rsc_location>`)).toContain(
    "node attribute pingd is not set",
  );
});

test.each(['score="-INFINITY"', 'score="-5"', 'score="0" resource-discovery="never"'])(
  "a designed constraint with %s is neither deleted nor replaced",
  (rest) => {
    expect(
      explained(
        `<rsc_location id="m" rsc="g" node="node1" score="9"/><rsc_location id="l" rsc="g" node="node2" ${rest}/>`,
      ),
    ).not.toContain("'pcs ");
  },
);

test("the end of a ban says what it would move", () => {
  expect(
    explained(
      `<rsc_location id="m" rsc="g" node="node2" score="9"/><rsc_location id="cli-ban-g-on-node2" rsc="g" node="node2" score="-INFINITY"/>`,
    ),
  ).toContain("b, a would move to node2: 'pcs resource clear g node2'");
});

test("a colocation by site is not told as one on a node", () => {
  const cib = paperCluster({
    resources: service("a") + service("b"),
    node: () => pairs("instance_attributes", "site=x"),
    constraints:
      '<rsc_colocation id="k" rsc="a" with-rsc="b" node-attribute="site" score="INFINITY"/>',
  });
  const { working } = schedule(cib, { ...TIME, explain: true });
  expect(explainResource(working, "a", null)[0]?.chain).toEqual([]);
});
