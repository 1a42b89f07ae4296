/**
 * What explanations cost on large clusters, in runs of the scheduler on the same CIB. The CIBs come
 * from MUSTER_SHARED. Usage: bun test/bench/growth.ts
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Paths } from "../../internal/host/os/mod.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";

const SHAPES = join(process.env["MUSTER_SHARED"] ?? "", "findings/0.2.0/take-over/shape.py");
const ALL_STOPPED =
  '<rsc_defaults><meta_attributes id="off"><nvpair id="off-role" name="target-role" value="Stopped"/></meta_attributes></rsc_defaults></configuration>';

const shape = (name: string, count: number): string =>
  Bun.spawnSync(["python3", SHAPES, name, `${count}`]).stdout.toString();

const stopped = (cib: string): string =>
  cib
    .replace(/<rsc_defaults.*<\/rsc_defaults>/s, "")
    .replace("</configuration>", ALL_STOPPED)
    .replaceAll('operation="start"', 'operation="stop"');

/** Title, CIB, and the commands with their standard input. */
const CASES: [string, string, [string, string][]][] = [
  [
    "`crm_resource --explain`, 100 nodes and 3,000 resources",
    shape("nodes", 3000),
    [["crm_resource --explain -r r7", ""]],
  ],
  [
    "a resource's page, 1,000 stopped resources",
    stopped(shape("plain", 1000)),
    [
      ["look settings", "null"],
      ["look explain", '"r7"'],
      ["look history", '{"resource":"r7"}'],
    ],
  ],
  [
    "`crm_resource --stack`, a chain of 3,000",
    shape("chain", 3000),
    [["crm_resource --stack -r r1500", ""]],
  ],
];

const root = mkdtempSync(join(tmpdir(), "muster-bench-"));
let held = "";

/** Stands in for the engine, so that no node has to exist. */
function serveCib(): Bun.Server<undefined> {
  mkdirSync(join(root, Paths.runFolder), { recursive: true });
  return Bun.serve({
    unix: join(root, Paths.engineSocket),
    fetch: ({ url }) =>
      Response.json(
        url.endsWith("/cib")
          ? { ok: true, value: { output: held } }
          : { ok: false, error: { code: 1, message: "only the CIB is served" } },
      ),
  });
}

async function cost(commands: [string, string][]): Promise<{ seconds: number; megabytes: number }> {
  const begunMs = performance.now();
  let peak = 0;
  for (const [line, input] of commands) {
    const child = Bun.spawn([musterBinary, ...line.split(" ")], {
      env: { MUSTER_ROOT: root },
      stdin: Buffer.from(input),
    });
    const printed = await child.stdout.text();
    if ((await child.exited) !== 0) throw new Error(`${line}: ${printed.slice(0, 500)}`);
    peak = Math.max(peak, child.resourceUsage()!.maxRSS);
  }
  return { seconds: (performance.now() - begunMs) / 1000, megabytes: peak / 2 ** 20 };
}

const server = serveCib();
try {
  console.log("| | cost | `crm_simulate -LRQ` | ratio of the times |\n|---|---|---|---|");
  for (const [title, cib, commands] of CASES) {
    held = cib;
    const both = [await cost(commands), await cost([["crm_simulate -LRQ", ""]])];
    const shown = both.map((one) => `${one.seconds.toFixed(2)} s, ${one.megabytes.toFixed(0)} MB`);
    const ratio = both[0]!.seconds / both[1]!.seconds;
    console.log(`| ${title} | ${shown.join(" | ")} | ${ratio.toFixed(1)} |`);
  }
} finally {
  await server.stop(true);
  rmSync(root, { recursive: true });
}
