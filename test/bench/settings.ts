/** What a service's settings cost the check: `bun test/bench/settings.ts` compares 5,000 files with 500, by processor time. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { NodeReport } from "../../internal/reports/check/mod.ts";
import { differencesOf } from "../../internal/reports/settings/mod.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";
import { type Machine, pair } from "../unit/reports/settings/machines.ts";

const ROUNDS = 5;
const folder = mkdtempSync(`${tmpdir()}/muster-bench-`);

/** What each node does for a check, and the comparison of their answers. */
function costMs(machines: Machine[]): number {
  const answers = machines.map(({ name: node, root }) =>
    Bun.spawnSync([musterBinary, "look", "nodeReport"], {
      stdin: Buffer.from(JSON.stringify({ node, budgetMs: 300_000 })),
      env: { MUSTER_ROOT: root },
    }),
  );
  const begun = process.cpuUsage();
  const reports = answers.map(({ stdout }) => NodeReport.parse(JSON.parse(`${stdout}`)));
  const found = differencesOf(
    new Map(reports.map((each) => [each.hostname, each.settings!["shop"]!])),
  );
  if (found.length !== 1) throw new Error("the one difference was not found");
  const { user, system } = process.cpuUsage(begun);
  return (
    answers.reduce((sum, each) => sum + Number(each.resourceUsage.cpuTime.total), user + system) /
    1000
  );
}

/** The least of several rounds, with all files to read and with none. The main file names each of the others. */
async function measure(count: number): Promise<number[]> {
  const paths = Array.from({ length: count }, (_, n) => `/etc/shop/zones/${n}`);
  const zones = paths.map((path) => [path, `host A 192.0.2.1 ; ${path.slice(5)}\n`.repeat(40)]);
  const machines = pair(folder, {
    ...Object.fromEntries(zones),
    "/etc/shop/main": paths.join("\n"),
  });
  machines[0].edit({ [paths[0]!]: "changed" });
  await Bun.sleep(200);
  const [first, later] = [[] as number[], [] as number[]];
  for (let round = 0; round < ROUNDS; round++) {
    for (const machine of machines) rmSync(machine.at("/run"), { recursive: true, force: true });
    first.push(costMs(machines));
    later.push(costMs(machines));
  }
  return [Math.min(...first), Math.min(...later)];
}

const [many, few] = [await measure(5_000), await measure(500)];
rmSync(folder, { recursive: true });
for (const [at, name] of ["first check", "later checks"].entries())
  console.log(
    `${name}: ${few[at]!.toFixed(0)} ms for 500 files, ${many[at]!.toFixed(0)} ms for 5,000, ratio ${(many[at]! / few[at]!).toFixed(1)}`,
  );
