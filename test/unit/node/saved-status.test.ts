import { expect, test } from "bun:test";
import { diffCib } from "../../../internal/cib/mod.ts";
import { printXml } from "../../../internal/xml/mod.ts";
import { GuardedCluster } from "../../harness/guarded-cluster.ts";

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
