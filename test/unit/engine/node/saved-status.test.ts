import { expect, test } from "bun:test";
import { diffCib } from "../../../../internal/foundations/cib/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

test.each(["apply_patch", "modify"])("a saved status that comes by %s is mended", (operation) => {
  const cluster = new GuardedCluster();
  const node = cluster.machine("node1").node!;
  const saved = node.cib.clone().set("num_updates", "999");
  const state = saved.first("status")!.child("node_state", "2")!;
  state.set("in_ccm", "0").set("crmd", "0").set("join", "down").set("expected", "down");
  const input = printXml(operation === "modify" ? saved : diffCib(node.cib, saved)!);
  expect(cluster.ask("root", "cib", { operation, input })).toStartWith("0");
  cluster.run(5_000);
  expect(node.cib.first("status")!.child("node_state", "2")!.get("join")).toBe("member");
});

test("a member that a tool marks as down joins again", () => {
  const cluster = new GuardedCluster();
  const input = '<status><node_state id="2" crmd="0" join="down" expected="down"/></status>';
  cluster.ask("root", "cib", { operation: "modify", scope: "status", input });
  cluster.run(5_000);
  const state = cluster.machine("node1").node!.cib.first("status")!.child("node_state", "2")!;
  expect(state.get("join")).toBe("member");
  expect(state.get("crmd")).not.toBe("0");
});
