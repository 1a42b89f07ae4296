/** A disk that all machines have. They share one kernel, so a power cut does not empty its cache. */
import { mkdtempSync, rmSync } from "node:fs";
import { basename } from "node:path";
import { $ } from "bun";
import { must } from "./machines.ts";

export async function shareDisk(nodes: readonly string[], path: string): Promise<void> {
  const entry = `b ${path} 600 - - - ${await loopDevice()}`;
  const file = `/etc/tmpfiles.d/${basename(path)}-disk.conf`;
  for (const node of nodes) must(node, `echo ${entry} >${file}; systemd-tmpfiles --create ${file}`);
}

/** MAJOR:MINOR of an empty file system that lasts as long as this program. */
async function loopDevice(): Promise<string> {
  const folder = mkdtempSync("/var/tmp/muster-disk-");
  await $`truncate -s 512M ${folder}/image && mkfs.ext4 -q ${folder}/image`;
  const device = (await $`losetup --find --show ${folder}/image`.text()).trim();
  rmSync(folder, { recursive: true });
  process.on("exit", () => Bun.spawnSync(["losetup", "--detach", device]));
  return (await $`losetup -nO MAJ:MIN ${device}`.text()).trim();
}
