/**
 * `npm run release-check -- [--all | STEP…]` runs on one commit all that a release needs, and prints a table.
 * `--all` adds the slow checks on machines, which can also be named.
 * A second run repeats only the steps that have not passed on that commit.
 */
import { join } from "node:path";
import { $ } from "bun";
import { choose } from "../lab/checks.ts";
import { LAB_DIR } from "../lab/machines.ts";
import { endSteps, runStep } from "./run-steps.ts";
import { SLOW_ROUNDS } from "./slow-steps.ts";
import { BUILD, QUEUES, type Step } from "./steps.ts";

process.chdir(join(import.meta.dir, "../.."));
const names = process.argv.slice(2).filter((word) => word !== "--all");
const rounds = process.argv.length > 2 ? [QUEUES, ...SLOW_ROUNDS] : [QUEUES];
const chosen = choose([BUILD, ...rounds.flat(2)], names);
const state = async (): Promise<string> =>
  (await $`git rev-parse HEAD; git status --porcelain`.text()).trim();
const commit = await state();

async function requireCommit(): Promise<void> {
  if (!commit.includes("\n") && (await state()) === commit) return;
  console.error(
    "The files differ from the commit that is being checked. Commit or undo the changes, and run this again.",
  );
  process.exit(2);
}

async function runInTurn(steps: Step[]): Promise<void> {
  for (const step of steps) {
    const { passed, result } = await runStep(
      step,
      join(LAB_DIR, "release-check", commit),
      requireCommit,
    );
    console.log(`| ${step.name} | ${result} |`);
    if (!passed) process.exitCode = 1;
  }
}

process.on("exit", endSteps);
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));
await requireCommit();
for (const missing of new Set(
  [BUILD, ...chosen].flatMap(({ needs = [] }) => needs.flatMap((need) => need() ?? [])),
))
  console.error(`This run will fail: ${missing}`);
await $`npm run --silent build`.quiet();
console.log(`| step | on ${commit.slice(0, 8)} |\n|---|---|`);
await runInTurn([BUILD]);
for (const queues of process.exitCode ? [] : rounds)
  await Promise.all(
    queues.map((queue) => runInTurn(queue.filter((step) => chosen.includes(step)))),
  );
const what = names.length > 0 ? "This part of the release check" : "The release check";
const minutes = Math.ceil(performance.now() / 60_000);
console.log(`\n${what} has ${process.exitCode ? "FAILED" : "passed"} after ${minutes} min.`);
