/** The control plane of openstack.md, by the guide's own commands and files. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, ensure } from "../../harness/checks.ts";
import { install, lab, labAsync, must, on, until } from "../../harness/machines.ts";
import { ensureNoDataStayBehind } from "../own-application/finding.ts";
import { confirmed, served, startClient } from "./client.ts";
import {
  addressOf,
  followOn,
  LIMIT_S,
  makeCluster,
  NODES,
  nodesWith,
  ownAddress,
  putFiles,
  SMALL_MARIADB,
} from "./machines.ts";

const [PUBLIC, INTERNAL, REDIS] = [10, 11, 12].map(addressOf) as [string, string, string];
export const KINDS = ["project", "volume", "redis"];

const SCHEMAS = `set -e
  mariadb -e "create database keystone; create database cinder; grant all on *.* to openstack identified by 'lab'"
  runuser -u keystone keystone-manage db_sync
  runuser -u cinder cinder-manage db sync
  runuser -u keystone -- keystone-manage bootstrap --bootstrap-password lab --bootstrap-region-id one \\
    --bootstrap-public-url http://${PUBLIC}:5000/v3 --bootstrap-internal-url http://${INTERNAL}:5000/v3`;

export async function setUp({ stack }: Cluster): Promise<void> {
  makeCluster(stack);
  if (stack === "reference") borrowMuster();
  await followOn("openstack", { sections: /^1\./, nodes: NODES });
  putFiles("galera", (text, node) => text.replace("0.0.0.0", ownAddress(node)));
  putFiles("openstack");
  install(NODES, "/etc/mysql/mariadb.conf.d/99-lab.cnf", SMALL_MARIADB);
  install(NODES, "/root/configure.sh", readFileSync(`${import.meta.dir}/configure.sh`, "utf8"));
  for (const node of NODES) must(node, `bash /root/configure.sh ${PUBLIC} ${INTERNAL}`);
  await followOn("openstack", {
    sections: /^[23]\./,
    rules: { "muster apply": { add: "--yes" } },
  });
  const beganS = await until("Galera and RabbitMQ run", () => allRun("node1"), LIMIT_S, 3000);
  console.log(`Galera and RabbitMQ ran on all controllers after ${beganS.toFixed(0)} s`);
  await followOn("openstack", {
    sections: /^4\./,
    rules: { "rabbitmqctl export": { nodes: NODES }, echo: { nodes: NODES } },
  });
  const filled = await labAsync("exec", "node1", SCHEMAS);
  ensure(filled.ok, filled.out);
  for (const node of NODES) must(node, "systemctl -q enable keystone cinder-api cinder-scheduler");
  await followOn("openstack", { sections: /^5\./, rules: { systemctl: { nodes: NODES } } });
  await addComputeNode(stack);
  startClient(stack, { project: PUBLIC, volume: PUBLIC, redis: REDIS });
  await whole();
  if (stack !== "reference") ensureNoDataStayBehind();
}

/** The originals get the same configuration: here muster only edits a copy of their CIB. */
function borrowMuster(): void {
  const root = join(import.meta.dir, "../../../..");
  lab("put", "node1", join(root, "dist/muster"), "/opt/muster");
  const onCopy = `pcs cluster cib /root/cib.xml && CIB_file=/root/cib.xml /opt/muster "$@" && pcs cluster cib-push --config /root/cib.xml >&2`;
  install(["node1"], "/usr/local/bin/muster", `#!/bin/sh\n${onCopy}\n`);
  for (const node of NODES)
    lab("put", node, join(root, "packaging/docs/examples"), "/usr/share/doc/muster/examples");
}

/** Debian's pacemaker-remote cannot be installed beside Pacemaker, so the originals have no compute node. */
async function addComputeNode(stack: string): Promise<void> {
  if (stack === "reference") return;
  lab("add", `cloud-${stack}`);
  must("node4", "echo hacluster:lab | chpasswd; systemctl -q enable --now pcsd");
  must("node1", "pcs stonith create fence-compute fence_lab pcmk_host_list=node4");
  await followOn("openstack", {
    sections: /^Add compute/,
    rules: { "muster node add": { add: "--yes <<<lab", before: () => Bun.sleep(2000) } },
  });
}

function allRun(from: string): boolean {
  const count = (resource: string, role: string) => nodesWith(resource, role, from).length;
  return count("galera", "Promoted") === 3 && count("rabbitmq", "Started") === 3;
}

/** All instances are back, the cluster is idle, and the clients are served. */
export async function whole(): Promise<void> {
  const isWhole = (): boolean =>
    allRun("node1") &&
    nodesWith("redis", "Unpromoted", "node1").length === 2 &&
    on("node1", "crm_resource --wait --timeout 5").ok;
  await until("all services run on all controllers", isWhole, LIMIT_S, 3000);
  await served(KINDS, LIMIT_S);
}

/** Every controller's database must have each confirmed project and volume. Returns how many of Redis's writes are lost. */
export function ensureNoLoss(): number {
  const missing = (kind: string, node: string, line: string): number => {
    const names = confirmed(kind);
    const stored = new Set(must(node, line).split("\n"));
    return names.filter((name) => !stored.has(name)).length;
  };
  const select = (what: string) => `mariadb -Ne 'set wsrep_sync_wait = 1; select ${what}'`;
  for (const node of NODES) {
    const lost =
      missing("project", node, select("name from keystone.project")) +
      missing("volume", node, select("display_name from cinder.volumes"));
    ensure(lost === 0, `the database on ${node} lacks ${lost} confirmed writes`);
  }
  return missing(
    "redis",
    "node1",
    `REDISCLI_AUTH=REDIS_PASS redis-cli -h ${REDIS} smembers written`,
  );
}
