#!/usr/bin/env bun
/**
 * overload.ts STACK: programs on the nodes take the processors, the disk and the memory, while clients use the services. No node
 * may be reset, nothing may move, and the status has to come in time. muster has the cluster of `muster init`, with the examples
 * haproxy and postgresql; the originals have sbd with the same watchdogs, and haproxy. MINUTES (10) and BUSY (20 for each core) set the overload.
 */
import { existsSync, readFileSync } from "node:fs";
import { availableParallelism, loadavg } from "node:os";
import { join } from "node:path";
import { median } from "../../bench/median.ts";
import { primaryOf, Client as Writer } from "../databases/postgresql/client.ts";
import { createDatabase, databaseRoot, inSync } from "../databases/postgresql/guide.ts";
import { type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { install, labAsync, must, on } from "../harness/machines.ts";
import { withPackages } from "../harness/more-packages.ts";
import { addHardware, removeHardware, resets, WATCHDOG } from "../harness/watchdogs/hardware.ts";
import { setUpOriginals } from "../harness/watchdogs/original.ts";
import { CHECK, Client, NET, nowS, VIP } from "../harness/web-service/site.ts";

const MINUTES = Number(process.env["MINUTES"] ?? 10);
const BUSY = Number(process.env["BUSY"] ?? 20);
const STATUS_S = 5;
const ASK_EVERY_MS = 10_000;
const DATABASE = `${NET}.0.101`;
/** Of all nodes together. The programs leave only a part of it for the cache of files. */
const MEMORY_MB = 3_072;
const FILLED_SHARE = 0.88;
const MEMORY_GROUP = `/sys/fs/cgroup/memory/halab-${process.env["LAB_ID"]}`;

process.env["LAB_MEMORY"] = `${MEMORY_MB}M`;

function memoryMb(...fields: string[]): number {
  const figures = readFileSync(join(MEMORY_GROUP, "memory.stat"), "utf8");
  const bytes = fields.map((field) =>
    Number(new RegExp(`^${field} (\\d+)`, "m").exec(figures)![1]),
  );
  return bytes.reduce((sum, each) => sum + each) / 2 ** 20;
}

/** What the kernel cannot take back. */
const heldMb = (): number =>
  memoryMb("total_active_anon", "total_inactive_anon", "total_unevictable");

async function buildOurs(nodes: string[]): Promise<void> {
  for (const node of nodes) {
    createDatabase(node);
    must(node, "systemctl disable --now postgresql");
  }
  must(
    "node1",
    `set -e; echo lab | muster init ${nodes.join(" ")} --yes --watchdog ${WATCHDOG}
    muster example haproxy ${CHECK} address=${VIP} | muster apply - --yes --wait`,
  );
  must("node1", `muster example postgresql address=${DATABASE} | muster apply - --yes --wait`);
  await inSync(nodes, 300);
}

/** The operations and timeouts of `muster example haproxy`. */
function buildOriginals(nodes: string[]): void {
  setUpOriginals(nodes);
  must("node1", "pcs cluster start --all --wait=150");
  must(
    "node1",
    `set -e; pcs property set stonith-watchdog-timeout=20; pcs resource defaults update resource-stickiness=100
    pcs resource create haproxy systemd:haproxy op monitor interval=10s timeout=100s clone interleave=true
    pcs resource create address ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24
    pcs constraint colocation add address with haproxy-clone; crm_resource --wait`,
  );
}

/** The last start, stop, promotion or failure of each resource on each node. */
function history(nodes: string[]): string[] {
  const entries = `cibadmin -Q -o status | grep -oE '<lrm_rsc_op id="[^"]*_last_(failure_)?0".*transition-magic="[^"]*'`;
  const answer = nodes
    .values()
    .map((node) => on(node, entries))
    .find(({ ok }) => ok);
  return answer?.out.trim().split("\n") ?? [];
}

/** The cluster's daemons go first, and the services have no priority that the cluster has passed on. */
function ensurePriorities(node: string): void {
  const niceOf = (unit: string): string =>
    `ps -o ni= -p $(systemctl show --value -p MainPID ${unit})`;
  const values = must(
    node,
    `${niceOf("pacemaker")}; ${niceOf("pcsd")}; ps -o ni= -C postgres,haproxy | sort -u`,
  );
  ensure(
    values.trim().split(/\s+/).join() === "-15,-5,0",
    `the nice values on ${node} are ${values}`,
  );
}

interface Answer {
  seconds: number;
  text: string;
}

/** In a session of its own, as after a login. It is timed on the node, from the start of the command to its end. */
async function askStatus(node: string, command: string): Promise<Answer> {
  const { out } = await labAsync(
    "exec",
    node,
    `TIMEFORMAT='took %R'; time setsid --wait timeout 120 ${command}`,
  );
  return { seconds: Number(/^took (\S+)$/m.exec(out)?.[1] ?? Infinity), text: out };
}

/** What the check says of a busy node that does not answer in time. */
function withHungPcsd(): string {
  must("node3", "systemctl kill -s STOP pcsd");
  const { out } = on("node1", "muster check --timeout 5");
  must("node3", "systemctl kill -s CONT pcsd");
  return out;
}

async function overload({ stack, nodes }: Cluster): Promise<string> {
  const isOurs = stack === "local";
  await addHardware(nodes);
  await (isOurs ? buildOurs : buildOriginals)(nodes);
  using client = new Client();
  const writer = isOurs ? await Writer.start(primaryOf(nodes)!, [DATABASE]) : null;
  await client.served(60);
  if (isOurs) for (const node of nodes) ensurePriorities(node);
  const before = history(nodes);
  ensure(before.length > 0, "the cluster has no history");

  const processes = Math.ceil((BUSY * availableParallelism()) / nodes.length);
  const megabytes = Math.floor((FILLED_SHARE * MEMORY_MB - heldMb()) / nodes.length);
  install(nodes, "/root/overload.py", readFileSync(join(import.meta.dir, "overload.py"), "utf8"));
  for (const node of nodes)
    must(node, `systemd-run --unit overload python3 /root/overload.py ${processes} ${megabytes}`);
  const sinceS = nowS();
  console.log(`        the overload begins at ${new Date().toISOString()}`);
  const answers: Answer[] = [];
  while (nowS() < sinceS + 60 * MINUTES) {
    await Bun.sleep(ASK_EVERY_MS);
    const up = nodes.filter((node) => !resets().includes(node));
    if (up.length > 0)
      answers.push(
        await askStatus(up[answers.length % up.length]!, isOurs ? "muster status" : "pcs status"),
      );
  }
  const ofHungPcsd = isOurs && resets().length === 0 ? withHungPcsd() : "";
  const [load, filled] = [loadavg()[0]!, heldMb() / MEMORY_MB];
  const ended = nodes.filter(
    (node) => !on(node, "systemctl is-active overload && systemctl stop overload").ok,
  );
  const changes = history(nodes).filter((entry) => !before.includes(entry));
  writer?.stop();

  const seconds = answers.map((answer) => answer.seconds);
  const saying = (words: string): number =>
    answers.filter(({ text }) => text.includes(words)).length;
  const seen = [
    `load ${load.toFixed(0)}, memory ${(100 * filled).toFixed(0)} % full`,
    `reset: ${resets().join() || "none"}`,
    `${changes.length} operations or failures`,
    `${answers.length} times the status: median ${median(seconds)} s, longest ${Math.max(...seconds)} s`,
    `haproxy's longest gap ${client.longestOutage(sinceS).toFixed(1)} s`,
    ...(writer === null
      ? []
      : [
          `the database's ${writer.outageS(sinceS).toFixed(1)} s`,
          `a node was called slow ${saying("is slow to answer")} times`,
        ]),
  ].join("; ");
  console.log(`${answers.at(-1)?.text}\n${changes.join("\n")}`);
  ensure(resets().length === 0 && changes.length === 0, seen);
  ensure(ended.length === 0, `the overload has ended too early on ${ended}; ${seen}`);
  if (writer === null) return seen;
  ensure(Math.max(...seconds) <= STATUS_S, seen);
  ensure(
    saying("3 of 3 nodes online") === answers.length && saying("does not answer") === 0,
    `a node was called absent; ${seen}`,
  );
  ensure(/node3 is slow to answer, at a load of \d/.test(ofHungPcsd), ofHungPcsd);
  ensure(writer.lacking(primaryOf(nodes)!, writer.acknowledged()) === 0, "writes are lost");
  return seen;
}

function root(stack: string): string {
  if (stack === "local") return databaseRoot();
  withPackages("sbd");
  return stack;
}

if (existsSync(join(MEMORY_GROUP, ".."))) {
  process.on("exit", removeHardware);
  await runChecks({ nodes: 3, bare: true, root }, [{ name: "overload", run: overload }]);
  process.exit();
}
console.log("SKIPPED: the lab limits memory only with cgroup v1");
