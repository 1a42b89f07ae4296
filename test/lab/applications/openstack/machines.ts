/** Machines with MariaDB and OpenStack, and the guides' commands and files on them. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { follow, type Plan, shownFiles } from "../../../harness/guide.ts";
import { ensure } from "../../harness/checks.ts";
import { install, LAB_DIR, lab, labAsync, must, on, until } from "../../harness/machines.ts";
import { nowS, saidWell } from "./client.ts";

export const NODES = ["node1", "node2", "node3"];
export const LIMIT_S = 600;
const NET = process.env["LAB_NET"] ?? "10.77";

/** What stands for an address of the guides. */
export const addressOf = (last: number): string => `${NET}.0.${last + 100}`;
export const ownAddress = (node: string, link = 0): string => `${NET}.${link}.1${node.slice(4)}`;

const PACKAGES = `resource-agents libxml2-utils fence-agents-common haproxy curl iptables python3 mariadb-server mariadb-backup galera-4
  rabbitmq-server redis-server keystone cinder-api cinder-scheduler cinder-volume python3-pymysql`;
const ORIGINALS = "pacemaker pacemaker-cli-utils pacemaker-resource-agents corosync pcs";

/** Debian starts each service when it is installed. Here none starts before it is configured. */
const SETUP = `systemctl -q disable keystone cinder-api cinder-scheduler cinder-volume mariadb rabbitmq-server redis-server 2>/dev/null
  systemctl -q mask tgt iscsid iscsid.socket open-iscsi rtslib-fb-targetctl lvm2-monitor blk-availability dm-event.socket`;

/** For three servers on one machine. With TLS, each start would spend seconds on making a key. */
export const SMALL_MARIADB = `[client-server]
skip-ssl
[mariadbd]
skip-name-resolve
innodb_buffer_pool_size = 64M
innodb_log_file_size = 16M
innodb_use_native_aio = 0
wsrep_provider_options = gcache.size=16M
`;

export function cloudRoot(stack: string): string {
  const packages = `${PACKAGES} ${stack === "reference" ? ORIGINALS : ""}`.trim().split(/\s+/);
  const built = lab("rootfs", `cloud-${stack}`, ...packages);
  ensure(built.ok, built.out);
  process.env["LAB_SETUP"] = join(LAB_DIR, `${process.env["LAB_ID"]}-cloud.sh`);
  writeFileSync(process.env["LAB_SETUP"], SETUP);
  return `cloud-${stack}`;
}

export function makeCluster(stack: string): void {
  lab("reboots", "off");
  const links = (words: (node: string) => string): string => NODES.map(words).join(" ");
  const hosts = "pcmk_host_list=node1,node2,node3,node4";
  must(
    "node1",
    stack === "reference"
      ? `pcs cluster setup cloud ${links((node) => `${node} addr=${node} addr=${node}-link1`)} --start --enable --wait=90 && pcs stonith create fence fence_lab ${hosts}`
      : `echo lab | muster init ${links((node) => `${node}=${ownAddress(node)},${ownAddress(node, 1)}`)} --yes --fence 'fence_lab ${hosts}' &&
        muster check --acknowledge no-alert --reason lab`,
  );
  // Each node would take the load of all for its own.
  must("node1", "pcs property set load-threshold=0%");
}

const withAddresses = (text: string): string =>
  text.replace(/192\.0\.2\.(\d+)/g, (_, last) => addressOf(Number(last)));

/** Gives each node the files that a guide shows. Redis's are only further lines. */
export function putFiles(guide: string, edit = (text: string, _node: string) => text): void {
  const guides = guide === "openstack" ? [guide, "redis"] : [guide];
  for (const node of NODES)
    for (const { path, text } of guides.flatMap(shownFiles)) {
      const own = edit(text, node).replaceAll("192.0.2.21", ownAddress(node));
      install([node], "/root/shown", withAddresses(own));
      must(node, `cat /root/shown ${path.endsWith("redis.conf") ? ">>" : ">"} ${path}`);
    }
}

/** Runs sections of a guide, on node1 unless the plan names nodes, and compares their output with what the guide shows. */
export async function followOn(guide: string, plan: Plan & { nodes?: string[] }): Promise<void> {
  const programs = "systemctl printf sysctl install sed mariadb rabbitmqctl echo".split(" ");
  const standIns: [string, string][] = [["compute1", "node4"]];
  for (const node of plan.nodes ?? [undefined]) {
    const run = (command: string, named: string) => {
      const { ok, out } = on(node ?? named, `cd /root; ${withAddresses(command)}`);
      return { code: ok ? 0 : 1, output: out };
    };
    const faults = await follow(guide, { run, settle: () => null, programs, standIns }, plan);
    ensure(faults.length === 0, faults.join("\n"));
  }
}

/** Waits until an operation of the resource has failed, since the cluster looks whole until then. */
export function noticed(resource: string): Promise<number> {
  const query = `cibadmin -Q --xpath "//nvpair[starts-with(@name, 'fail-count-${resource}#')]"`;
  return until(`the failure of ${resource} is noticed`, () => on("node1", query).ok, LIMIT_S, 1000);
}

/** Earlier failures would keep the verdict from being "well", and so hide a wrong one. */
export async function beginWell(stack: string, whole: () => Promise<void>): Promise<void> {
  must("node1", "crm_resource --cleanup");
  await whole();
  const fromS = nowS();
  if (stack !== "reference")
    await until("all is well", () => saidWell(fromS).length > 0, LIMIT_S, 1000);
}

/** The same lab command for several nodes at once. */
export async function each(verb: string, nodes: readonly string[]): Promise<void> {
  await Promise.all(nodes.map((node) => labAsync(verb, node)));
}

/** The nodes on which an instance has this role, and has not failed. */
export function nodesWith(resource: string, role: string, from: string): string[] {
  const xml = on(from, "crm_mon -1 --output-as=xml").out;
  const instance = `<resource id="${resource}" .*role="${role}".* failed="false".*\\n *<node name="(\\w+)"`;
  return [...xml.matchAll(new RegExp(instance, "g"))].map(([, node]) => node!);
}
