import { mkdtempSync, rmSync } from "node:fs";
import { $ } from "bun";
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { leaderOf, must, on, peek, until } from "../../harness/machines.ts";
import { rest } from "../../harness/services.ts";
import { restartWith, runsOn } from "./common.ts";
import { addWatchdog, longestHunger, standStill, WATCHDOG_S } from "./watchdog.ts";

const STALL_S = 30;
const FOLDERS = "/var/lib/pacemaker /var/log/pacemaker /var/lib/corosync /var/log/corosync";

/** A file system of this check's own, mounted at `folder`: no other is ever frozen. */
async function withOwnDisk<T>(work: (folder: string, device: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync("/var/tmp/muster-disk-");
  await $`truncate -s 64M ${folder}/image && mkfs.ext4 -q ${folder}/image && mount -o loop ${folder}/image ${folder}`;
  try {
    return await work(folder, (await $`findmnt -nro MAJ:MIN ${folder}`.text()).trim());
  } finally {
    await $`umount -l ${folder}`;
    rmSync(folder, { recursive: true });
  }
}

function moveOnto(device: string, node: string): void {
  const mount = `mkdir /disk && mknod /dev/own b ${device.replace(":", " ")} && mount /dev/own /disk`;
  const { success, stderr } = Bun.spawnSync([
    "nsenter",
    "-t",
    leaderOf(node),
    "-m",
    "-p",
    "sh",
    "-c",
    mount,
  ]);
  ensure(success, stderr.toString());
  must(
    node,
    `set -e; for f in ${FOLDERS}; do d=/disk/${node}$f; mkdir -p $d; cp -a $f/. $d; mount --bind $d $f; done`,
  );
}

/** Seconds that the slower of two recoveries takes, while two changes wait for the disk. */
async function recoverDuringStall(folder: string): Promise<number> {
  await $`fsfreeze -f ${folder}`;
  // By itself, whatever becomes of this program.
  const thaw = Bun.spawn(["sh", "-c", `sleep ${STALL_S}; fsfreeze -u ${folder}`], {
    detached: true,
  });
  try {
    must("node1", "for i in 1 2; do systemd-run crm_attribute -n stalled$i -v yes; done");
    const seconds: number[] = [];
    for (const node of ["node1", "node2"]) {
      must(node, "rm /run/plain-kept");
      seconds.push(await until("recovered during the stall", () => runsOn(node, "kept"), 12));
    }
    return Math.max(...seconds);
  } finally {
    await thaw.exited;
  }
}

async function stall(cluster: Cluster, folder: string, device: string): Promise<string> {
  // The original's watchdog is sbd's, which needs a real device.
  const watched = cluster.stack === "reference" ? [] : cluster.nodes;
  for (const node of watched) addWatchdog(node);
  await restartWith(cluster, (node) => moveOnto(device, node));
  must("node1", "pcs resource create kept ocf:lab:plain op monitor interval=1s clone --wait");
  const recovery = await recoverDuringStall(folder).catch((error: Error) => error);
  await rest("node1");
  const hunger = Math.max(0, ...watched.map(longestHunger));
  ensure(hunger < WATCHDOG_S, `the watchdog was not fed for ${hunger.toFixed(1)} s`);
  if (recovery instanceof Error) throw recovery;
  ensure(cluster.fenced().length === 0, "a node was fenced");
  const stored = (node: string) =>
    peek(node, "root/var/lib/pacemaker/cib/cib.xml")?.includes("stalled2");
  await until("the changes are on disk", () => cluster.nodes.every(stored), 20);
  if (watched.length > 0) standStill("node2");
  return `recovered in ${recovery.toFixed(1)} s, unfed for ${hunger.toFixed(1)} s at most`;
}

async function linkedLog(cluster: Cluster): Promise<void> {
  const log = "/var/log/pacemaker/pacemaker.log";
  await restartWith(cluster, (node) =>
    must(node, `install -m 600 /dev/null /root/own; ln -sf /root/own ${log}`),
  );
  const file = must("node1", "stat -c '%U:%G %a %s' /root/own").trim();
  ensure(file === "root:root 600 0", `root's file is now ${file}`);
  for (const node of cluster.nodes) must(node, `rm ${log}`);
  await until("the log goes on", () => on("node1", `test -s ${log}`).ok, 20);
}

export const diskChecks: Check[] = [
  { name: "linked-log", run: linkedLog },
  {
    name: "disk-stall",
    spoils: true,
    run: (cluster) => withOwnDisk((...disk) => stall(cluster, ...disk)),
  },
];
