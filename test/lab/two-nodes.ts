/**
 * What happens to clusters of two nodes, on either stack.
 * Usage: [LAB_DEB=PACKAGE.deb] bun run test/lab/two-nodes.ts STACK [SITUATION …]
 *        bun run test/lab/two-nodes.ts --table      the last results of both stacks
 * Most of the time is waiting, so several labs run side by side: LANES of them, 5 unless told.
 */
import { choose, runChecks } from "./checks.ts";
import { kept, printTable, resultOf } from "./results.ts";
import { COMMANDS } from "./two-nodes/commands.ts";
import { asCheck, makePair, type Situation } from "./two-nodes/pair.ts";
import { PAUSES } from "./two-nodes/pauses.ts";
import { POWER } from "./two-nodes/power.ts";
import { CUTS, SPLITS } from "./two-nodes/splits.ts";

const TOPIC = "two-nodes";
/** The longest first. */
const KINDS = [CUTS, POWER, COMMANDS, SPLITS, PAUSES];
const [stack = "local", ...wanted] = process.argv.slice(2);

function table(): void {
  const stacks = ["reference", "local"];
  const rows = [PAUSES, CUTS, SPLITS, POWER, COMMANDS]
    .flat()
    .map(({ name, title }) => [title, ...stacks.map((one) => resultOf(TOPIC, one, name))]);
  printTable(["situation", ...stacks], rows);
}

/** Situations of one kind with the same corosync.conf share a cluster. */
function batches(chosen: Situation[]): Situation[][] {
  return KINDS.map((kind) => kind.filter((one) => chosen.includes(one))).flatMap((kind) => [
    ...Map.groupBy(kind, (one) => one.setup).values(),
  ]);
}

function runHere(batch: Situation[]): Promise<void> {
  const plan = { nodes: 2, bare: true, prepare: () => makePair(batch[0]!.setup ?? "") };
  return runChecks(
    plan,
    batch.map((one) => kept(TOPIC, asCheck(one))),
  );
}

/** A process has one lab: each batch gets a process. */
async function runLane(lane: number, queue: Situation[][]): Promise<void> {
  for (let batch = queue.shift(); batch !== undefined; batch = queue.shift()) {
    const names = batch.map((one) => one.name);
    const child = Bun.spawn([process.execPath, import.meta.path, stack, ...names], {
      env: { ...process.env, LAB_ID: `${process.env["LAB_ID"]}${lane}` },
      stdout: "inherit",
    });
    process.on("exit", () => child.kill());
    if ((await child.exited) !== 0) process.exitCode = 1;
  }
}

async function run(queue: Situation[][]): Promise<unknown> {
  if (queue.length === 1) return runHere(queue[0]!);
  process.on("SIGTERM", () => process.exit(1));
  const lanes = Number(process.env["LANES"] ?? 5);
  return Promise.all(Array.from({ length: lanes }, (_, lane) => runLane(lane, queue)));
}

if (stack === "--table") table();
else await run(batches(choose(KINDS.flat(), wanted)));
