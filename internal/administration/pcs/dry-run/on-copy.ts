import type { ClusterCopy } from "../../../reports/forecast/mod.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import { readCommandLine, runPcs } from "../frame/run.ts";

const SILENT = { out: (): void => {}, err: (): void => {} };

/** Does to a copy what a command of pcs, or a tool, would do to a cluster; false if it would be refused. No node is asked. */
export async function runOnCopy(
  real: PcsEnvironment,
  copy: ClusterCopy,
  words: readonly string[],
): Promise<boolean> {
  // Every start of pcs loads this module's entry, and few need the scheduler.
  const [{ Trial }, { dryRunEnvironment }] = await Promise.all([
    import("./trial.ts"),
    import("./environment.ts"),
  ]);
  const [program, ...argv] = words;
  if (program === "pcs" && happens(copy, argv)) return true;
  const env = dryRunEnvironment(
    new Trial(
      {
        ...real,
        agents: { ...real.agents, validate: async () => ({ code: 0, output: "" }) },
        caller: () => null,
      },
      copy,
    ),
  );
  if (program !== "pcs") return (await env.tool(words)).code === 0;
  const invocation = await readCommandLine(argv, SILENT);
  return typeof invocation !== "number" && (await runPcs(invocation, env, SILENT)) === 0;
}

/** Commands that need the daemons, which the copy of a CIB file does not have. False for any other command. */
function happens(copy: ClusterCopy, [noun, verb, ...rest]: readonly string[]): boolean {
  const [name] = rest.filter((word) => !word.includes("="));
  const node = rest.find((word) => word.startsWith("node="))?.slice("node=".length);
  if (noun === "cluster" && verb === "start") copy.startNode(name ?? "");
  else if (noun === "stonith" && verb === "confirm") copy.confirmDown(name ?? "");
  else if (verb === "cleanup" || verb === "refresh") copy.probeAgain(name, node);
  // The scheduler does not read the history of fencings.
  else return noun === "stonith" && verb === "history";
  return true;
}
