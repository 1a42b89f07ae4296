/** Drills on a real cluster, and how their outcome shows in the status, the alert and the metrics. */

import { expect, test } from "bun:test";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LEASE_MS } from "../../internal/foundations/cib/mod.ts";
import type { Report } from "../../internal/reports/alert/mod.ts";
import type { Cluster } from "../harness/cluster.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

/** Its start waits while the file `slow` is in the sandbox, and fails while `broken` is in the node's folder. */
const AGENT = `#!/bin/sh
state=$MUSTER_ROOT/run/app.state
case $1 in
  meta-data) echo '<resource-agent name="app"><version>1.0</version><parameters><parameter name="password"><content type="string"/></parameter></parameters><actions><action name="start" timeout="120s"/><action name="stop" timeout="60s"/><action name="monitor" timeout="60s" interval="60s"/></actions></resource-agent>' ;;
  start)
    while [ -e $MUSTER_ROOT/../slow ]; do sleep 0.2; done
    [ ! -e $MUSTER_ROOT/broken ] || { echo "ocf-exit-reason:<b> refused $OCF_RESKEY_password" >&2; exit 1; }
    touch $state ;;
  stop) rm -f $state ;;
  monitor) [ -e $state ] || exit 7 ;;
esac
`;

const sh = (cluster: Cluster, line: string) => cluster.execAsync("node1", "sh", "-ec", line);
const constraints = (cluster: Cluster) =>
  cluster.exec("node1", "cibadmin", "-Q", "-o", "constraints").output;

async function setUp(cluster: Cluster, webhook: string): Promise<void> {
  for (const node of ["node1", "node2", "node3"]) {
    const folder = join(cluster.root(node), "usr/lib/ocf/resource.d/shop");
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "app"), AGENT, { mode: 0o755 });
  }
  const { code } = await sh(
    cluster,
    `pcs stonith create fence fence_sandbox pcmk_host_list="node1 node2 node3"
    pcs property set stonith-action=off
    muster check --acknowledge no-stickiness
    pcs resource create app ocf:shop:app password=Tr0ub4dor --disabled
    pcs constraint location app prefers node3
    pcs alert create id=notify path=muster:incidents
    pcs alert recipient add notify value=${webhook}
    pcs resource enable app; crm_resource --wait`,
  );
  expect(code).toBe(0);
}

async function passes(cluster: Cluster): Promise<void> {
  expect(await sh(cluster, "muster drill")).toMatchObject({
    code: 2,
    output: expect.stringContaining("add --yes"),
  });
  const { code, output } = await sh(cluster, "muster drill --yes");
  expect(output.match(/(?<=app was down for [\d.]+ s \().*(?=\))/g)).toEqual([
    "node3 -> node1",
    "node1 -> node2",
    "node2 -> node3",
  ]);
  expect(code).toBe(0);
  expect((await sh(cluster, "muster complete pcs resource move app ''")).output).toBe(
    "node1\nnode2\nnode3\n",
  );
}

async function pause(pid: number, isOver: () => Promise<unknown>): Promise<void> {
  process.kill(pid, "SIGSTOP");
  await isOver().finally(() => process.kill(pid, "SIGCONT"));
}

/** First the drill stands still until its lock has expired, and then the engine does. */
async function outlastsASlowNode(cluster: Cluster): Promise<void> {
  writeFileSync(join(cluster.dir, "slow"), "");
  const drill = Bun.spawn([cluster.muster, "drill", "--yes"], {
    env: { MUSTER_ROOT: cluster.root("node1") },
  });
  const isHeld = () => constraints(cluster).includes("muster-drill");
  await until("the start is pending", 60_000, () =>
    cluster.exec("node1", "crm_mon", "-1").output.includes("Starting node1"),
  );
  const isLocked = () =>
    cluster.exec("node1", "muster", "status", "--json").output.includes("@node1");
  expect(isLocked()).toBe(true);
  await pause(drill.pid, () =>
    Bun.sleep(LEASE_MS + 5_000).then(() => expect([isLocked(), isHeld()]).toEqual([false, true])),
  );
  await until("the drill goes on or ends", 60_000, () => isLocked() || drill.exitCode !== null);
  await pause(cluster.pid("node1", "engine")!, () => Bun.sleep(12_000));
  rmSync(join(cluster.dir, "slow"));
  expect(await drill.stdout.text()).toContain("The drill passed");
  expect(await drill.exited).toBe(0);
}

/** At a terminal: it asks, shows what it waits for, and at Ctrl-C ends after its move. */
async function isInterrupted(cluster: Cluster): Promise<void> {
  writeFileSync(join(cluster.dir, "slow"), "");
  let screen = "";
  const drill = Bun.spawn([cluster.muster, "drill"], {
    env: { MUSTER_ROOT: cluster.root("node1"), TERM: "xterm" },
    terminal: {
      data(_, bytes) {
        screen += Buffer.from(bytes).toString();
      },
    },
  });
  try {
    await until("it asks", 60_000, () => screen.includes("Start the drill? [y/N]"));
    drill.terminal!.write("y\n");
    await until("it shows progress", 60_000, () =>
      /Waiting \d+ s: start of app on node1/.test(screen),
    );
    expect(constraints(cluster)).toContain("muster-drill");
    drill.kill("SIGINT");
    await until("it answers", 60_000, () => screen.includes("finishes the step"));
    expect(constraints(cluster)).toContain("muster-drill");
    rmSync(join(cluster.dir, "slow"));
    expect(await drill.exited).toBe(130);
    expect(screen).not.toContain("[2/3]");
  } finally {
    drill.kill("SIGKILL");
    drill.terminal?.close();
  }
}

async function stopsAtFailure(cluster: Cluster, messages: Report[]): Promise<void> {
  // After the interrupted drill, the service goes back to the node that it prefers.
  await sh(cluster, "crm_resource --wait");
  writeFileSync(join(cluster.root("node1"), "broken"), "");
  const { code, output } = await sh(cluster, "muster drill --yes");
  expect(output).toContain("The drill FAILED: the start of app on node1 failed");
  expect(output).toMatch(/\n {2}app (is still|was) down/);
  expect([code, output.includes("[2/3]")]).toEqual([1, false]);
  await until("the alert arrives", 120_000, () => messages.length > 0);
  expect(messages[0]!.incidents[0]!.cause).toMatch(
    /^the start of app on node1 failed.*<b> refused/,
  );
  expect(messages[0]!.incidents[0]!.absences).toMatchObject([{ service: "app", before: "node3" }]);
  expect(JSON.stringify(messages[0]!.incidents)).not.toContain("Tr0ub4dor");
}

async function fences(cluster: Cluster, messages: Report[]): Promise<void> {
  const drill = sh(cluster, "muster drill --fence node3 --yes --wait 600");
  await until("the alert arrives", 120_000, () => messages.length > 1);
  expect(messages[1]!.incidents).toMatchObject([
    {
      cause: expect.stringContaining("node3 was fenced by a drill"),
      absences: [{ service: "app", before: "node3" }],
    },
  ]);
  cluster.sandbox("boot", "node3");
  const { code, output } = await drill;
  expect(output).toMatch(
    /app was down for [\d.]+ s \(node3 -> node2\)\nWaiting .* to rejoin.*The drill passed/s,
  );
  expect(code).toBe(0);
}

async function showsIt(cluster: Cluster): Promise<void> {
  // So that the status need not wait for a check of its own.
  await sh(cluster, "crm_resource --wait; muster check --timeout 90");
  const { code, output } = await sh(cluster, "muster status");
  expect(output).toMatch(/Last 24 hours: .*the start of app on node1 failed/s);
  const { findings, recent } = JSON.parse((await sh(cluster, "muster status --json")).output);
  expect(findings).toMatchObject([{ id: "failed-before:app" }]);
  expect(code).toBe(1);
  expect(recent).not.toBeEmpty();
  const metrics: string = JSON.parse((await sh(cluster, "echo null | muster look metrics")).output);
  expect(metrics).toContain("\nmuster_health 1\n");
  const shipped = ["prometheus-rules.yml", "grafana-dashboard.json"].map((name) =>
    readFileSync(join(import.meta.dir, "../../packaging/monitoring", name), "utf8"),
  );
  const used = new Set(shipped.join().match(/\b(muster|ha_cluster)_\w+/g));
  // pcsd adds these two.
  expect([...used].filter((name) => !metrics.includes(`# TYPE ${name} `)).sort()).toEqual([
    "muster_resource_outage_seconds_total",
    "muster_resource_outages_total",
  ]);
}

test(
  "drills pass, fail and are interrupted without leaving a constraint, and each incident is told once",
  () =>
    withCluster({ net: 164 }, async (cluster) => {
      const messages: Report[] = [];
      using webhook = Bun.serve({
        hostname: "127.0.0.1",
        port: 0,
        fetch: async (request) => {
          const report = (await request.json()) as Report;
          if (report.kind !== "recovery") messages.push(report);
          return new Response("");
        },
      });
      await setUp(cluster, webhook.url.href);
      const before = constraints(cluster);
      for (const step of [
        passes,
        outlastsASlowNode,
        isInterrupted,
        stopsAtFailure,
        fences,
        showsIt,
      ]) {
        await step(cluster, messages);
        expect(constraints(cluster)).toBe(before);
      }
      expect(messages).toHaveLength(2);
    }),
  900_000,
);
