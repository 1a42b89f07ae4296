/**
 * How long `muster diff` takes to plan a large file on a running cluster of three nodes. The
 * originals have no such command, so the ratio is to one run of the scheduler on the same cluster.
 * Run: `bun run test/bench/apply.ts [RESOURCES]`.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { nodeVariables } from "../harness/site.ts";

const RESOURCES = Number(process.argv[2] ?? "1000");
const GROUP_SIZE = 5;
const RUNS = 3;

/** Groups in chains of four. The first resource has the parameter `fake`. */
function fileWith(fake: string): string {
  const groups = Array.from({ length: RESOURCES / GROUP_SIZE }, (_, n) => n);
  const members = (n: number): string[] =>
    Array.from(
      { length: GROUP_SIZE },
      (_, i) => `      app${n}-part${i}:
        agent: ocf:pacemaker:Dummy
        parameters: {fake: ${n + i === 0 ? fake : "same"}}
        operations: [{name: monitor, interval: 1h}]`,
    );
  return [
    "resource-defaults: {resource-stickiness: 10}",
    "resources:",
    '  power: {agent: stonith:fence_sandbox, parameters: {pcmk_host_list: "node1,node2,node3"}}',
    ...groups.flatMap((n) => [`  app${n}:`, "    group:", ...members(n)]),
    "constraints:",
    "  order:",
    ...groups.flatMap((n) => (n % 4 === 0 ? [] : `    - {first: app${n - 1}, then: app${n}}`)),
  ].join("\n");
}

await withCluster({ net: 166 }, async (cluster) => {
  const [file, changed] = ["old", "new"].map((fake) => {
    const path = join(cluster.dir, `${fake}.yaml`);
    writeFileSync(path, fileWith(fake));
    return path;
  }) as [string, string];
  /** The run with the median time. */
  const measure = (words: string[], code: number): { wallS: number; cpuS: number } =>
    Array.from({ length: RUNS }, () => {
      const fromMs = performance.now();
      const done = Bun.spawnSync([cluster.muster, ...words], {
        env: nodeVariables(cluster, "node1"),
      });
      if (done.exitCode !== code) throw new Error(`${words.join(" ")}: ${done.stderr}`);
      const cpuS = Number(done.resourceUsage.cpuTime.total) / 1e6;
      return { wallS: (performance.now() - fromMs) / 1000, cpuS };
    }).sort((a, b) => a.wallS - b.wallS)[Math.floor(RUNS / 2)]!;

  const allNew = measure(["diff", file], 2);
  const applied = cluster.exec("node1", "muster", "apply", file, "--yes", "--wait");
  if (applied.code !== 0) throw new Error(applied.output.slice(-1000));
  const scheduler = measure(["crm_simulate", "--live-check", "--run", "--quiet"], 0);
  const plans = {
    [`${RESOURCES} new resources`]: allNew,
    "one changed parameter": measure(["diff", changed], 2),
    "no change": measure(["diff", file], 0),
  };
  for (const [name, { wallS, cpuS }] of Object.entries(plans)) {
    const ratio = (cpuS / scheduler.cpuS).toFixed(1);
    console.log(
      `${name}: ${wallS.toFixed(2)} s, CPU ${cpuS.toFixed(2)} s, ${ratio} x crm_simulate`,
    );
  }
});
