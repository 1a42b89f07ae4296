/**
 * An administrator does the ordinary next thing at the worst moment. After each: no healthy node was
 * fenced, no agent was killed, nothing ran twice, each failure is recorded, and the service is where it belongs.
 * Usage: [LAB_DEB=PACKAGE.deb] bun test/lab/administration/moments.ts STACK [MOMENT …]
 *        bun test/lab/administration/moments.ts --table    compares the last outcomes of both stacks
 */
import { type Cluster, runChecks } from "../harness/checks.ts";
import { kept, printTable, resultOf } from "../harness/results.ts";
import { installTracing } from "./moments/agent.ts";
import { DURING } from "./moments/during.ts";
import { MISHAPS, TOO_LONG } from "./moments/mishaps.ts";
import { admin, checkOf } from "./moments/stage.ts";

const TOPIC = "moments";
const COMPARED = [...DURING, ...MISHAPS];

function prepare({ nodes }: Cluster): void {
  installTracing(nodes);
  // The machines share their load with whatever else runs here.
  admin("crm_attribute -n load-threshold -v 10000%");
  admin(`cibadmin -C -o configuration -X '<op_defaults><meta_attributes id="patience">
    <nvpair id="patience-timeout" name="timeout" value="60s"/></meta_attributes></op_defaults>'`);
}

/** Fails for a moment without an outcome, and for a difference that is not explained. */
function compare(): void {
  const rows = COMPARED.map(({ name, differs }) => {
    const both = ["reference", "local"].map((stack) => resultOf(TOPIC, stack, name));
    const ended = both.every((text) => text.includes("fenced: ") && !text.includes("**wrong"));
    const verdict = ended ? (both[0] === both[1] ? "same" : differs) : undefined;
    if (verdict === undefined) process.exitCode = 1;
    return [name, ...both, verdict ?? "**not the same**"];
  });
  printTable(["moment", "reference", "local", "comparison"], rows);
}

if (process.argv[2] === "--table") compare();
else {
  const moments = process.argv[2] === "reference" ? COMPARED : [...TOO_LONG, ...COMPARED];
  await runChecks(
    { nodes: 3, prepare },
    moments.map((moment) => kept(TOPIC, checkOf(moment))),
  );
}
