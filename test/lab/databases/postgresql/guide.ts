/** PostgreSQL by the commands of database.md. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Overview } from "../../../../internal/reports/status/mod.ts";
import { stepsOf } from "../../../harness/guide.ts";
import { ensure } from "../../harness/checks.ts";
import { LAB_DIR, lab, must, on, until } from "../../harness/machines.ts";
import { VIP } from "../../harness/services.ts";
import { type Database, LAB_STATE, primaryOf, streams } from "./client.ts";

export const NODES = ["node1", "node2", "node3"];
/** With node3 as its arbitrator. */
export const PAIR = NODES.slice(0, 2);
const STEPS = stepsOf(
  readFileSync(`${import.meta.dir}/../../../../packaging/docs/database.md`, "utf8"),
);
const PACKAGES =
  "adduser resource-agents postgresql perl python3 fence-agents-common curl bzip2 haproxy patroni python3-etcd etcd-server pgbouncer pgbackrest";

/** The lab's root with PostgreSQL and Patroni. */
export function databaseRoot(): string {
  const built = lab("rootfs", "pgdb", ...PACKAGES.split(" "));
  ensure(built.ok, built.out);
  const setup = join(LAB_DIR, `${process.env["LAB_ID"]}-database.sh`);
  writeFileSync(
    setup,
    "set -e; systemctl -q disable etcd patroni pgbouncer; pg_dropcluster 17 main",
  );
  process.env["LAB_SETUP"] = setup;
  return "pgdb";
}

/** As Debian's package does, so that each node has a database system of its own. The client may connect. */
export function createDatabase(node: string, port = 5432): void {
  must(
    node,
    `pg_createcluster --start --port ${port} 17 main -- --no-sync &&
    echo 'host postgres app samenet trust' >>/etc/postgresql/17/main/pg_hba.conf`,
  );
}

/** Adds lines to the administrator's settings. */
export function configure(nodes: readonly string[], ...lines: string[]): void {
  const words = lines.map((line) => `"${line}"`).join(" ");
  for (const node of nodes)
    must(node, `printf '%s\\n' ${words} >>/etc/postgresql/17/main/conf.d/site.conf`);
}

/** The folders into which copies have set old data aside. */
export function copiesOn(...nodes: string[]): string {
  return nodes.map((node) => on(node, "ls -d /var/lib/postgresql/*/main.muster/data-*").out).join();
}

/** Those under a heading of the guide, for the lab. */
export function commandsOf(heading: string): string[] {
  return STEPS.filter((step) => step.heading === heading && !step.command.startsWith("apt")).map(
    ({ command }) =>
      command.replace("/srv/backups", "/lab/backups").replace(/^muster apply/, "$& --yes"),
  );
}

export function setUpByGuide(nodes: readonly string[], addresses = [VIP]): void {
  for (const command of commandsOf("Set it up"))
    for (const node of command.startsWith("systemctl") ? nodes : ["node1"])
      must(node, `cd /tmp; ${command.replace("192.0.2.54", addresses.join())}`);
}

/** Debian's package depends on Pacemaker, so it is only unpacked. */
export function installPaf(): void {
  const root = join(LAB_DIR, "rootfs/pgdb");
  const script = `set -e; cp /etc/resolv.conf ${root}/etc/resolv.conf
    chroot ${root} sh -c 'cd /var/tmp; ls resource-agents-paf_* || { apt-get -qq update; apt-get -qq download resource-agents-paf; }'
    rm ${root}/etc/resolv.conf; cp ${root}/var/tmp/resource-agents-paf_*.deb ${LAB_STATE}/fence/paf.deb`;
  const { success, stderr } = Bun.spawnSync(["sh", "-c", script]);
  ensure(success, `${stderr}`);
  for (const node of NODES)
    must(node, "dpkg -x /lab/paf.deb /tmp/paf; cp -r /tmp/paf/usr/lib/ocf /usr/lib");
}

export function statusOn(node: string): Overview | null {
  const { out } = on(node, "muster status --json 2>/dev/null");
  return out.startsWith("{") ? JSON.parse(out) : null;
}

/** Waits until so many standbys stream, and the status calls them in sync. */
export function inSync(nodes: readonly string[], limitS: number): Promise<number> {
  return until("all nodes replicate", () => areInSync(nodes), limitS, 2000);
}

function areInSync(nodes: readonly string[]): boolean {
  if (!streams(nodes, nodes.length - 1)) return false;
  const replicas = statusOn(nodes[0]!)?.resources.find(({ id }) => id === "postgres")?.replicas;
  return replicas?.filter(({ state }) => state === "in-sync").length === nodes.length - 1;
}

export function byTheGuide(nodes: string[]): Database {
  return {
    name: "muster",
    nodes,
    addresses: [VIP],
    switchOver() {
      const next = nodes[(nodes.indexOf(primaryOf(nodes)!) + 1) % nodes.length];
      must(nodes.at(-1)!, `pcs resource move postgres-clone ${next} --promoted`);
    },
    isWhole: () => areInSync(nodes),
  };
}
