import { expect, test } from "bun:test";
import { withCluster } from "../harness/sandbox-fixture.ts";

test("a changed password reaches the running service, once", async () => {
  await withCluster({ nodes: 1, net: 173 }, async (cluster) => {
    const lastOperation = (command: string): string => {
      expect(cluster.exec("node1", "pcs", ...command.split(" ")).code).toBe(0);
      expect(cluster.exec("node1", "crm_resource", "--wait").code).toBe(0);
      return cluster.exec("node1", "cibadmin", "-Q", "--xpath", "//*[@id='k_last_0']").output;
    };
    lastOperation("property set stonith-enabled=false");
    const started = lastOperation("resource create k ocf:pacemaker:Dummy passwd=old");
    const changed = lastOperation("resource update k passwd=new");
    expect(changed).not.toBe(started);
    expect(lastOperation("property set batch-limit=7")).toBe(changed);
  });
}, 120_000);
