/** An incident file from a cluster that lost a node: replayed, the same transitions. */

import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Incident } from "../../internal/operations/incident/file.ts";
import type { Cluster } from "../harness/cluster.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";
import { lostFields } from "../upgrade/json-fields.ts";

function holder(cluster: Cluster, by: string): string | null {
  const { output } = cluster.exec(by, "crm_resource", "-W", "-r", "hello");
  return /is running on: (\S+)/.exec(output)?.[1] ?? null;
}

function muster(cluster: Cluster, ...words: string[]): { code: number; text: string } {
  const run = Bun.spawnSync([cluster.muster, ...words], { stdout: "pipe", stderr: "pipe" });
  return { code: run.exitCode, text: `${run.stdout.toString()}${run.stderr.toString()}` };
}

test("a node is killed; the incident file tells why what was done, and replays to the same", async () => {
  await withCluster({ net: 69 }, async (cluster) => {
    await cluster.untilOnline(3, 60_000);
    const device = ["fence_sandbox", "pcmk_host_list=node1 node2 node3"];
    cluster.exec("node1", "pcs", "stonith", "create", "fence", ...device);
    cluster.exec("node1", "pcs", "resource", "create", "hello", "ocf:pacemaker:Dummy");
    cluster.exec(
      "node1",
      "pcs",
      "resource",
      "create",
      "db",
      "ocf:pacemaker:Stateful",
      "promotable",
    );
    await until("hello runs", 60_000, () => holder(cluster, "node1") !== null);
    const victim = holder(cluster, "node1")!;
    const witness = victim === "node1" ? "node2" : "node1";
    cluster.sandbox("kill", victim);
    await until("hello runs elsewhere", 90_000, () => {
      const now = holder(cluster, witness);
      return now !== null && now !== victim;
    });
    expect(cluster.pid(victim, "supervisor")).toBeNull();
    cluster.sandbox("boot", victim);
    await cluster.untilOnline(3, 60_000);

    const history = (...more: string[]) =>
      cluster.exec(witness, "stonith_admin", "-H", victim, ...more).output;
    expect(history()).toMatch(
      /^reboot of \w+ successful: delegate=.*, last-successful='.*'\n1 event/,
    );
    expect(history("--quiet")).toMatch(/^\d{10}\n0 events found\n$/);

    const file = join(cluster.dir, "kill.incident");
    expect(cluster.sandbox("incident", file)).toContain("node1, node2, node3");
    const packed = Bun.zstdDecompressSync(readFileSync(file)).toString();
    expect((JSON.parse(packed) as Incident).parts).toHaveLength(3);

    const { code, text } = muster(cluster, "incident", "replay", file);
    expect(text).toContain(`Fence (reboot) ${victim} 'peer is no longer part of the cluster'`);
    expect(text).toMatch(/\d+ scheduler runs replayed: the same transitions/);
    expect(text).not.toContain("DIFFERS");
    expect(code).toBe(0);
    expect(text).toMatch(
      new RegExp(`Cause: ${victim} stopped answering.*\n(.*\n)?.* hello for \\d`),
    );

    cluster.exec(witness, "crm_resource", "--wait");
    for (const [name, line] of Object.entries({
      check: "muster check --json",
      status: "muster status --json",
      timeline: "muster incident timeline --json",
      "api-cluster": "echo null | muster look overview",
      "api-timeline": `echo '{"hours":1}' | muster look timeline`,
    }))
      expect([
        name,
        lostFields(name, JSON.parse(cluster.exec(witness, "sh", "-c", line).output)),
      ]).toEqual([name, []]);
    expect(cluster.exec(witness, "muster", "incident", "changes").output).toMatch(
      / on node1 created resource hello .*\[before: checkpoint \d+\]/,
    );

    const alone = join(cluster.dir, "alone.incident");
    const { output } = cluster.exec(witness, "muster", "incident", "save", alone);
    expect(output).toContain("saved");
    expect(output).toContain(victim);
    expect(muster(cluster, "incident", "replay", join(cluster.dir, "sandbox.json")).text).toContain(
      "not an incident file",
    );
  });
}, 300_000);
