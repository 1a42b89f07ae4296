/**
 * `npm run release-check` is the gate of a release. A second run repeats only the steps that have not passed on that commit.
 *
 *   npm run release-check -- STEP…              runs these steps, of the gate or of the rotation
 *   npm run release-check -- --rotate MINUTES   runs the slow steps for that long, the oldest first
 *   npm run release-check -- --rotation         prints when each slow step has last passed
 */
import { join, relative } from "node:path";
import { parseArgs } from "node:util";
import { $ } from "bun";
import { choose } from "../lab/harness/checks.ts";
import { LAB_DIR } from "../lab/harness/machines.ts";
import { RUNS } from "../lab/together/record.ts";
import { inTurn, RECORD, readPasses, recordRun, rotationTable, twoAtATime } from "./rotation.ts";
import { endSteps, runStep } from "./run-steps.ts";
import { type Step, withSeedsOf } from "./step.ts";
import { BUILD, GATE, PREPARE, ROTATION } from "./steps.ts";

process.chdir(join(import.meta.dir, "../.."));
const { values, positionals: names } = parseArgs({
  options: { rotate: { type: "string" }, rotation: { type: "boolean" } },
  allowPositionals: true,
});
if (values.rotation) {
  console.log(rotationTable(ROTATION, readPasses()));
  process.exit(0);
}
const isRotating = values.rotate !== undefined;
if (isRotating && !(Number(values.rotate) > 0)) {
  console.error("--rotate takes a number of minutes, as in --rotate 120.");
  process.exit(2);
}
const usual = isRotating ? ROTATION : GATE.flat(2);
const chosen = names.length > 0 ? choose([BUILD, ...GATE.flat(2), ...ROTATION], names) : usual;
const isOneSlowStep = chosen.length === 1 && ROTATION.includes(chosen[0]!);
const first = isOneSlowStep ? [BUILD] : [BUILD, PREPARE];
const minutes = (sinceMs = 0): number => Math.ceil((performance.now() - sinceMs) / 60_000);
/** These change while the slow steps run, and are committed afterwards. */
const RECORDS = [RECORD, relative(".", RUNS)];
const NOT_RECORDS = RECORDS.map((file) => `:!${file}`);
const state = async (): Promise<string> =>
  (await $`git rev-parse HEAD; git status --porcelain -- . ${NOT_RECORDS}`.text()).trim();
const commit = await state();

async function requireCommit(): Promise<void> {
  if (!commit.includes("\n") && (await state()) === commit) return;
  console.error(
    "The files differ from the commit that is being checked. Commit or undo the changes, and run this again.",
  );
  process.exit(2);
}

async function run(step: Step): Promise<void> {
  const begunMs = performance.now();
  const folder = join(LAB_DIR, "release-check", commit);
  // A slow step keeps the seeds with which it has failed. Otherwise any commit would seem to mend it.
  const seeded = withSeedsOf(readPasses()[step.name]?.failed?.commit ?? commit, step);
  const { passed, result } = await runStep(seeded, folder, async (hasPassed) => {
    await requireCommit();
    const pass = {
      commit: commit.slice(0, 8),
      date: new Date().toISOString(),
      minutes: minutes(begunMs),
    };
    if (ROTATION.includes(step)) recordRun(step.name, pass, hasPassed);
  });
  console.log(`| ${step.name} | ${result} |`);
  if (!passed) process.exitCode = 1;
}

async function runInTurn(steps: Step[]): Promise<void> {
  for (const step of steps) await run(step);
}

process.on("exit", endSteps);
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));
await requireCommit();
for (const missing of new Set(
  [...first, ...chosen].flatMap(({ needs = [] }) => needs.flatMap((need) => need() ?? [])),
))
  console.error(`This run will fail: ${missing}`);
await $`npm run --silent build`.quiet();
console.log(`| step | on ${commit.slice(0, 8)} |\n|---|---|`);
await runInTurn(first);
if (!process.exitCode) {
  const isChosen = (step: Step): boolean => chosen.includes(step);
  for (const queues of GATE)
    await Promise.all(queues.map((queue) => runInTurn(queue.filter(isChosen))));
  const minutesLeft = (): number => Number(values.rotate ?? Infinity) - minutes();
  await twoAtATime(inTurn(ROTATION.filter(isChosen), readPasses(), minutesLeft), run);
}
const what =
  names.length > 0 || isRotating ? "This part of the release check" : "The release check";
console.log(`\n${what} has ${process.exitCode ? "FAILED" : "passed"} after ${minutes()} min.`);
for (const { name, outsideData } of chosen)
  if (outsideData?.()) console.log(`The optional step ${name} was not run.`);
if (chosen.some((step) => ROTATION.includes(step)))
  console.log(`Commit the changes of ${RECORDS.join(" and ")}.`);
