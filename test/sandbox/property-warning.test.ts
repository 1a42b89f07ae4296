import { expect, test } from "bun:test";
import { withCluster } from "../harness/sandbox-fixture.ts";

test("pcs stores an option without effect or with a harmful one, and says so", async () => {
  await withCluster({ nodes: 1, net: 188 }, async (cluster) => {
    const run = (line: string): string => cluster.exec("node1", ...line.split(" ")).output;
    expect(run("pcs property set election-timeout=1min batch-limit=2")).toMatch(
      /^Warning: Cluster property 'election-timeout' has no effect in muster: .+\n$/,
    );
    expect(run("crm_attribute -Gq -n election-timeout")).toBe("1min\n");
    expect(run("pcs property set stonith-timeout=0s")).toContain("every fence device");
    expect(run("pcs property set stonith-timeout=30")).toBe("");
  });
}, 120_000);
