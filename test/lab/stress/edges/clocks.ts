import { mkdtempSync, rmSync } from "node:fs";
import { $ } from "bun";
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { lab, must, on, until } from "../../harness/machines.ts";
import { rest } from "../../harness/services.ts";
import { ensureUnharmed, reboots, restartWith, runsOn } from "./common.ts";

const HOUR_S = 3600;

/**
 * Machines in China whose engines have clocks of their own. Never the ring: timed waits go wrong under
 * a preloaded clock, and at real-time priority that starves the host.
 */
async function ownClocks(cluster: Cluster): Promise<void> {
  if (on("node1", "test -e /opt/ahead.so").ok) return;
  const folder = mkdtempSync("/var/tmp/muster-clock-");
  await $`cc -shared -fPIC -o ${folder}/ahead.so ${import.meta.dir}/clock-ahead.c`;
  await restartWith(cluster, (node) => {
    lab("put", node, `${folder}/ahead.so`, "/opt/ahead.so");
    must(node, "echo LD_PRELOAD=/opt/ahead.so >>/etc/default/pacemaker");
    must(
      node,
      "ln -sf /usr/share/zoneinfo/Asia/Shanghai /etc/localtime && [ $(date +%z) = +0800 ]",
    );
  });
  rmSync(folder, { recursive: true });
}

function stepClock(node: string, seconds: number): void {
  must(node, `truncate -s +${seconds} /run/ahead`);
}

async function localHours(cluster: Cluster): Promise<void> {
  await ownClocks(cluster);
  for (const [name, date] of [
    ["local", "date"],
    ["utc", "date -u"],
  ]) {
    const hours = `date-spec hours=$(${date} +%-H) or date-spec hours=$(${date} -d '1 hour' +%-H)`;
    must("node1", `pcs resource create ${name} ocf:lab:plain clone`);
    must("node1", `pcs constraint location ${name}-clone rule score=-INFINITY "${hours}"`);
  }
  await rest("node1");
  ensure(!runsOn("node1", "local") && runsOn("node1", "utc"), "the hours are read in UTC");
}

async function ruleAfterStep(cluster: Cluster): Promise<void> {
  await ownClocks(cluster);
  must("node1", "pcs resource create later ocf:lab:plain clone");
  must(
    "node1",
    `pcs constraint location later-clone rule score=-INFINITY "date lt $(date -d '10 min' +%FT%T)"`,
  );
  await rest("node1");
  ensure(!runsOn("node1", "later"), "it runs too early");
  for (const node of cluster.nodes) stepClock(node, 600);
  await until("its time has come", () => runsOn("node1", "later"), 20);
}

async function tolerance(cluster: Cluster): Promise<void> {
  await ownClocks(cluster);
  must("node1", "pcs stonith create notes fence_notes pcmk_host_list=peer");
  await rest("node1");
  stepClock("node1", HOUR_S);
  must("node1", "stonith_admin --reboot peer");
  must("node2", "stonith_admin --reboot peer --tolerance 60s");
  ensure(reboots(cluster, "peer").length === 1, "fenced again within the tolerance");
  must("node2", "sleep 4; stonith_admin --reboot peer --tolerance 2s");
  ensure(reboots(cluster, "peer").length === 2, "said to be fenced, and it was not");
}

async function remoteAfterStep(cluster: Cluster): Promise<void> {
  await ownClocks(cluster);
  const added = lab("add", cluster.stack === "reference" ? "remote" : cluster.stack);
  ensure(added.ok, added.out);
  must("node3", "echo hacluster:lab | chpasswd; systemctl start pcsd");
  await until(
    "pcsd answers",
    () => on("node1", "pcs host auth node3 addr=10.77.0.13 -u hacluster -p lab").ok,
    60,
  );
  must("node1", "pcs cluster node add-remote node3 10.77.0.13 --wait=60");
  for (const seconds of [10, HOUR_S]) {
    for (const node of cluster.nodes) stepClock(node, seconds);
    await Bun.sleep(5_000);
  }
  ensureUnharmed(cluster);
}

export const clockChecks: Check[] = [
  { name: "local-hours", run: localHours },
  { name: "rule-after-step", run: ruleAfterStep },
  { name: "tolerance", run: tolerance },
  { name: "remote-after-step", run: remoteAfterStep, spoils: true },
];
