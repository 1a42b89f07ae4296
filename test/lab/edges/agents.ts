import { type Check, type Cluster, ensure } from "../checks.ts";
import { install, must, on, until } from "../machines.ts";
import { allOnline, rest } from "../services.ts";
import { ensureUnharmed, linesOf, reboots, runsOn } from "./common.ts";

const SECRETS = "/var/lib/pacemaker/lrm/secrets";
const EVENTS = 100;

function keepSecret({ nodes }: Cluster, resource: string): void {
  const write = "echo sesame >password; printf sesame | md5sum | cut -c1-32 >password.sign";
  for (const node of nodes)
    must(node, `mkdir -p ${SECRETS}/${resource}; cd ${SECRETS}/${resource}; ${write}`);
}

async function fenceSecret(cluster: Cluster): Promise<void> {
  keepSecret(cluster, "locked");
  must(
    "node1",
    "pcs stonith create locked fence_notes pcmk_host_list=vault password=lrm:// --force",
  );
  await rest("node1");
  must("node1", "stonith_admin --reboot vault");
  const [given = "nothing"] = reboots(cluster, "vault");
  ensure(given.includes("password=sesame"), `the agent got ${given}`);
}

async function lostSecret(cluster: Cluster): Promise<void> {
  keepSecret(cluster, "db");
  must(
    "node1",
    "pcs resource create db ocf:lab:plain password=lrm:// op monitor interval=1h --force",
  );
  await rest("node1");
  const given = cluster.nodes.flatMap((node) => linesOf(node, "/run/plain-db")).join();
  ensure(given === "sesame", `the agent got ${given}`);
  for (const node of cluster.nodes) must(node, `rm -r ${SECRETS}/db`);
  must("node1", "pcs resource delete db");
  ensure(!cluster.nodes.some((node) => runsOn(node, "db")), "it was not stopped");
  ensureUnharmed(cluster);
}

function addAlert({ nodes }: Cluster, id: string, kind: string, script: string): void {
  install(nodes, `/opt/${id}`, `#!/bin/sh\n${script}\n`);
  const xml = `<alerts><alert id="${id}" path="/opt/${id}"><select><select_${kind}/></select></alert></alerts>`;
  must("node1", `cibadmin -M -c -o configuration -X '<configuration>${xml}</configuration>'`);
}

async function hangingAlert(cluster: Cluster): Promise<string> {
  addAlert(cluster, "hangs", "attributes", "exec flock -s /tmp/gate true");
  addAlert(cluster, "well", "attributes", "echo x >>/tmp/heard");
  for (const node of cluster.nodes) must(node, "systemd-run -u gate flock /tmp/gate sleep 300");
  await rest("node1");
  must("node1", `for i in $(seq ${EVENTS}); do attrd_updater -n a$i -U 1; done`);
  const heard = () => cluster.nodes.flatMap((node) => linesOf(node, "/tmp/heard")).length;
  await until("every event is told", () => heard() >= EVENTS, 15).catch(() => 0);
  ensure(heard() >= EVENTS, `the healthy alert got ${heard()} of ${EVENTS} events`);
  for (const node of cluster.nodes) must(node, "systemctl stop gate");
  must("node1", "pcs alert delete hangs well");
  return `${heard()} of ${EVENTS} events`;
}

async function lastAlert(cluster: Cluster): Promise<void> {
  must("node1", "pcs resource create last ocf:lab:plain clone --wait");
  addAlert(
    cluster,
    "slow",
    "resources",
    "sleep 4; echo $CRM_alert_rsc $CRM_alert_task >>/tmp/last",
  );
  await rest("node1");
  const told = on("node2", "systemctl stop pacemaker; cat /tmp/last").out;
  ensure(told.includes("last stop"), "the engine ended before its last alert");
  must("node1", "pcs alert delete slow; pcs resource delete last");
  must("node2", "systemctl start pacemaker");
  await until("node2 is back", () => allOnline("node1", 2), 90);
}

export const agentChecks: Check[] = [
  { name: "fence-secret", run: fenceSecret },
  { name: "lost-secret", run: lostSecret },
  { name: "hanging-alert", run: hangingAlert },
  { name: "last-alert", run: lastAlert },
];
