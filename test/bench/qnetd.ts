/**
 * Our corosync-qnetd beside the original, both under the same load at the same time: pairs that connect
 * over TLS with certificates, and split and merge once a minute.
 * Usage: bun test/bench/qnetd.ts ROOT [CLUSTERS [SECONDS]]     ROOT is a Debian root with corosync-qnetd
 */
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ok } from "../../internal/foundations/base/mod.ts";
import type { DeviceSettings } from "../../internal/foundations/corosync-conf/mod.ts";
import { clock, random } from "../../internal/host/os/mod.ts";
import { newKey, newRequest, signRequest } from "../../internal/host/qdevice/authority.ts";
import { type Credentials, pemOf } from "../../internal/host/qdevice/certificate-store.ts";
import { CertificateStore, dialArbitrator } from "../../internal/host/qdevice/mod.ts";
import {
  ARBITRATOR_CERTIFICATES,
  DeviceClient,
  type RingView,
} from "../../internal/ring/qdevice/mod.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";

const [root = "", clusters = "500", seconds = "600"] = process.argv.slice(2);
const PERIOD_MS = 60_000;
const SPLIT_MS = 2_000;
const TICKS_PER_SECOND = 100;

const folder = mkdtempSync(join(tmpdir(), "muster-qnetd-"));
const database = join(folder, ARBITRATOR_CERTIFICATES);
cpSync(join(root, ARBITRATOR_CERTIFICATES), database, { recursive: true });
const libraries = join(root, "usr/lib/x86_64-linux-gnu");
const places = `nss_db_dir=${database},lock_file=${folder}/pid,local_socket_file=${folder}/sock`;
const COMMANDS = {
  muster: [musterBinary, "corosync-qnetd"],
  original: [
    join(libraries, "ld-linux-x86-64.so.2"),
    "--library-path",
    libraries,
    join(root, "usr/bin/corosync-qnetd"),
    "-S",
    places,
  ],
};

const servers = Object.entries(COMMANDS).map(([name, argv], at) => {
  const port = 25_470 + at;
  const child = Bun.spawn([...argv, "-f", "-l", "127.0.0.1", "-p", String(port)], {
    env: { MUSTER_ROOT: folder },
    stderr: "ignore",
    onExit(_, code, signal) {
      console.error(`The ${name} server has ended (${signal ?? code}): is port ${port} free?`);
      process.exit(1);
    },
  });
  return { name, port, child, latenciesMs: [] as number[], splits: 0, both: 0, lost: 0 };
});
process.on("exit", () => {
  for (const { child } of servers) child.kill();
  rmSync(folder, { recursive: true, force: true });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

function startPair(
  server: (typeof servers)[number],
  clusterName: string,
  credentials: Credentials,
) {
  const settings: DeviceSettings = {
    clusterName,
    host: "127.0.0.1",
    port: server.port,
    ipVersion: 4,
    tls: "required",
    algorithm: "ffsplit",
    tieBreaker: "lowest",
    keepActive: true,
    waitForAll: false,
    timeoutMs: 10_000,
    syncTimeoutMs: 30_000,
    heartbeatMs: 8_000,
    connectTimeoutMs: 8_000,
    heuristics: null,
  };
  let seq = 4;
  let splitMs: number | null = null;
  const view = (nodeId: number, members: number[]): RingView => ({
    nodeId,
    members,
    settings: ok(settings),
    configured: [1, 2],
    ring: { rep: members[0]!, seq },
    quorate: true,
    expectedVotes: 3,
  });
  const nodes = [1, 2].map(
    (nodeId) =>
      new DeviceClient(view(nodeId, [1, 2]), {
        clock,
        random,
        runCommand: () => () => {},
        log: { write: (_, text) => (server.lost += Number(text.startsWith("Lost"))) },
        dial: (given, events) => dialArbitrator(given, events, () => credentials),
        poll({ casts }, done) {
          setImmediate(done);
          if (casts !== true || splitMs === null) return;
          server.latenciesMs.push(performance.now() - splitMs);
          splitMs = null;
        },
      }),
  );
  const change = (members: (nodeId: number) => number[]): void => {
    seq += 4;
    for (const [at, node] of nodes.entries()) node.update(view(at + 1, members(at + 1)));
  };
  setInterval(async () => {
    change((nodeId) => [nodeId]);
    splitMs = performance.now();
    await Bun.sleep(SPLIT_MS);
    server.splits += 1;
    server.both += Number(nodes.every((node) => node.status.casts));
    splitMs = null;
    change(() => [1, 2]);
  }, PERIOD_MS);
}

function cpuSeconds(pid: number): number {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, "utf8")
    .split(") ")[1]!
    .split(" ")
    .slice(11, 13);
  return (Number(user) + Number(system)) / TICKS_PER_SECOND;
}

const [authority, key] = [new CertificateStore(database).pair("ca"), newKey()];
await Bun.sleep(3_000);
const begun = performance.now();
for (let at = 0; at < Number(clusters); at += 1) {
  const name = `cluster${at}`;
  const cert = (await signRequest(await newRequest(name, key), name, authority)).toString();
  for (const server of servers) {
    startPair(server, name, { ca: authority.certificate.toString(), cert, key: pemOf(key) });
    // So that their splits do not wait for each other in this process.
    await Bun.sleep(PERIOD_MS / Number(clusters) / servers.length);
  }
}
console.log(
  `${clusters} clusters have connected in ${((performance.now() - begun) / 1000).toFixed(0)} s`,
);
const before = servers.map(({ child }) => cpuSeconds(child.pid));
await Bun.sleep(Number(seconds) * 1000);

const [ours, theirs] = servers.map(({ child, latenciesMs, splits, both, lost }, at) => {
  const sorted = latenciesMs.toSorted((a, b) => a - b);
  const memory = readFileSync(`/proc/${child.pid}/status`, "utf8");
  return {
    "CPU seconds to start and connect": before[at]!,
    [`CPU seconds in ${seconds} s`]: cpuSeconds(child.pid) - before[at]!,
    "peak resident MiB": Number(/VmHWM:\s*(\d+)/.exec(memory)![1]) / 1024,
    "vote after a split, median ms": sorted[Math.floor(sorted.length * 0.5)]!,
    "vote after a split, 99th percentile ms": sorted[Math.floor(sorted.length * 0.99)]!,
    splits,
    "splits without a vote in 2 s": Math.max(0, splits - sorted.length),
    "splits with a vote on both sides": both,
    "connections lost": lost,
  };
});
console.log("| | muster | original | ratio |\n|---|---|---|---|");
for (const [name, value] of Object.entries(ours!)) {
  const other = theirs![name]!;
  const ratio = other === 0 ? "" : (value / other).toFixed(2);
  console.log(`| ${name} | ${+value.toFixed(1)} | ${+other.toFixed(1)} | ${ratio} |`);
}
process.exit(0);
