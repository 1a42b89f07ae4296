import { expect, test } from "bun:test";
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";
import { explainResource } from "../../../../internal/reports/explain/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { setNodePair, setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { paperCluster, TIME, withRemote } from "../../../harness/paper-cluster.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

function farIn(maintenance: boolean): ClusterCopy {
  const copy = new ClusterCopy(paperCluster(withRemote()), TIME);
  const entry = new Element("node", { id: "far", uname: "far", type: "remote" });
  copy.cib.ensure("configuration").ensure("nodes").append(entry);
  setNodePair(copy.cib, "far", "instance_attributes", "maintenance", String(maintenance));
  copy.settle();
  return copy;
}

test.each([true, false])(
  "a dry run doubts the answer of a remote node only if it is fenced: %p",
  async (disabled) => {
    const { cib } = farIn(false);
    setPair(cib.byId("f", "primitive")!, "instance_attributes", "pcmk_host_list", "new");
    const known = new Map([["new", { destinations: [{ addr: "new", port: 2224 }], token: "t" }]]);
    const { stdout } = await pcsInWorld(
      `cluster node add-remote new meta target-role=${disabled ? "Stopped" : "Started"} --dry-run`,
      false,
      (env) => ({
        ...env,
        cib: { ...env.cib, read: async () => ok(cib.clone()) },
        nodes: { ...env.nodes, known: async () => known },
      }),
    );
    expect(stdout).toContain("run 'pacemaker_remote start' on new");
    expect(stdout.includes("Whether new answers")).toBe(disabled);
  },
  120_000,
);

test("explain has a connection enabled before the maintenance of its node ends", () => {
  const copy = farIn(true);
  setPair(copy.cib.byId("far", "primitive")!, "meta_attributes", "target-role", "Stopped");
  copy.settle();
  const [one] = explainResource(schedule(copy.cib, { ...TIME, explain: true }).working, "a", "far");
  expect(one?.to_change).toEqual([
    "'pcs resource enable far'",
    "and then 'pcs node unmaintenance far'",
  ]);
});
