/**
 * The hurried administrator in a sandbox: `bun test/hurried/sandbox.ts SEED COUNT [NET [CONDITION...]]`. MUSTER_BINARY
 * names another release to try. `test/lab/administration/daily.ts` runs the same on machines.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";
import { CONDITIONS, type Ground, hurry, type Plan, type Tally } from "./administrator.ts";
import { NODES } from "./world.ts";

const SETTINGS = `set -e; pcs property set independent-recovery=true load-threshold=0%
  pcs resource defaults update resource-stickiness=100
  pcs stonith create power fence_sandbox pcmk_host_list=${NODES} pcmk_reboot_action=off`;

export async function hurryInSandbox(plan: Plan, net: number): Promise<Tally> {
  const scratch = mkdtempSync(join(tmpdir(), "muster-hurried-"));
  const cluster = new Cluster(musterBinary, join(scratch, "sandbox"), String(net));
  try {
    cluster.sandbox("up", "--net", cluster.net);
    await cluster.untilOnline(3, 120_000);
    const folder = join(scratch, "world");
    const ground: Ground = {
      folder: { here: folder, there: folder },
      async run(node, line) {
        const words = ["sandbox", "exec", "--dir", cluster.dir, node, "--", "sh", "-c", line];
        const child = Bun.spawn([cluster.muster, ...words], { stdio: ["ignore", "pipe", "pipe"] });
        const [stdout, stderr] = await Promise.all([child.stdout.text(), child.stderr.text()]);
        return { code: await child.exited, stdout, stderr };
      },
      install(path, text) {
        for (const file of NODES.map((node) => join(cluster.root(node), path))) {
          mkdirSync(dirname(file), { recursive: true });
          writeFileSync(file, text, { mode: 0o755 });
        }
      },
      powerOff: (node) => void cluster.sandbox("kill", node),
      boot: (node) => void cluster.sandbox("boot", node),
    };
    const { code, stderr } = await ground.run("node1", SETTINGS);
    if (code !== 0) throw new Error(stderr);
    return await hurry(ground, plan);
  } finally {
    cluster.sandbox("down");
    rmSync(scratch, { recursive: true, force: true });
  }
}

if (import.meta.main) {
  const [seed = 1, count = 35, net = 193] = process.argv.slice(2, 5).map(Number);
  const named = CONDITIONS.filter((each) => process.argv.slice(5).includes(each));
  const conditions = named.length > 0 ? named : CONDITIONS;
  const tally = await hurryInSandbox({ seed, count, conditions, tell: console.log }, net);
  console.log(tally);
  process.exitCode = tally.faults.length > 0 ? 1 : 0;
}
