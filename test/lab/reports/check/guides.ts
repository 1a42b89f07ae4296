/** The clusters of the guides on the lab's machines, and `muster check` on them. */
import type { SingleFailure } from "../../../../internal/reports/check/mod.ts";
import type { Finding } from "../../../../internal/reports/status/mod.ts";
import { install, must, on, until } from "../../harness/machines.ts";
import { holderOf, rest, VIP } from "../../harness/services.ts";

const WITHOUT_SERVICES = "/root/without-services.xml";

export interface Checked {
  verdict: string;
  findings: Finding[];
  failures: SingleFailure[];
  seconds: number;
}

export function check(program = "muster", options = ""): Checked {
  const begun = performance.now();
  const { out } = on("node1", `${program} check --json ${options}`);
  const line = out.split("\n").find((each) => each.startsWith("{"));
  if (line === undefined) throw new Error(`no result: ${out}`);
  const seconds = Math.round((performance.now() - begun) / 100) / 10;
  return { findings: [], failures: [], ...JSON.parse(line), seconds };
}

export function lineOf({ id, text, detail, next, fix }: Finding): string {
  return [id, text, detail, next, fix].filter((part) => part !== "").join(" | ");
}

async function setUp(name: string, nodes: string[], more: string[]): Promise<void> {
  install(nodes, "/usr/sbin/sendmail", "#!/bin/sh\ncat >>/tmp/mails\n");
  const members = nodes.map((node) => `${node} addr=${node} addr=10.77.1.1${node.slice(4)}`);
  const lines = [
    `pcs cluster setup ${name} ${members.join(" ")} --enable --start --wait=120`,
    ...nodes.map((node) => `pcs stonith create fence-${node} fence_lab pcmk_host_list=${node}`),
    "pcs resource defaults update resource-stickiness=100",
    "pcs alert create id=notify path=muster:incidents",
    "pcs alert recipient add notify value=admin@example.com",
    `pcs cluster cib ${WITHOUT_SERVICES}`,
    `pcs resource create address ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24`,
    ...more,
  ];
  must("node1", lines.join(" && "));
  await rest("node1");
}

export function installGuide(): Promise<void> {
  const service = [
    "pcs resource create proxy systemd:haproxy",
    "pcs resource group add web address proxy",
  ];
  return setUp("mycluster", ["node1", "node2", "node3"], service);
}

/** Replaces the service of install.md by an example file, without that file's fence device. */
async function applyExample(name: string, device: string): Promise<void> {
  const edits = `/^  ${device}:/,/^$/d; s/192\\.0\\.2\\./10.77.0./`;
  must(
    "node1",
    `set -e; pcs cluster cib-push ${WITHOUT_SERVICES} --config --wait
    sed '${edits}' /usr/share/doc/muster/examples/${name}.yaml >/root/${name}.yaml
    muster apply /root/${name}.yaml --yes`,
  );
  await rest("node1");
}

export function haproxyGuide(): Promise<void> {
  return applyExample("haproxy", "fence");
}

export async function databaseGuide(nodes: string[]): Promise<void> {
  const [data, settings] = ["/var/lib/postgresql/17/main", "/etc/postgresql/17/main"];
  for (const node of nodes)
    must(
      node,
      `echo "listen_addresses = '*'" >>${settings}/postgresql.conf
      echo 'wal_keep_size = 1GB' >>${settings}/postgresql.conf
      echo 'host replication replicator samenet trust' >>${settings}/pg_hba.conf`,
    );
  must(
    "node1",
    "systemctl restart postgresql@17-main && runuser -u postgres -- createuser --replication replicator",
  );
  for (const node of nodes.slice(1))
    must(
      node,
      `systemctl stop postgresql@17-main; rm -rf ${data}
      runuser -u postgres -- pg_basebackup -h node1 -U replicator -D ${data} -c fast --no-sync`,
    );
  for (const node of nodes) must(node, "systemctl disable --now postgresql");
  await applyExample("database", "pdu");
  const states = (): string => on("node1", "attrd_updater -QA -n postgres-status").out;
  const replicates = (): boolean =>
    states().match(/PRI|HS:(a?sync|potential)/g)?.length === nodes.length &&
    states().includes("HS:sync") &&
    holderOf("primary-address", "node1") !== null;
  await until("both standbys replicate", replicates, 180, 3000);
  await rest("node1");
}

/** node3 is the arbitrator. The guide has only an address, so haproxy answers the client outside the cluster. */
export async function twoNodesGuide(): Promise<void> {
  must("node3", "pcs qdevice setup model net --enable --start");
  await setUp(
    "pair",
    ["node1", "node2"],
    ["pcs quorum device add model net host=node3 algorithm=ffsplit"],
  );
  for (const node of ["node1", "node2"]) must(node, "systemctl enable --now haproxy");
}
