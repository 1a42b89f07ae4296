/** `muster check` with real nodes, agents and a fence device. */
import { expect, test } from "bun:test";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "../harness/cluster.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

/** Its validation needs a file of the node. */
const AGENT = `#!/bin/sh
state=$MUSTER_ROOT/run/app.state
case $1 in
  meta-data) echo '<resource-agent name="app"><version>1.0</version><parameters/><actions><action name="monitor" timeout="20s" interval="10s"/></actions></resource-agent>' ;;
  start) touch "$state" ;;
  stop) rm -f "$state" ;;
  monitor) [ -e "$state" ] || exit 7 ;;
  validate-all) [ -e "$MUSTER_ROOT/etc/app.conf" ] || { printf 'ocf-exit-reason:no app.conf\\n' >&2; exit 6; } ;;
esac
`;

function installAgent(cluster: Cluster, node: string): void {
  const folder = join(cluster.root(node), "usr/lib/ocf/resource.d/shop");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "app"), AGENT, { mode: 0o755 });
}

test(
  "finds what is wrong on other nodes, and says so in a dry run and in muster top",
  () =>
    withCluster({ net: 239 }, async (cluster) => {
      const run = (line: string) => cluster.exec("node1", ...line.split(" "));
      const check = () => {
        const { code, output } = run("muster check --json --timeout 90");
        const { findings } = JSON.parse(output) as {
          findings: { id: string; nodes: string[]; detail: string }[];
        };
        return {
          code,
          found: findings.map(({ id, nodes, detail }) => `${id} ${nodes} ${detail}`.trim()),
        };
      };
      installAgent(cluster, "node1");
      installAgent(cluster, "node2");
      writeFileSync(join(cluster.root("node1"), "etc/app.conf"), "");
      run("pcs stonith create fence fence_sandbox pcmk_host_map=node1:node1;node2:node2;node3:vm3");
      run("pcs resource defaults update resource-stickiness=100");
      expect(run("pcs resource create app ocf:shop:app --dry-run").output).toContain(
        "Warning: app cannot run on node3",
      );
      run("pcs resource create app ocf:shop:app --disabled");
      run("pcs constraint location app prefers node1=10");
      run("pcs resource enable app --wait");
      expect(run("muster check --acknowledge no-alerts").code).toBe(3);
      expect(run("muster check --acknowledge no-alert").code).toBe(0);

      const before = cluster.configuration("node1");
      expect(check()).toEqual({
        code: 2,
        found: [
          "no-failover:node1 node1",
          "fence-plug-unknown:fence node3 it has no plug called vm3",
          "agent-missing:ocf:shop:app node3",
          "validation-fails:app node2 no app.conf",
        ],
      });
      expect(cluster.configuration("node1")).toBe(before);
      expect(run("muster top --once").output).toContain("* app cannot run on node3");

      writeFileSync(join(cluster.root("node2"), "etc/app.conf"), "");
      run("pcs stonith update fence pcmk_host_map=node1:node1;node2:node2;node3:node3");
      run("crm_resource --wait");
      expect(check().found).toEqual(["agent-missing:ocf:shop:app node3"]);
      installAgent(cluster, "node3");
      writeFileSync(join(cluster.root("node3"), "etc/app.conf"), "");
      run("pcs resource refresh app node=node3");
      run("crm_resource --wait");
      await until("the page follows the repair", 120_000, () =>
        run("muster top --once").output.includes("All is well"),
      );
      expect(check()).toEqual({ code: 0, found: [] });

      cluster.sandbox("stop", "node3");
      expect(check().found.filter((line) => line.includes(":node3"))).toEqual([
        "offline:node3 node3",
      ]);
    }),
  600_000,
);
