/**
 * Two nodes with a quorum device. The nodes and the arbitrator are each `local` or `reference`.
 * Usage: LAB_DEB=PACKAGE.deb [ARBITRATOR=STACK] bun run test/lab/quorum/quorum-device.ts STACK [CHECK …]
 *        bun run test/lab/quorum/quorum-device.ts --table      the last results of the faults
 * With our nodes the checks include pcs commands; with the originals on all three machines, a take-over.
 */
import { type Check, runChecks } from "../harness/checks.ts";
import { must } from "../harness/machines.ts";
import { kept, printTable, resultOf } from "../harness/results.ts";
import { COMMANDS, TAKE_OVER } from "./quorum-device/commands.ts";
import { FAULTS } from "./quorum-device/faults.ts";
import { ARBITRATOR, makeSite, useAlgorithm } from "./quorum-device/site.ts";

const stack = process.argv[2] ?? "local";
const arbitrator = process.env["ARBITRATOR"] ?? stack;

const SITES = [
  ["all originals", "reference", "reference"],
  ["our nodes", "local", "reference"],
  ["our arbitrator", "reference", "local"],
  ["all ours", "local", "local"],
] as const;

const ALL_FAULTS = ["ffsplit", "lms"].flatMap((algorithm) =>
  FAULTS.map(
    (check): Check => ({
      name: `${algorithm}-${check.name}`,
      async run(cluster) {
        await useAlgorithm(algorithm);
        return check.run(cluster);
      },
    }),
  ),
);

function table(): void {
  const rows = ALL_FAULTS.map(({ name }) => [
    name,
    ...SITES.map(([, nodes, third]) => resultOf(`qdevice-${third}`, nodes, name)),
  ]);
  printTable(["survivor and outage", ...SITES.map(([title]) => title)], rows);
}

async function prepare(): Promise<void> {
  await makeSite(stack, arbitrator);
  must("node1", `pcs quorum device add model net host=${ARBITRATOR} algorithm=ffsplit`);
}

if (stack === "--table") table();
else {
  const faults = ALL_FAULTS.map((check) => kept(`qdevice-${arbitrator}`, check));
  const ofOriginals = arbitrator === "reference" ? [TAKE_OVER] : [];
  const more = stack === "local" ? COMMANDS : ofOriginals;
  await runChecks({ nodes: 2, bare: true, prepare }, [...faults, ...more]);
}
