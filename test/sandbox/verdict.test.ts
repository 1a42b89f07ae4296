/** The verdict and the alert of real nodes: one check for all, calm during a move, and no outage untold. */
import { expect, test } from "bun:test";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Overview } from "../../internal/reports/status/mod.ts";
import type { Cluster } from "../harness/cluster.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

const NODES = ["node1", "node2", "node3"];

/** It counts its validations, and its stop waits while there is a file `slow`. */
const AGENT = `#!/bin/sh
state=$MUSTER_ROOT/run/$OCF_RESOURCE_INSTANCE.state
case $1 in
  meta-data) echo '<resource-agent name="app"><version>1.0</version><parameters><parameter name="port"><content type="string"/></parameter></parameters><actions><action name="monitor" timeout="60s" interval="2s"/><action name="stop" timeout="300s"/></actions></resource-agent>' ;;
  start) touch $state ;;
  stop) while [ -e $MUSTER_ROOT/../slow-$OCF_RESOURCE_INSTANCE ]; do sleep 0.2; done; rm -f $state ;;
  monitor) [ -e $state ] || exit 7 ;;
  validate-all) echo $OCF_RESKEY_port >>$MUSTER_ROOT/../validations; [ ! -e $MUSTER_ROOT/broken ] || exit 6 ;;
esac
`;

async function sh(cluster: Cluster, line: string, node = "node1"): Promise<void> {
  expect(await cluster.execAsync(node, "sh", "-ec", line)).toMatchObject({ code: 0 });
}

async function setUp(cluster: Cluster): Promise<void> {
  for (const node of NODES) {
    const folder = join(cluster.root(node), "usr/lib/ocf/resource.d/shop");
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "app"), AGENT, { mode: 0o755 });
    // A busy machine must not look like a lost node.
    await sh(
      cluster,
      "sed -i 's/token: 1000$/token: 5000/' $MUSTER_ROOT/etc/corosync/corosync.conf",
      node,
    );
  }
  await sh(
    cluster,
    `corosync-cfgtool -R
    pcs stonith create fence fence_sandbox pcmk_host_list="node1 node2 node3"
    pcs resource defaults update resource-stickiness=100
    pcs resource create first ocf:shop:app port=1 --disabled
    pcs resource create second ocf:shop:app port=2 --disabled
    pcs resource group add shop first second
    pcs constraint location shop prefers node1=10
    pcs resource enable first second; crm_resource --wait`,
  );
}

test("with independent recovery, a restart does not wait for an unrelated stop", () =>
  withCluster({ net: 178 }, async (cluster) => {
    await setUp(cluster);
    await sh(
      cluster,
      `pcs property set independent-recovery=true load-threshold=0%
      pcs resource create later ocf:shop:app port=4; pcs constraint order first then later
      pcs resource create other ocf:shop:app port=3; crm_resource --wait
      touch $MUSTER_ROOT/../slow-other; pcs resource disable other
      timeout 120 pcs resource restart first
      pcs resource status second | grep Started; pcs resource status other | grep Stopping
      rm $MUSTER_ROOT/../slow-other`,
    );
  }));

async function statusOf(cluster: Cluster, node: string): Promise<Overview> {
  return JSON.parse((await cluster.execAsync(node, "muster", "status", "--json")).output);
}

const kindsOf = ({ findings }: Overview): string[] => findings.map(({ kind }) => kind);

test(
  "one check serves all nodes, a move is not critical, and a repaired failure stops counting",
  () =>
    withCluster({ net: 176 }, async (cluster) => {
      await setUp(cluster);
      const validations = join(cluster.dir, "validations");
      const allChecked = async (): Promise<void> => {
        for (const node of NODES)
          await until(`${node} has a current check`, 120_000, async () =>
            kindsOf(await statusOf(cluster, node)).every((kind) => kind !== "unchecked"),
          );
      };
      await sh(cluster, "muster check --acknowledge no-alert; muster check --timeout 120");
      await allChecked();
      writeFileSync(validations, "");
      await sh(cluster, "pcs resource meta second note=changed --wait");
      for (const node of NODES)
        expect((await statusOf(cluster, node)).assessment.overall).toBe("ok");
      await allChecked();
      expect(readFileSync(validations, "utf8")).toBe("");
      await sh(
        cluster,
        "pcs resource update first port=3; crm_resource --wait; : >$MUSTER_ROOT/../validations",
      );
      await allChecked();
      expect(readFileSync(validations, "utf8")).toBe("3\n3\n3\n");

      // What a check by hand finds, all nodes report. Its repair is noticed without a command.
      writeFileSync(join(cluster.root("node3"), "broken"), "");
      await cluster.execAsync("node2", "muster", "check", "--timeout", "120");
      expect(kindsOf(await statusOf(cluster, "node1"))).toContain("validation-fails");
      rmSync(join(cluster.root("node3"), "broken"));
      await until(
        "the repair is seen",
        180_000,
        async () => (await statusOf(cluster, "node3")).verdict === "ok",
      );

      writeFileSync(join(cluster.dir, "slow-first"), "");
      await sh(cluster, "pcs node standby node1");
      await until("second has stopped", 60_000, async () =>
        (await statusOf(cluster, "node2")).resources.some(
          ({ id, instances }) => id === "second" && instances.length === 0,
        ),
      );
      const { code, output } = await cluster.execAsync("node2", "muster", "status", "--nagios");
      expect(output).toMatch(/^WARNING - .* \| resources=1;;;0;3 nodes=3;;;0;3\n/);
      expect(output).toMatch(/second is changing its state \(.* on node[23][;)]/);
      expect(code).toBe(1);
      rmSync(join(cluster.dir, "slow-first"));
      await sh(cluster, "crm_resource --wait; pcs node unstandby node1; crm_resource --wait");

      for (const node of NODES)
        rmSync(join(cluster.root(node), "run/second.state"), { force: true });
      await until(
        "the failure is seen",
        60_000,
        async () => (await statusOf(cluster, "node1")).failures.length > 0,
      );
      await until(
        "it no longer counts",
        120_000,
        async () => (await statusOf(cluster, "node1")).verdict === "ok",
      );
      expect(kindsOf(await statusOf(cluster, "node1"))).toContain("failed-before");
    }),
  900_000,
);

test(
  "an outage is told and resolved although only a node that missed it is there to send",
  () =>
    withCluster({ net: 177 }, async (cluster) => {
      const messages: { kind: string; node: string; subject: string }[] = [];
      using webhook = Bun.serve({
        hostname: "127.0.0.1",
        port: 0,
        fetch: async (request) =>
          new Response(String(messages.push((await request.json()) as never) && "")),
      });
      await setUp(cluster);
      await sh(
        cluster,
        `pcs alert create id=notify path=muster:incidents; pcs alert recipient add notify value=${webhook.url.href}
        pcs property set startup-fencing=false; crm_resource --wait`,
      );
      cluster.sandbox("stop", "node2");
      for (const node of ["node1", "node3"]) cluster.sandbox("kill", node);
      cluster.sandbox("boot", "node2");
      await until("node2 is the DC", 60_000, () =>
        cluster.exec("node2", "crmadmin", "-D").output.includes("node2"),
      );
      for (const node of ["node1", "node3"]) cluster.sandbox("boot", node);
      await until("the outage is resolved", 240_000, () =>
        messages.some(({ kind }) => kind === "recovery"),
      );
      const incidents = messages.filter(({ kind }) => kind === "incident");
      expect(incidents).toMatchObject([
        { node: "node2", subject: expect.stringMatching(/shop (was|is still) down/) },
      ]);
    }),
  900_000,
);
