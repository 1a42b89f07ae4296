/**
 * How regularly the SBD watcher feeds a FIFO while it reads three loop devices, and what that costs.
 * Run it while the machine is busy. Needs root; the namespaces keep the watcher off this machine's files.
 * Usage: unshare --mount --pid --fork --mount-proc bun test/bench/sbd-feeding.ts dist/muster [SECONDS]
 */
import { openSync, readFileSync, readSync } from "node:fs";
import { loadavg } from "node:os";
import { $ } from "bun";
import { ensure } from "../lab/harness/checks.ts";

const [muster = "", seconds = "600"] = process.argv.slice(2);
const FIFO = "/run/watchdog";
const TICKS_PER_SECOND = 100;

ensure(process.pid === 1, "run this through unshare, as the head of the file says");
await $`mount -t tmpfs tmpfs /run && mount -t tmpfs tmpfs /var/log && mkfifo ${FIFO}`;
const disks: string[] = [];
for (const image of ["/run/1", "/run/2", "/run/3"]) {
  const loop = (await $`truncate -s 4M ${image} && losetup --find --show ${image}`.text()).trim();
  // While it is open here, detaching only marks it: it goes with its last user.
  openSync(loop, "r");
  await $`losetup --detach ${loop}`;
  disks.push("-d", loop);
}
await $`${muster} sbd ${disks} create`.quiet();
const fifo = openSync(FIFO, "r+");
const watcher = Bun.spawn([muster, "sbd", ...disks, "-w", FIFO, "-Z", "-Z", "-f", "watch"]);
const feeding = (): string => {
  const bytes = Buffer.alloc(64);
  return bytes.toString("latin1", 0, readSync(fifo, bytes));
};
feeding();
// The reader must not be the one that is late.
await $`chrt --fifo --pid 50 1`;

const children = readFileSync(`/proc/${watcher.pid}/task/${watcher.pid}/children`, "utf8");
const pids = [watcher.pid, ...children.trim().split(" ").map(Number)];
const cpuSeconds = (pid: number): number => {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ");
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
};
const megabytes = (pid: number, field: string): string => {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return (Number(new RegExp(`${field}:\\s+(\\d+)`).exec(status)![1]) / 1024).toFixed(1);
};
const before = pids.map((pid) => ({ cpu: cpuSeconds(pid), own: megabytes(pid, "RssAnon") }));
const loads: number[] = [];
let longestMs = 0;
feeding();
for (let lastMs = performance.now(), endMs = lastMs + 1000 * Number(seconds); lastMs < endMs; ) {
  ensure(/^1+$/.test(feeding()), "the watcher has given up");
  longestMs = Math.max(longestMs, performance.now() - lastMs);
  lastMs = performance.now();
  loads.push(loadavg()[0]!);
}
const range = `${Math.min(...loads).toFixed(0)} to ${Math.max(...loads).toFixed(0)}`;
console.log(`${loads.length} feedings in ${seconds} s at a load of ${range}`);
console.log(`longest gap ${longestMs.toFixed(0)} ms`);
for (const [at, pid] of pids.entries()) {
  const share = (100 * (cpuSeconds(pid) - before[at]!.cpu)) / Number(seconds);
  console.log(
    `${at === 0 ? "watcher" : `disk ${at}`}: ${share.toFixed(2)} % of a core, own memory ` +
      `${before[at]!.own} to ${megabytes(pid, "RssAnon")} MB, shared files ${megabytes(pid, "RssFile")} MB`,
  );
}
process.exit(0);
