/**
 * Does a ring grow under faults? A sandbox of three nodes with 30 resources goes through random cuts, pauses,
 * crashes, failures and changes. Exits with 1 if a ring grows by more than a tenth after its first five minutes.
 * A ring's size is the median of five minutes, since a single sample includes up to 5 MB that await the garbage collector.
 * Usage: bun test/bench/ring-growth.ts [MINUTES [SEED]]
 */
import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster } from "../harness/cluster.ts";
import { distFolder } from "../harness/debian-root.ts";
import { SeededRandom } from "../simulator/world/random.ts";
import { median } from "./median.ts";

const MINUTES = Number(process.argv[2] ?? 60);
const WINDOW_MINUTES = 5;
const MOST_GROWTH = 0.1;
const RESOURCES = 30;
const NODES = ["node1", "node2", "node3"];
/** Only this node loses its ring, so that the other two rings live through the whole run. */
const MORTAL = "node3";

if (!(MINUTES > WINDOW_MINUTES)) throw new Error(`Give more than ${WINDOW_MINUTES} minutes.`);

const random = new SeededRandom(Number(process.argv[3] ?? 1));
const scratch = mkdtempSync(join(tmpdir(), "muster-ring-growth-"));
const cluster = new Cluster(join(distFolder(), "muster"), join(scratch, "sandbox"), "133");

/** A command may fail, since the cluster is often in the middle of a recovery. */
async function attempt(node: string, line: string): Promise<void> {
  await cluster.execAsync(node, "timeout", "20", ...line.split(" "));
}

async function forAWhile(begin: string[], end: string[]): Promise<void> {
  cluster.sandbox(begin[0]!, ...begin.slice(1));
  await Bun.sleep(random.between(500, 6000));
  cluster.sandbox(end[0]!, ...end.slice(1));
}

/** The descriptions are new each time, and make the CIB as large as that of some hundred resources. */
function resourceFile(): string {
  const resources = Array.from(
    { length: RESOURCES },
    (_, at) =>
      `<primitive id="r${at}" class="ocf" provider="pacemaker" type="Dummy" description="${random.uuid().repeat(300)}">
        <operations><op id="r${at}-monitor" name="monitor" interval="10s"/></operations>
      </primitive>`,
  );
  const file = join(scratch, "resources.xml");
  writeFileSync(file, `<resources>${resources.join("")}</resources>`);
  return file;
}

const FAULTS: ((node: string) => Promise<unknown> | unknown)[] = [
  (node) => forAWhile(["cut", node], ["heal"]),
  (node) => forAWhile(["cut", node, random.pick(NODES.filter((one) => one !== node))], ["heal"]),
  (node) => forAWhile(["pause", node], ["resume", node]),
  (node) => cluster.pid(node, "engine") !== null && cluster.sandbox("kill", node, "engine"),
  () => forAWhile(["kill", MORTAL], ["boot", MORTAL]),
  (node) => attempt(node, `crm_resource --fail -r r${random.between(0, RESOURCES - 1)} -N ${node}`),
  (node) => attempt(node, "pcs resource refresh"),
  (node) => attempt(node, "muster status"),
  (node) => attempt(node, `cibadmin --replace --scope resources --xml-file ${resourceFile()}`),
  async (node) => {
    await attempt(node, `pcs node standby ${node}`);
    await Bun.sleep(2000);
    await attempt(node, `pcs node unstandby ${node}`);
  },
];

/** In MB. Only `own`, without the executable's pages, tells of growth: the kernel unmaps those at times. */
type Size = { resident: number; own: number };

/** The medians of the five samples that begin at an index. */
function sizeFrom(samples: Size[], from: number): Size {
  const window = samples.slice(from, from + WINDOW_MINUTES);
  return {
    resident: median(window.map(({ resident }) => resident)),
    own: median(window.map(({ own }) => own)),
  };
}

function sizeOf(pid: number): Size {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  const field = (name: string): number => Number.parseInt(status.split(`${name}:`)[1]!, 10) / 1024;
  return { resident: field("VmRSS"), own: field("RssAnon") };
}

/** A real cluster has knet and encrypts its traffic, which a sandbox does not. */
async function useKnet(): Promise<void> {
  const key = randomBytes(256);
  for (const node of NODES) {
    cluster.sandbox("kill", node);
    const folder = join(cluster.root(node), "etc/corosync");
    const settings = readFileSync(join(folder, "corosync.conf"), "utf8").replace(
      "transport: udpu",
      "transport: knet\n    crypto_cipher: aes256\n    crypto_hash: sha256",
    );
    writeFileSync(join(folder, "corosync.conf"), settings);
    writeFileSync(join(folder, "authkey"), key, { mode: 0o400 });
  }
  for (const node of NODES) cluster.sandbox("boot", node);
  await cluster.untilOnline(NODES.length, 60_000);
}

process.on("exit", () => {
  cluster.sandbox("down");
  rmSync(scratch, { recursive: true });
});
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

cluster.up(NODES.length);
await useKnet();
for (const line of [
  "pcs property set stonith-enabled=false load-threshold=0%",
  `cibadmin --replace --scope resources --xml-file ${resourceFile()}`,
])
  cluster.sandbox("exec", "node1", "--", ...line.split(" "));

const rings = NODES.filter((node) => node !== MORTAL).map((node) => ({
  node,
  pid: cluster.pid(node, "ring")!,
  samples: [] as Size[],
}));
const begun = performance.now();
let faults = 0;
console.log("minute, faults, and each ring's MB (without the executable's pages)");
for (let minute = 1; minute <= MINUTES; minute++) {
  for (; performance.now() - begun < minute * 60_000; faults++) {
    await random.pick(FAULTS)(random.pick(NODES));
    await Bun.sleep(random.between(1000, 6000));
  }
  const sizes = rings.map((ring) => {
    const { resident, own } = sizeOf(ring.pid);
    ring.samples.push({ resident, own });
    return `${resident.toFixed(1)} (${own.toFixed(1)})`;
  });
  console.log(minute, faults, sizes.join(" "));
}
console.log(
  "\n| ring | in the first five minutes | most growth since | share |\n|---|---|---|---|",
);
for (const { node, samples } of rings) {
  const settled = sizeFrom(samples, 0);
  const later = samples.slice(WINDOW_MINUTES).map((_, at) => sizeFrom(samples, at + 1).own);
  const mostGrowth = Math.max(...later) - settled.own;
  const share = mostGrowth / settled.resident;
  const figures = [settled.resident, mostGrowth].map((size) => `${size.toFixed(1)} MB`);
  console.log(`| ${node} | ${figures.join(" | ")} | ${(100 * share).toFixed(1)} % |`);
  if (!(share <= MOST_GROWTH)) process.exitCode = 1;
}
process.exit();
