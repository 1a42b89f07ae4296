/**
 * What an administrator does to a cluster of two nodes with fence devices, on either stack. The scenarios have the cuts and power losses.
 * Usage: [LAB_DEB=PACKAGE.deb] bun run test/lab/quorum/two-nodes.ts STACK [SITUATION …]
 *        bun run test/lab/quorum/two-nodes.ts --table      the last results of both stacks
 */
import { runChecks } from "../harness/checks.ts";
import { kept, printTable, resultOf } from "../harness/results.ts";
import { COMMANDS } from "./two-nodes/commands.ts";
import { asCheck, makePair } from "./two-nodes/pair.ts";

const TOPIC = "two-nodes";

if (process.argv[2] === "--table") {
  const stacks = ["reference", "local"];
  const rows = COMMANDS.map(({ name, title }) => [
    title,
    ...stacks.map((stack) => resultOf(TOPIC, stack, name)),
  ]);
  printTable(["situation", ...stacks], rows);
} else {
  const checks = COMMANDS.map((situation) => kept(TOPIC, asCheck(situation)));
  await runChecks({ nodes: 2, bare: true, prepare: makePair }, checks);
}
