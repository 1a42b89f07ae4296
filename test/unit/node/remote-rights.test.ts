import { expect, test } from "bun:test";
import { SECRET } from "../../harness/guarded-cib.ts";
import { GuardedCluster } from "../../harness/guarded-cluster.ts";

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
