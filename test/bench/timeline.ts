/**
 * The processor time of `muster incident timeline` on the DC after 50 incidents, and with a full store of
 * older events. MUSTER_RELEASED names an earlier executable to compare with. Usage: bun test/bench/timeline.ts
 */
import { readFileSync, writeFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { LARGEST_STORE_BYTES } from "../../internal/host/daemon/mod.ts";
import { Paths } from "../../internal/host/os/mod.ts";
import { musterBinary, withCluster } from "../harness/sandbox-fixture.ts";

const [INCIDENTS, RESOURCES, DAY_MS] = [50, 20, 86_400_000];
const RELEASED = process.env["MUSTER_RELEASED"];

function seconds(binary: string, root: string): number {
  const done = Bun.spawnSync([binary, "incident", "timeline"], { env: { MUSTER_ROOT: root } });
  if (!done.stdout.includes("Simulated failure")) throw new Error(`${done.stdout}${done.stderr}`);
  return Number(done.resourceUsage.cpuTime.total) / 1e6;
}

function measure(title: string, root: string): void {
  const own = seconds(musterBinary, root);
  const earlier = RELEASED === undefined ? null : seconds(RELEASED, root);
  const beside =
    earlier && `; earlier ${earlier.toFixed(2)} s, ratio ${(own / earlier).toFixed(2)}`;
  console.log(`${title}: ${own.toFixed(2)} s${beside ?? ""} (load ${loadavg()[0]!.toFixed(1)})`);
}

/** The same events on earlier days, as the rotated file. */
function addOlderEvents(root: string): void {
  const file = join(root, Paths.eventFolder, "muster-engine.jsonl");
  const text = readFileSync(file, "utf8");
  const days = Array.from({ length: LARGEST_STORE_BYTES / text.length }, (_, i) =>
    text.replace(/"atMs":(\d+)/g, (_all, ms) => `"atMs":${Number(ms) - (i + 2) * DAY_MS}`),
  );
  writeFileSync(`${file}.1`, days.reverse().join(""));
}

await withCluster({ nodes: 1, net: 193 }, async (cluster) => {
  const run = (line: string): void => {
    const { code, output } = cluster.exec("node1", "sh", "-ec", line);
    if (code !== 0) throw new Error(output);
  };
  run("pcs property set stonith-enabled=false load-threshold=0%");
  for (let i = 0; i < RESOURCES; i++)
    run(`pcs resource create r${i} ocf:pacemaker:Dummy --group g${i % 5}`);
  run("crm_resource --wait");
  for (let i = 0; i < INCIDENTS; i++)
    run(`crm_resource --fail -r r${i % RESOURCES} -N node1; crm_resource --wait`);
  measure(`${INCIDENTS} incidents`, cluster.root("node1"));
  addOlderEvents(cluster.root("node1"));
  measure("with 8 MiB of older events", cluster.root("node1"));
});
