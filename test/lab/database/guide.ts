/** PostgreSQL by the commands of database.md. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Overview } from "../../../internal/status/mod.ts";
import { stepsOf } from "../../harness/guide.ts";
import { ensure } from "../checks.ts";
import { LAB_DIR, lab, must, on, until } from "../machines.ts";
import { VIP } from "../services.ts";
import { type Database, primaryOf, streams } from "./client.ts";

export const NODES = ["node1", "node2", "node3"];
const STEPS = stepsOf(
  readFileSync(`${import.meta.dir}/../../../packaging/docs/database.md`, "utf8"),
);
const PACKAGES =
  "adduser resource-agents postgresql perl python3 fence-agents-common curl bzip2 haproxy patroni python3-etcd etcd-server";

/** The lab's root with PostgreSQL and Patroni. PAF is installed after muster, which it needs in place of Pacemaker. */
export function databaseRoot(): string {
  const built = lab("rootfs", "pgdb", ...PACKAGES.split(" "));
  ensure(built.ok, built.out);
  const setup = join(LAB_DIR, `${process.env["LAB_ID"]}-database.sh`);
  writeFileSync(
    setup,
    `set -e; cat >/etc/resolv.conf <<'X'\n${readFileSync("/etc/resolv.conf", "utf8")}\nX
    NEEDRESTART_SUSPEND=1 apt-get -qq -y --no-install-recommends install resource-agents-paf >/dev/null
    rm /etc/resolv.conf; systemctl -q disable etcd patroni; pg_dropcluster 17 main`,
  );
  process.env["LAB_SETUP"] = setup;
  return "pgdb";
}

/** As Debian's package does, so that each node has a database system of its own. The client may connect. */
export function createDatabase(node: string): void {
  must(
    node,
    `pg_createcluster --start 17 main -- --no-sync &&
    echo 'host postgres app samenet trust' >>/etc/postgresql/17/main/pg_hba.conf`,
  );
}

export function setUpByGuide(nodes: readonly string[]): void {
  const steps = STEPS.filter(({ heading }) => /Set it up/.test(heading));
  for (const { command } of steps.filter((step) => !step.command.startsWith("apt")))
    for (const node of command.startsWith("systemctl") ? nodes : ["node1"])
      must(
        node,
        `cd /tmp; ${command.replaceAll("192.0.2.54", VIP).replace(/^muster apply/, "$& --yes")}`,
      );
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

export const BY_THE_GUIDE: Database = {
  name: "muster",
  nodes: NODES,
  addresses: [VIP],
  switchOver() {
    const next = NODES[(NODES.indexOf(primaryOf(NODES)!) + 1) % NODES.length];
    must("node3", `pcs resource move postgres-clone ${next} --promoted`);
  },
  isWhole: () => areInSync(NODES),
};
