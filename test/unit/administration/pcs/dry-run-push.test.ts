import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";
import { pcsInWorld, votesText } from "../../../harness/pcs-world.ts";

const BAN = { id: "l", rsc: "a", node: "node1", score: "-INFINITY" };

function without(name: string): (cib: Element) => void {
  return (cib) => {
    for (const each of cib.descendants(name)) each.remove();
  };
}

test.each<[string, (cib: Element) => unknown]>([
  ["the present status", () => {}],
  ["no status", without("node_state")],
  ["no nodes", without("node")],
  ["no quorum", (cib) => cib.set("have-quorum", "0")],
  [
    "the status of another time",
    (cib) => {
      const copy = new ClusterCopy(cib, TIME);
      copy.settle();
      cib.ensure("status").replaceWith(copy.cib.ensure("status").clone());
    },
  ],
])("a pushed CIB with %s acts on the cluster as it is", async (_, age) => {
  const cib = paperCluster({ resources: service("a") });
  const file = cib.clone().set("epoch", "9");
  file.ensure("configuration").ensure("constraints").append(new Element("rsc_location", BAN));
  age(file);
  const run = await pcsInWorld("cluster cib-push /new.xml --dry-run", false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(cib.clone()) },
    xmlFile: async () => ok(printXml(file)),
    tool: async () => ({ code: 0, stdout: votesText(true, 2, 1, 2, 3), stderr: "" }),
  }));
  expect(run).toMatchObject({ code: 0, changes: [] });
  expect(run.stdout).toContain("would then:\n  stop a on node1\n  start a on node2\n");
});
