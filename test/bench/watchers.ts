/**
 * `watchers.ts [BROWSERS] [SECONDS]`: what browsers cost pcsd, and whether ring and engine notice,
 * while a service moves every 10 s. A browser here is a client that asks over TLS as live.js does.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { TokenStore } from "../../internal/frontends/api/mod.ts";
import { callEngine } from "../../internal/host/clients/local-client.ts";
import { disk } from "../../internal/host/files/disk.ts";
import type { Ring } from "../../internal/reports/status/mod.ts";
import type { Cluster } from "../harness/cluster.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";
import { makeServices, nodeVariables } from "../harness/site.ts";

const [browsers = 200, seconds = 600] = process.argv.slice(2).map(Number);
const [NET, PORT] = [144, "22244"];
const token = crypto.randomUUID();
const ending = new AbortController();
const pageMs: number[] = [];
let lostContacts = 0;

async function get(path: string): Promise<Response> {
  const response = await fetch(`https://127.${NET}.0.11:${PORT}${path}`, {
    headers: { authorization: `Bearer ${token}` },
    tls: { rejectUnauthorized: false },
    signal: ending.signal,
  });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return response;
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
}

const view = (): Promise<number> => timed(async () => (await get("/")).text());
const ring = async (): Promise<Ring> => (await (await get("/api/v1/quorum")).json()) as Ring;

async function watch(): Promise<void> {
  for await (const chunk of (await get("/api/v1/events")).body!) {
    if (!Buffer.from(chunk).includes("id: ")) continue;
    pageMs.push(await view());
    await Bun.sleep(600);
  }
}

/** Browsers come one after another, and try again when they lose contact. */
async function browse(place: number): Promise<void> {
  await Bun.sleep(place * 50);
  while (!ending.signal.aborted) {
    await watch().catch(() => {});
    lostContacts += 1;
    await Bun.sleep(3_000);
  }
}

function spread(ms: number[]): string {
  const at = (share: number): string =>
    ms.toSorted((a, b) => a - b)[Math.floor(ms.length * share)]!.toFixed(1);
  return `median ${at(0.5)} ms, 99 % ${at(0.99)} ms`;
}

function usage(pid: number): { ticks: number; megabytes: number } {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").map(Number);
  return { ticks: fields[11]! + fields[12]!, megabytes: Math.round(fields[21]! / 256) };
}

async function measure(
  cluster: Cluster,
  pids: Record<string, number>,
  forSeconds: number,
): Promise<void> {
  const before = Object.entries(pids).map(([name, pid]) => ({ name, pid, ...usage(pid) }));
  const socketPath = join(cluster.root("node1"), "run/muster/engine.sock");
  const answerMs: number[] = [];
  const begun = performance.now();
  for (let i = 0; performance.now() < begun + forSeconds * 1000; i++) {
    if (i % 100 === 0)
      await cluster.execAsync("node1", "pcs", "node", i % 200 ? "unstandby" : "standby", "node2");
    answerMs.push(await timed(() => callEngine("info", {}, { socketPath })));
    await Bun.sleep(100);
  }
  for (const { name, pid, ticks } of before) {
    const now = usage(pid);
    console.log(
      `  ${name}: ${((now.ticks - ticks) / forSeconds).toFixed(1)} % of a core, ${now.megabytes} MB`,
    );
  }
  console.log(
    `  the engine answers: ${spread(answerMs)}; the ring is late: 99 % ${(await ring()).timing.lateness.p99Ms} ms`,
  );
}

await withCluster({ net: NET }, async (cluster) => {
  makeServices(cluster);
  const folder = join(cluster.root("node1"), "var/lib/pcsd");
  mkdirSync(folder, { recursive: true });
  new TokenStore(disk, join(folder, "pcs_users.conf")).add("hacluster", token, Date.now());
  const env = {
    ...nodeVariables(cluster, "node1"),
    PCSD_BIND_ADDR: `127.${NET}.0.11`,
    PCSD_PORT: PORT,
  };
  await using pcsd = Bun.spawn([cluster.muster, "pcsd"], { env });
  await until("pcsd answers", 60_000, () => ring().then(Boolean, () => false));
  const { id } = await ring();
  const pids = {
    ring: cluster.pid("node1", "ring")!,
    engine: cluster.pid("node1", "engine")!,
    pcsd: pcsd.pid,
  };
  console.log("nobody watches");
  await measure(cluster, pids, Math.min(seconds, 60));

  console.log(
    `the first view takes ${(await view()).toFixed()} ms, the next ${(await view()).toFixed()} ms`,
  );
  const follower = Number.parseInt(
    Bun.spawnSync(["pgrep", "-P", String(pcsd.pid)]).stdout.toString(),
    10,
  );
  console.log(`${browsers} browsers watch for ${seconds} s`);
  await Promise.race([
    measure(cluster, { ...pids, follower }, seconds),
    ...Array.from({ length: browsers }, (_, place) => browse(place)),
  ]);
  console.log(
    `  ${pageMs.length} pages: ${spread(pageMs)}; contact was lost ${lostContacts} times`,
  );
  if (lostContacts > 0) process.exitCode = 1;
  if ((await ring()).id !== id) throw new Error("a new ring has formed");
  ending.abort();
});
