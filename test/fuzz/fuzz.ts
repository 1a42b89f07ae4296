/** `npm run fuzz`: changed input for our own parsers, for as long as one likes. */
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import { Mutator } from "./mutator.ts";
import { targets } from "./targets.ts";
import type { Job } from "./worker.ts";

const USAGE = `Usage: npm run fuzz -- [--seconds N] [--seed N] [TARGET…]   60 s in all, from a random seed
       npm run fuzz -- --case N TARGET                    one case again, showing its input
Targets: ${Object.keys(targets).join(" ")}`;

/** Of the processor, so that a busy machine makes no finding. */
const CASE_CPU_MS = 2_000;
const MEMORY_BYTES = 1024 * 1024 * 1024;

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function found(name: string, seed: number, what: string): void {
  console.log(`FOUND   --case ${seed} ${name}: ${what}`);
  process.exitCode = 1;
}

async function run(name: string, firstSeed: number, seconds: number): Promise<void> {
  const counts = new Uint32Array(new SharedArrayBuffer(8));
  const workerData: Job = { name, firstSeed, seconds, counts };
  const memoryBefore = process.memoryUsage.rss();
  const worker = new Worker(new URL("./worker.ts", import.meta.url), { workerData });
  worker.on("message", ([seed, what]) => found(name, seed, what));
  worker.on("error", (error) => found(name, firstSeed + counts[0]! - 1, String(error)));
  let last = { begun: 0, cpuMs: 0 };
  const watch = setInterval(() => {
    const begun = Atomics.load(counts, 0);
    if (begun === 0 || begun !== last.begun) last = { begun, cpuMs: cpuMs() };
    const slow = cpuMs() - last.cpuMs > CASE_CPU_MS;
    if (!slow && process.memoryUsage.rss() - memoryBefore < MEMORY_BYTES) return;
    found(name, firstSeed + begun - 1, slow ? "takes too long" : "takes too much memory");
    clearInterval(watch);
    void worker.terminate();
  }, 50);
  await new Promise((ended) => worker.on("exit", ended));
  clearInterval(watch);
  console.log(`${name.padEnd(16)}${counts[0]} cases, ${counts[1]} taken`);
}

const text = { type: "string" } as const;
const options = { seconds: text, seed: text, case: text, help: { type: "boolean" } } as const;
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const names = positionals.length > 0 ? positionals : Object.keys(targets);
const seconds = Number(values.seconds ?? 60);
const seed = Number(values.case ?? values.seed ?? Math.floor(Math.random() * 2 ** 31));
if (
  values.help ||
  !(seconds > 0 && seed >= 0) ||
  names.some((name) => !Object.hasOwn(targets, name))
) {
  console.log(USAGE);
  process.exit(values.help ? 0 : 2);
}
if (values.case !== undefined) {
  const change = new Mutator(seed);
  change.watch = (input) =>
    console.log(Buffer.isBuffer(input) ? input.toString("hex") : JSON.stringify(input));
  console.log((await targets[names[0]!]!(change)) ? "taken" : "refused");
} else {
  console.log(`seed ${seed}`);
  for (const name of names) await run(name, seed, seconds / names.length);
}
