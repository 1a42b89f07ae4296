/** Agents tell by the exit code whether an attribute exists: OpenStack's fail their stop if it does not. */
import { expect, test } from "bun:test";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

test("a known attribute is empty on a node that has no value of it, or has deleted it", () => {
  const cluster = new GuardedCluster();
  const query = (name: string, node: string) =>
    cluster.ask("root", "attributeQuery", { name, node });
  cluster.ask("root", "attributeUpdate", { name: "site", value: "a", node: "node1" });
  cluster.run(1_000);
  expect(query("site", "node2")).toContain('[{"node":"node2","value":null}]');
  cluster.ask("root", "attributeUpdate", { name: "site", value: null, node: "node1" });
  cluster.run(1_000);
  expect(query("site", "node1")).toContain('[{"node":"node1","value":null}]');
  expect(query("never", "node1")).toStartWith("105 ");
});

test("under ACLs it is empty only where the user could read it", () => {
  const cluster = new GuardedCluster();
  const query = (name: string, node: string) =>
    cluster.ask("reader", "attributeQuery", { name, node });
  for (const name of ["site", "passwd"])
    cluster.ask("root", "attributeUpdate", { name, value: "a", node: "node1" });
  cluster.run(1_000);
  expect(query("site", "node2")).toContain('"value":null');
  expect(query("passwd", "node2")).toStartWith("105 ");
  expect(query("site", "nowhere")).toContain('"value":null');
});
