/** Well-formed requests that name what the cluster does not have. */
import { expect, test } from "bun:test";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

test.each<[string, string]>([
  ["fenceConfirm", "2"],
  ["removeNode", "2"],
])("%s of %j, which is no node's name, leaves all nodes as they are", (command, node) => {
  const cluster = new GuardedCluster();
  const before = cluster.copies();
  expect(cluster.ask("root", command, { node })).toStartWith("0 ");
  expect(cluster.copies()).toEqual(before);
});

test.each([{ resource: "wbe" }, { type: "Dumy" }, { class: "" }, { provider: null }])(
  "a failure of %j is refused: its stop would fail",
  (wrong) => {
    const cluster = new GuardedCluster();
    const before = cluster.copies();
    const web = { resource: "web", class: "ocf", provider: "pacemaker", type: "Dummy" };
    const fail = { node: "node2", ...web };
    expect(cluster.ask("root", "resourceFail", { ...fail, ...wrong })).toStartWith("105 ");
    expect(cluster.copies()).toEqual(before);
    expect(cluster.ask("root", "resourceFail", fail)).toBe("0 {}");
  },
);
