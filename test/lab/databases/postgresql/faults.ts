/** The faults that database-faults.ts draws. Each also ends its cause, as an electrician would, but types no command. */
import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { ensure } from "../../harness/checks.ts";
import { LAB, lab, must, on, peek, until } from "../../harness/machines.ts";
import { type Client, LAB_STATE, primaryOf, sql } from "./client.ts";
import { copiesOn, NODES } from "./guide.ts";

export interface Scene {
  client: Client;
  primary: string;
  /** In a random order. */
  standbys: [string, ...string[]];
  /** From 0 to 1. */
  random(): number;
}

/** For a failover by unproven watchdogs on a busy machine. */
export const LIMIT_S = 300;
const DISK_SIZE = "4g";

const diskOf = (node: string): string => join(LAB_STATE, node, "root/var/lib/postgresql");
export const isOn = (node: string): boolean => peek(node, "comm") !== null;
export const pause = ({ random }: Scene, mostS: number): Promise<void> =>
  Bun.sleep(random() * mostS * 1000);

function host(...words: string[]): void {
  const { success, stderr } = Bun.spawnSync(words);
  ensure(success, `${words.join(" ")}: ${stderr}`);
}

/** Gives the database a file system of its own, which can fill up and outlasts a power cut. */
export function addDisk(node: string): void {
  lab("stop", node);
  host("mount", "-t", "tmpfs", "-o", `size=${DISK_SIZE},mode=755`, "database", diskOf(node));
  lab("boot", node);
  must(node, "chown postgres: /var/lib/postgresql");
}

/** A watchdog loses its power too. */
export async function powerOff(...nodes: string[]): Promise<void> {
  const kills = nodes.map((node) => Bun.spawn([LAB, "kill", node], { env: process.env }).exited);
  await Promise.all(kills);
  for (const node of nodes) appendFileSync(join(LAB_STATE, "fence", `${node}.watchdog`), "V");
}

export function powerOn(...nodes: string[]): void {
  for (const node of nodes) if (!isOn(node)) lab("boot", node);
}

/** Until the node's next boot, or `speedUp`. */
export function slowDown(node: string, kilobytes: number): void {
  const limit = kilobytes === 0 ? "" : `limit rate over ${kilobytes} kbytes/second`;
  must(
    node,
    `nft 'add table inet slow; add chain inet slow in { type filter hook input priority 0; }; add rule inet slow in tcp sport 5432 ${limit} drop'`,
  );
}

export function speedUp(node: string): void {
  on(node, "nft delete table inet slow");
}

/** Writes to the log without waiting for a standby. */
export function writeLog(primary: string, megabytes: number): void {
  sql(
    primary,
    `set synchronous_commit = local; select count(pg_logical_emit_message(true, 'bulk', repeat('x', 1000000))) from generate_series(1, ${megabytes})`,
  );
}

export async function promoted({ standbys }: Scene): Promise<string> {
  const signal = (node: string): string => join(diskOf(node), "17/main/standby.signal");
  const find = (): string | undefined => standbys.find((node) => !existsSync(signal(node)));
  await until("a promotion", () => find() !== undefined, LIMIT_S, 100);
  return find()!;
}

/** The first standby then lacks acknowledged writes. */
async function makeStale(scene: Scene): Promise<void> {
  slowDown(scene.standbys[0], 50);
  writeLog(scene.primary, 12);
  await scene.client.writes(LIMIT_S);
  await pause(scene, 12);
}

/** The primary then has changes that no standby has. Returns the time of the crash. */
export async function crashAhead({
  primary,
  standbys,
}: {
  primary: string;
  standbys: string[];
}): Promise<number> {
  for (const node of standbys) slowDown(node, 0);
  writeLog(primary, 2);
  const crashedS = Date.now() / 1000;
  await powerOff(primary);
  for (const node of standbys) speedUp(node);
  return crashedS;
}

/** So that so many mebibytes are free. Without a number, the disk gets its first size. */
export function resizeDisk(node: string, freeMebibytes?: number): void {
  const [used] = `${Bun.spawnSync(["du", "-sk", diskOf(node)]).stdout}`.split("\t");
  const size = freeMebibytes === undefined ? DISK_SIZE : `${Number(used) + freeMebibytes * 1024}k`;
  host("mount", "-o", `remount,size=${size}`, diskOf(node));
}

async function fillDisk(scene: Scene, node: string): Promise<void> {
  const filler = join(diskOf(node), "filler");
  resizeDisk(node, 64);
  const postmaster = (): string => on(node, "pgrep -ox postgres").out;
  const before = postmaster();
  const hasEnded = (): boolean => {
    // A checkpoint can free some room, which the log would then go on using.
    Bun.spawnSync(["dd", "if=/dev/zero", `of=${filler}`, "bs=1M", "oflag=append", "conv=notrunc"]);
    writeLog(scene.primary, 16);
    return postmaster() !== before;
  };
  await until("the full disk ends the server", hasEnded, LIMIT_S, 1000);
  await scene.client.writes(LIMIT_S);
  await pause(scene, 15);
  rmSync(filler);
  resizeDisk(node);
}

/** The database has to return with the first two. */
async function bootInOrder(scene: Scene, first: string): Promise<string> {
  const others = NODES.filter((node) => node !== first);
  const [second, third] = scene.random() < 0.5 ? others : others.reverse();
  powerOn(first);
  await pause(scene, 10);
  powerOn(second!);
  await scene.client.writes(LIMIT_S);
  return `booted ${first}, ${second}, ${third}`;
}

const MAIN_PROCESS = "$(head -n 1 /var/lib/postgresql/17/main/postmaster.pid)";

/** Stops the server's main process, or all of them, by a signal. The cluster has to end it. */
export async function hang(node: string, isWhole: boolean): Promise<string> {
  const pid = must(node, `echo ${MAIN_PROCESS}`).trim();
  must(node, `kill -STOP ${pid} ${isWhole ? `$(pgrep -P ${pid})` : ""}`);
  const seconds = await until("its end", () => !on(node, `kill -0 ${pid}`).ok, LIMIT_S, 500);
  return `${isWhole ? "all processes" : "the main process"}, ended after ${seconds.toFixed(0)} s`;
}

/** The primary then has no more than its slots keep of the earlier log. */
function writeOn(primary: string): void {
  for (let round = 0; round < 2; round++) {
    writeLog(primary, 70);
    sql(primary, "checkpoint");
  }
}

/** What is still off afterwards is powered on. A text says what happened. */
export type Faults = Record<string, (scene: Scene) => Promise<string | undefined>>;

/** Those that any cluster has to bear. */
export const COMMON_FAULTS: Faults = {
  async "server-is-killed"(scene) {
    const node = scene.random() < 0.7 ? scene.primary : scene.standbys[0];
    must(node, `kill -9 ${MAIN_PROCESS}`);
    await Bun.sleep(2000);
    return `on ${node}`;
  },
  "primary-hangs": ({ primary, random }) => hang(primary, random() < 0.5),
  async "primary-reboots"({ primary }) {
    await shutDown(primary);
  },
  async "bulk-load"({ primary, standbys, client }) {
    const before = copiesOn(...standbys);
    for (const node of standbys) slowDown(node, 3000);
    writeOn(primary);
    await Bun.sleep(10_000);
    for (const node of standbys) speedUp(node);
    await client.writes(LIMIT_S);
    const fromArchive = "grep -c 'restored log file' /var/log/postgresql/postgresql-17-main.log";
    ensure(copiesOn(...standbys) === before, "a standby has lost its log, and was copied");
    return `files from the archive so far: ${standbys.map((node) => on(node, fromArchive).out.trim())}`;
  },
  async "primary-returns-late"({ primary, standbys, client, random }) {
    await powerOff(primary);
    await client.writes(LIMIT_S);
    const [next, losesSlot] = [primaryOf(standbys)!, random() < 0.6];
    // As after an hour.
    if (losesSlot) sql(next, `select pg_drop_replication_slot('muster_standby_${primary}')`);
    writeOn(next);
    return losesSlot ? "its slot has ended" : "its slot has kept the log";
  },
};

export async function shutDown(node: string): Promise<void> {
  on(node, "systemctl --no-block poweroff");
  await until("it is off", () => !isOn(node), LIMIT_S);
  await powerOff(node);
}

/** Those of three nodes. */
export const FAULTS: Faults = {
  ...COMMON_FAULTS,
  async "primary-crashes"(scene) {
    await crashAhead(scene);
    if (scene.random() < 0.5) await scene.client.writes(LIMIT_S);
  },
  async "standby-crashes"(scene) {
    await powerOff(scene.standbys[0]);
    await pause(scene, 10);
  },
  async "two-primaries-crash"(scene) {
    await crashAhead(scene);
    const next = await promoted(scene);
    await pause(scene, 1);
    await powerOff(next);
    powerOn(scene.primary);
    await scene.client.writes(LIMIT_S);
    return `then ${next}`;
  },
  async "crash-during-rewind"(scene) {
    await crashAhead(scene);
    await scene.client.writes(LIMIT_S);
    const source = primaryOf(scene.standbys)!;
    const mark = join(diskOf(scene.primary), "17/main.muster/rewind");
    const isRewinding = (): boolean => existsSync(mark) && readFileSync(mark, "utf8") === "begun\n";
    powerOn(scene.primary);
    slowDown(scene.primary, 2000);
    await until("a rewind", isRewinding, LIMIT_S, 50);
    await pause(scene, 2);
    const victim = scene.random() < 0.7 ? scene.primary : source;
    await powerOff(victim);
    ensure(isRewinding(), "the rewind was not interrupted");
    speedUp(scene.primary);
    return victim === source ? "its source crashed" : "the node crashed";
  },
  async "crash-with-lagging-standby"(scene) {
    await makeStale(scene);
    await powerOff(scene.primary);
    await promoted(scene);
    speedUp(scene.standbys[0]);
    await scene.client.writes(LIMIT_S);
  },
  async "crash-within-a-long-record"(scene) {
    for (const node of scene.standbys) slowDown(node, 4000);
    const record = "select pg_logical_emit_message(true, 'long', repeat('x', 70000000))";
    sql(scene.primary, `set synchronous_commit = local; ${record}`);
    const hasBegun = "select pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() > 17000000";
    const haveBegun = (): boolean =>
      scene.standbys.every((node) => sql(node, hasBegun).out === "t\n");
    await until("both standbys have a part of it", haveBegun, 60);
    await powerOff(scene.primary);
    for (const node of scene.standbys) speedUp(node);
    await scene.client.writes(LIMIT_S);
  },
  "primary-disk-full": async (scene) => void (await fillDisk(scene, scene.primary)),
  "standby-disk-full": async (scene) => void (await fillDisk(scene, scene.standbys[0])),
  async "power-cut-stale-standby-first"(scene) {
    await makeStale(scene);
    await powerOff(...NODES);
    return bootInOrder(scene, scene.standbys[0]);
  },
  async "power-cut-former-primary-first"(scene) {
    await crashAhead(scene);
    await scene.client.writes(LIMIT_S);
    await pause(scene, 8);
    await powerOff(...scene.standbys);
    return bootInOrder(scene, scene.primary);
  },
  async "primary-is-cut-off"(scene) {
    lab("cut", scene.primary);
    await promoted(scene);
    lab("heal", scene.primary);
  },
  async "primary-loses-its-data"(scene) {
    await powerOff(scene.primary);
    rmSync(join(diskOf(scene.primary), "17/main"), { recursive: true });
  },
};
