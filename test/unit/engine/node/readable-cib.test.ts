import { expect, test } from "bun:test";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

const nested = (levels: number): string => "<a>".repeat(levels) + "</a>".repeat(levels);
const wide = (prefix: string): string =>
  `<a ${Array.from({ length: Limits.xmlAttributes - 100 }, (_, i) => `${prefix}${i}=""`).join(" ")}/>`;

test.each([
  ["too many levels", [nested(Limits.xmlDepth - 100), nested(Limits.xmlDepth - 1)], [0, 65]],
  ["too many attributes", [wide("a"), wide("b")], [0, 65]],
  ["a control character in CDATA", ["<a><![CDATA[\x1b]]></a>"], [0]],
])(
  "a node can join after changes that bring %s",
  (_, parts, expected) => {
    const cluster = new GuardedCluster();
    const codes = parts.map((part) => {
      const change = {
        operation: "modify",
        scope: "status",
        input: `<node_state id="1">${part}</node_state>`,
      };
      return Number.parseInt(cluster.ask("root", "cib", change), 10);
    });
    cluster.machine("node2").powerOff();
    cluster.run(10_000);
    cluster.machine("node2").powerOn();
    cluster.run(30_000);
    expect(cluster.machines.map(({ node }) => node?.synced)).toEqual([true, true]);
    expect(codes).toEqual(expected);
  },
  120_000,
);
