import { expect, test } from "bun:test";
import { SECRET } from "../../../harness/guarded-cib.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";
import { cibOf, connectionTo, setProperty, settle } from "../../../simulator/tests/clusters.ts";
import { Site } from "../../../simulator/world/remote/site.ts";

const DENIED = "4 Permission denied";
const QUERY = { operation: "query" };
const ACLS_OFF = { operation: "modify", input: '<nvpair id="acl" value="false"/>' };
const ROOT_THERE = { user: "root", pid: 1, remote: "guest" };

test.each(['id="guest"', 'id="t" name="guest"'])(
  "root of a remote node is held to the acl_target %s",
  (named) => {
    const cluster = new GuardedCluster();
    const input = `<acl_target ${named}><role id="ro"/></acl_target>`;
    expect(cluster.ask("root", "cib", { operation: "create", scope: "acls", input })).toStartWith(
      "0 ",
    );
    const id = cluster.send(ROOT_THERE, "watch", { cib: true });
    const lines = cluster.effects.filter((each) => each.type === "watch-line" && each.id === id);
    for (const seen of [cluster.ask(ROOT_THERE, "cib", QUERY), JSON.stringify(lines)]) {
      expect([seen.includes("shop"), seen.includes(SECRET)]).toEqual([true, false]);
    }
    expect(cluster.ask(ROOT_THERE, "cib", { ...ACLS_OFF, caller: { user: "root" } })).toBe(DENIED);
    expect(cluster.ask(ROOT_THERE, "fenceConfirm", { node: "node2" })).toBe(DENIED);
    cluster.ask("root", "cib", ACLS_OFF);
    expect(cluster.ask(ROOT_THERE, "cib", QUERY)).toContain(SECRET);
  },
);

test("on a remote node that no ACL names, its own users count", () => {
  const cluster = new GuardedCluster();
  expect(cluster.ask({ ...ROOT_THERE, user: "reader" }, "cib", ACLS_OFF)).toBe(DENIED);
  expect(cluster.ask(ROOT_THERE, "cib", ACLS_OFF)).toStartWith("0 ");
});

test("a watch that is older than its node's acl_target is held to it", () => {
  const cluster = new GuardedCluster();
  const ids = ["root", ROOT_THERE].map((who) => cluster.send(who, "watch", { cib: true }));
  const input = '<acl_target id="guest"><role id="ro"/></acl_target>';
  cluster.ask("root", "cib", { operation: "create", scope: "acls", input });
  cluster.ask("root", "cib", { operation: "modify", input: '<nvpair id="pw" value="Newer"/>' });
  const told = (id: number) =>
    JSON.stringify(cluster.effects.filter((each) => each.type === "watch-line" && each.id === id));
  expect(ids.map((id) => told(id).includes("Newer"))).toEqual([true, false]);
});

test.each(["node2", "2"])("an attribute does not make a remote node of %s", (node) => {
  const cluster = new GuardedCluster();
  cluster.ask("operator", "attributeUpdate", { name: "site", value: "a", node, isRemote: true });
  const state = cluster.machine("node1").node!.cib.first("status")!.child("node_state", "2")!;
  expect([state.get("uname"), state.get("remote_node")]).toEqual(["node2", null]);
});

test.each([
  ["attributeUpdate", { name: "fail-count-db#start_0" }],
  ["attributeClearFailures", { resource: "db" }],
])("%s takes a remote node's attribute out of the CIB", (command, call) => {
  const cluster = new GuardedCluster();
  const recorded = () => cluster.copies().map((copy) => copy.includes("fail-count-db"));
  cluster.ask(ROOT_THERE, "attributeUpdate", { name: "fail-count-db#start_0", value: "1" });
  expect(recorded()).toEqual([true, true]);
  cluster.ask(ROOT_THERE, command, call);
  expect(recorded()).toEqual([false, false]);
});

test.each([
  ["true", "far1", false],
  ["true", "another", true],
  ["false", "another", false],
])("with enable-acl=%s and an acl_target %s, the driver of far1 warns: %p", (on, id, warns) => {
  const cib = cibOf({ resources: connectionTo("far1", []) });
  const cluster = new Site(
    1,
    cib.replace("</configuration>", `<acls><acl_target id="t" name="${id}"/></acls>$&`),
  );
  settle(cluster);
  setProperty(cluster, "enable-acl", on);
  cluster.run(5_000);
  expect(cluster.log.filter((line) => line.includes("No ACL user is named far1")).length).toBe(
    Number(warns),
  );
});
