/** The sbd command with real processes. Files below MUSTER_ROOT stand in for disks and watchdog. */
import { afterEach, expect, test } from "bun:test";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { musterBinary, until, withCluster } from "../harness/sandbox-fixture.ts";
import { scratch } from "../harness/scratch.ts";

const DISK_BYTES = 1024 * 1024;
const at = scratch();
const watchers: Bun.Subprocess[] = [];
afterEach(() => {
  for (const watcher of watchers.splice(0)) watcher.kill("SIGKILL");
});

function put(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

function run(root: string, line: string, stdin = "") {
  const env = { MUSTER_ROOT: root, MUSTER_NODE: "node1" };
  const done = Bun.spawnSync([musterBinary, ...line.split(" ")], {
    env,
    stdin: Buffer.from(stdin),
  });
  return { code: done.exitCode, out: `${done.stdout}`, err: `${done.stderr}` };
}

/** A disk, a watchdog and sbd's file. The long timeout outlasts a loaded machine. */
function prepare(root: string): void {
  put(join(root, "dev/disk"), new Uint8Array(DISK_BYTES));
  put(join(root, "dev/dog"), "");
  put(join(root, "etc/default/sbd"), 'SBD_DEVICE="/dev/disk"\nSBD_WATCHDOG_DEV=/dev/dog\n');
  expect(run(root, "sbd -1 30 -2 0 create").code).toBe(0);
}

async function watch(root: string): Promise<Bun.Subprocess> {
  const env = { MUSTER_ROOT: root, MUSTER_NODE: "node1" };
  const watcher = Bun.spawn([musterBinary, "sbd", "-f", "watch"], { env, stderr: "ignore" });
  watchers.push(watcher);
  await until("it watches", 60_000, () => run(root, "sbd status").code === 0);
  return watcher;
}

test("create, allocate, message, list and dump print what the fence agents parse", () => {
  prepare(at());
  expect(run(at(), "sbd allocate node2").out).toEndWith(
    "Slot for node2 has been allocated on /dev/disk.\n",
  );
  expect(run(at(), "sbd message node2 test").code).toBe(0);
  expect(run(at(), "sbd list").out).toBe("0\tnode2\ttest\tnode1\n");
  expect(run(at(), "sbd dump None").out).toEndWith(
    "Number of slots    : 255\nSector size        : 512\nTimeout (watchdog) : 30\n" +
      "Timeout (allocate) : 0\nTimeout (loop)     : 1\nTimeout (msgwait)  : 60\n" +
      "==Header on disk /dev/disk is dumped\n",
  );
  expect(run(at(), "external/sbd", "action=list\nsbd_device=/dev/disk;\n").out).toBe("node2,\n");
  expect(run(at(), "external/sbd", "action=status\nsbd_device=/dev/disk\nplug=node2\n").code).toBe(
    0,
  );
  expect(run(at(), "external/sbd", "action=reboot\nplug=node3\n").code).toBe(1);
});

test("a foreign disk is written by nothing but create, which leaves one that is too small alone", () => {
  const content = Buffer.alloc(64 * 1024, "somebody's data");
  put(at("dev/other"), content);
  for (const command of [
    "allocate a",
    "message a clear",
    "ping a",
    "dump",
    "-s 1 -w /dev/null watch",
  ]) {
    const { code, err } = run(at(), `sbd -d /dev/other ${command}`);
    expect(code).toBe(1);
    expect(err).toContain("/dev/other has");
    expect(err).toEndWith("sbd failed; please check the logs.\n");
  }
  expect(run(at(), "sbd -d /dev/other dump").err).toContain("NOT dumped");
  expect(run(at(), "sbd -d /dev/other create").err).toContain("/dev/other is too small");
  expect(run(at(), "sbd -d /dev/other -1 60 -4 10 create").err).toContain("Nothing was written");
  expect(readFileSync(at("dev/other")).equals(content)).toBe(true);
});

test("listing the watchdogs opens none", () => {
  put(at("sys/class/watchdog/watchdog0/identity"), "Software Watchdog\n");
  put(at("dev/watchdog0"), "");
  expect(run(at(), "sbd query-watchdog").out).toBe(
    "\nDiscovered 1 watchdog devices:\n\n[1] /dev/watchdog0\nIdentity: Software Watchdog\n" +
      "Driver: softdog\nCAUTION: Not recommended for use with sbd.\n",
  );
  expect(readFileSync(at("dev/watchdog0"), "utf8")).toBe("");
});

test("the watcher feeds, admits no second one, disarms on SIGTERM and obeys a pill", async () => {
  prepare(at());
  const first = await watch(at());
  expect(run(at(), "sbd status").out).toMatch(/^Disk \/dev\/disk: (ok|slow), [\d.]+ ms$/m);
  expect(run(at(), "sbd ping LOCAL").err).toBe("");
  expect(run(at(), "sbd watch").err).toContain("another sbd or pacemakerd is feeding");
  first.kill("SIGTERM");
  expect(await first.exited).toBe(0);
  expect(readFileSync(at("dev/dog"), "utf8")).toBe("V");
  const second = await watch(at());
  const env = { MUSTER_ROOT: at() };
  watchers.push(Bun.spawn([musterBinary, "sbd", "message", "node1", "off"], { env }));
  expect(await second.exited).toBe(1);
  expect(readFileSync(at("dev/dog"), "utf8")).toBe("\noff\n");
}, 120_000);

test("the remote daemon reports to the watcher, and lets it disarm after an orderly stop", async () => {
  put(at("dev/dog"), "");
  put(at("etc/default/sbd"), "SBD_WATCHDOG_DEV=/dev/dog\nSBD_WATCHDOG_TIMEOUT=60\n");
  put(at("etc/pacemaker/authkey"), "k".repeat(256));
  const watcher = await watch(at());
  const env = { MUSTER_ROOT: at(), PCMK_remote_address: "127.162.0.9" };
  const daemon = Bun.spawn([musterBinary, "remoted"], { env, stderr: "ignore" });
  watchers.push(daemon);
  const report = at("run/muster/sbd-cluster.json");
  await until("it reports", 60_000, () => existsSync(report));
  const first = readFileSync(report, "utf8");
  await until("it reports again", 60_000, () => readFileSync(report, "utf8") !== first);
  daemon.kill("SIGTERM");
  expect(await daemon.exited).toBe(0);
  watcher.kill("SIGTERM");
  expect([await watcher.exited, readFileSync(at("dev/dog"), "utf8")]).toEqual([0, "V"]);
}, 120_000);

test(
  "the engine leaves the watchdog to a watcher, and keeps it from one that comes later",
  () =>
    withCluster({ nodes: 1, net: 162 }, async (cluster) => {
      const root = cluster.root("node1");
      prepare(root);
      const watcher = await watch(root);
      cluster.sandbox("kill", "node1", "engine");
      const disks = () => cluster.exec("node1", "attrd_updater", "-Q", "-n", "#sbd-disks").output;
      await until("the engine tells of the disk", 60_000, () => disks().includes("/dev/disk"));
      expect(run(root, "look metrics", "{}").out).toContain("muster_sbd_disk_latency_seconds{");
      expect(JSON.parse(run(root, "look overview", "{}").out).fencing).toMatchObject({
        livesOnDisks: true,
        sbd: [{ node: "node1", disks: [{ path: "/dev/disk" }] }],
      });
      run(root, "sbd message LOCAL exit");
      expect(await watcher.exited).toBe(0);
      expect(existsSync(join(root, "run/muster/sbd-watcher.json"))).toBe(false);
      cluster.sandbox("kill", "node1", "engine");
      const fed = () => readFileSync(join(root, "dev/dog"), "utf8") === "1";
      await until("the engine feeds", 60_000, fed);
      expect(run(root, "sbd watch").err).toContain("another sbd or pacemakerd is feeding");
    }),
  180_000,
);

test(
  "with a lease, a node without quorum is well only once no process of its program is left",
  () =>
    withCluster({ nodes: 3, net: 162 }, async (cluster) => {
      const pcs = (...words: string[]) =>
        expect(cluster.exec("node1", "pcs", ...words)).toMatchObject({ code: 0 });
      const fileOf = (node: string): string =>
        join(cluster.root(node), "run/muster/sbd-cluster.json");
      for (const node of ["node1", "node2", "node3"]) {
        put(join(cluster.root(node), "dev/dog"), "");
        put(
          join(cluster.root(node), "etc/default/sbd"),
          "SBD_WATCHDOG_DEV=/dev/dog\nSBD_WATCHDOG_TIMEOUT=120\n",
        );
        await watch(cluster.root(node));
        cluster.sandbox("kill", node, "engine");
        await until("the engine reports", 60_000, () => existsSync(fileOf(node)));
        await cluster.untilOnline(3, 60_000);
      }
      pcs("property", "set", "stonith-watchdog-timeout=240", "watchdog-lease=true", "--force");
      put(
        at("program"),
        `setsid -f sh -c 'echo $$ >${at("daemon")}; exec sleep 300'\nexec sleep 300\n`,
      );
      pcs(
        "resource",
        "create",
        "job",
        "ocf:muster:process",
        `command=sh ${at("program")}`,
        "--disabled",
      );
      pcs("constraint", "location", "job", "prefers", "node1");
      pcs("resource", "enable", "job", "--wait");
      const report = () => JSON.parse(readFileSync(fileOf("node1"), "utf8"));
      try {
        for (const node of ["node2", "node3"]) cluster.sandbox("kill", node);
        await until("it finds the daemon", 90_000, () => /has left a process/.test(report().doubt));
        expect(report().state).toBe("unwell");
      } finally {
        process.kill(Number(readFileSync(at("daemon"), "utf8")), "SIGKILL");
      }
      await until("it is well", 30_000, () => report().state === "well");
    }),
  300_000,
);
