/**
 * Do the daemons grow? A sandbox pair with an arbitrator, SBD and 20 resources goes through rounds of
 * changes, failures and queries, while a page is open. Exits with 1 if a daemon grows or ends.
 * Usage: bun test/bench/soak.ts [ROUNDS]
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { askControl } from "../../internal/host/qdevice/mod.ts";
import { Cluster } from "../harness/cluster.ts";
import { distFolder } from "../harness/debian-root.ts";
import { median } from "./median.ts";

/** The runtime compiles the engines' code for about 400 rounds, which must be over before the first figure is taken. */
const ROUNDS = Number(process.argv[2] ?? 1200);
/** For the page and the arbitrator, whose code is compiled only after some thousand requests. */
const REQUESTS_PER_ROUND = 10;
const RESOURCES = 20;
/** A line of progress gives the medians over this many rounds. */
const PROGRESS_ROUNDS = 100;
/** Memory rises and falls with garbage collection, so each figure is the median over this part of the run. */
const WINDOW = 1 / 6;
const MOST_GROWTH = 0.1;
const MOST_ENGINE_MB = 150;
/** In a sandbox, `serve-page` runs the server of pcsd. */
const DAEMON = /\0(ring|engine|serve-page|corosync-qdevice|corosync-qnetd)\0/;

const scratch = mkdtempSync(join(tmpdir(), "muster-soak-"));
const cluster = new Cluster(join(distFolder(), "muster"), join(scratch, "sandbox"), "132");

async function run(node: string, line: string): Promise<void> {
  const { code, output } = await cluster.execAsync(node, ...line.split(" "));
  if (code !== 0) throw new Error(`'${line}' ended with ${code}: ${output}`);
}

/** Files stand in for the disk and the watchdog. The engine finds the watcher when it starts again. */
async function startSbd(): Promise<Bun.Subprocess> {
  const root = cluster.root("node2");
  for (const folder of ["dev", "etc/default"]) mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, "dev/disk"), new Uint8Array(1024 * 1024));
  writeFileSync(join(root, "dev/dog"), "");
  writeFileSync(join(root, "etc/default/sbd"), "SBD_DEVICE=/dev/disk\nSBD_WATCHDOG_DEV=/dev/dog\n");
  await run("node2", "sbd -1 60 -2 0 create");
  const env = { MUSTER_ROOT: root, MUSTER_NODE: "node2" };
  const watcher = Bun.spawn([cluster.muster, "sbd", "-f", "watch"], { env, stderr: "ignore" });
  await Bun.sleep(5_000);
  cluster.sandbox("kill", "node2", "engine");
  await Bun.sleep(15_000);
  return watcher;
}

/** Logs in and listens for events, as a browser does. Returns the function that loads the page again. */
async function openPage(): Promise<() => Promise<void>> {
  const link = cluster.sandbox("page").trim();
  const tls = { rejectUnauthorized: false };
  const login = await fetch(link, { tls, redirect: "manual" });
  const cookie = login.headers
    .getSetCookie()
    .map((each) => each.split(";")[0])
    .join("; ");
  const get = async (path: string): Promise<void> => {
    const response = await fetch(new URL(path, link), {
      tls,
      headers: { cookie },
      redirect: "manual",
    });
    if (!response.ok) throw new Error(`${path} was answered with ${response.status}`);
    await response.body!.pipeTo(new WritableStream());
  };
  const listen = (): void =>
    void get("/api/v1/events").then(listen, ({ message }) => problems.push(message));
  listen();
  return () => get("/");
}

async function round(number: number): Promise<void> {
  const node = `node${1 + (number % 2)}`;
  await run(node, `pcs resource create job${number} ocf:pacemaker:Dummy`);
  await run(node, `crm_resource --fail -r r${number % RESOURCES} -N ${node}`);
  await run(node, `attrd_updater -n load -U ${number}`);
  await run(node, `pcs resource delete job${number}`);
  for (const query of ["crm_mon -1", "cibadmin -Q", "corosync-quorumtool -s"])
    await run(node, query);
  await run("arbitrator", "corosync-qnetd-tool -l");
  await run(node, "pcs resource cleanup");
}

async function askSmallDaemons(loadPage: () => Promise<void>): Promise<void> {
  const socket = join(cluster.root("arbitrator"), "run/corosync-qnetd/corosync-qnetd.sock");
  for (let request = 0; request < REQUESTS_PER_ROUND; request++) {
    const status = await askControl(socket, "status");
    if (!status.ok) throw new Error(`the arbitrator does not answer: ${status.error}`);
    await loadPage();
  }
}

function daemons(sbd: number): Map<string, number> {
  const found = new Map([["node2 sbd", sbd]]);
  for (const pid of cluster.leftovers()) {
    const name = DAEMON.exec(readFileSync(`/proc/${pid}/cmdline`, "latin1"))?.[1];
    const node = /MUSTER_SANDBOX_NODE=[^\0]*\/(\w+)/.exec(
      readFileSync(`/proc/${pid}/environ`, "latin1"),
    )?.[1];
    if (name !== undefined) found.set(`${node} ${name}`, pid);
  }
  return found;
}

/** Without the pages of the executable, which all processes share. */
function privateMegabytes(pid: number): number {
  return (
    Number.parseInt(readFileSync(`/proc/${pid}/status`, "utf8").split("RssAnon:")[1]!, 10) / 1024
  );
}

function report(name: string, samples: number[]): void {
  const before = (part: number): number =>
    median(samples.slice((part - WINDOW) * samples.length, part * samples.length));
  const [half, end, peak] = [before(0.5), before(1), Math.max(...samples)];
  const growth = end / half - 1;
  const sizes = [half, end, peak].map((size) => `${size.toFixed(0)} MB`);
  console.log(`| ${[name, ...sizes, `${(100 * growth).toFixed(0)} %`].join(" | ")} |`);
  if (!(growth <= MOST_GROWTH)) problems.push(`${name} has grown`);
  if (name.endsWith("engine") && peak > MOST_ENGINE_MB) problems.push(`${name} is too large`);
}

const problems: string[] = [];
let watcher: Bun.Subprocess | undefined;
process.on("exit", () => {
  watcher?.kill("SIGKILL");
  cluster.sandbox("down");
  rmSync(scratch, { recursive: true });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

cluster.sandbox("up", "--nodes", "2", "--qdevice", "--net", cluster.net);
await run("node1", "pcs property set stonith-enabled=false load-threshold=0%");
watcher = await startSbd();
const loadPage = await openPage();
const watched = [...daemons(watcher.pid)].map(([name, pid]) => ({
  name,
  pid,
  samples: [] as number[],
}));
for (let at = 0; at < RESOURCES; at++)
  await run("node1", `pcs resource create r${at} ocf:pacemaker:Dummy op monitor interval=30s`);
console.log(`round, minute, and MB of ${watched.map(({ name }) => name).join(", ")}`);
for (let number = 1; number <= ROUNDS; number++) {
  await Promise.all([round(number), askSmallDaemons(loadPage)]);
  for (const { pid, samples } of watched) samples.push(privateMegabytes(pid));
  if (number % PROGRESS_ROUNDS > 0) continue;
  const sizes = watched.map(({ samples }) => median(samples.slice(-PROGRESS_ROUNDS)).toFixed(1));
  console.log(number, (performance.now() / 60_000).toFixed(1), sizes.join(" "));
}
console.log();
console.log("| daemon | at half time | at the end | peak | growth |\n|---|---|---|---|---|");
for (const { name, samples } of watched) report(name, samples);
for (const problem of problems) console.log(`FAILED: ${problem}`);
process.exit(problems.length === 0 ? 0 : 1);
