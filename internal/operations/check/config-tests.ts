/** Has this node's programs test their own settings. */
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { CANNOT_TEST } from "../../foundations/cib/mod.ts";
import { baseEnvironment } from "../../host/agents/mod.ts";
import { isOursAlone } from "../../host/health/mod.ts";
import { rootPrefix, underRoot } from "../../host/os/mod.ts";
import type { SettingsTest } from "../../reports/check/mod.ts";
import { commandOfUnit } from "../settings/mod.ts";
import { reasonOf, run, withoutSecrets } from "./agents.ts";

export interface Tested {
  resource: string;
  file: string;
  /** `unable`: the test could not run to its end. */
  outcome: "passed" | "failed" | "unable";
  reason: string;
  /** The lines that name a fault, or else all. They can hold secrets. */
  complaints: string[];
}

interface Command {
  file: string;
  argv: string[];
  variables: Record<string, string>;
}

/** A service that is missing, or keeps its configuration elsewhere, is not tested. */
export async function testConfigs(
  tests: readonly SettingsTest[],
  timeoutMs: number,
): Promise<Tested[]> {
  const results = tests.map(async (test): Promise<Tested[]> => {
    const command = await commandOf(test);
    if (command === null) return [];
    const { file, argv, variables } = command;
    const about = { resource: test.resource, file, complaints: [] };
    if ("program" in test && ![argv[0]!, dirname(argv[0]!)].every(isOursAlone))
      return [{ ...about, outcome: "unable", reason: `${file} is missing, or not root's alone` }];
    const env = { ...variables, ...baseEnvironment(), LC_ALL: "C" };
    const result = await run({ argv, env, timeoutMs });
    const lines = `${result.stderr}\n${result.stdout}`.split("\n").filter((line) => line.trim());
    // The first complaint names the line. The last only sums up.
    const named = complaintsIn(lines);
    // nginx begins with the date.
    const stderr =
      named[0]?.replace(/^\d{4}\/\d\d\/\d\d /, "") ?? (result.stderr.trim() || result.stdout);
    const hasRun = result.outcome === "exited" && ![126, CANNOT_TEST].includes(result.code);
    return [
      {
        ...about,
        outcome: hasRun ? (result.code === 0 ? "passed" : "failed") : "unable",
        reason: reasonOf(withoutSecrets({ ...result, stderr }, [], Object.entries(variables))),
        complaints: named.length > 0 ? named : lines,
      },
    ];
  });
  return (await Promise.all(results)).flat();
}

/** Apache names the place in one line, which ends with a colon, and the fault in the next. */
export function complaintsIn(lines: readonly string[]): string[] {
  return lines.flatMap((line, at) => {
    if (!/ALERT|error|emerg|fail\w*:/i.test(line)) return [];
    return line.endsWith(":") ? `${line} ${lines[at + 1] ?? ""}` : line;
  });
}

async function commandOf(test: SettingsTest): Promise<Command | null> {
  if ("program" in test)
    return { file: test.program, argv: [underRoot(test.program), test.resource], variables: {} };
  const unit = rootPrefix() === "" ? await commandOfUnit(test.unit) : null;
  if (unit === null) return null;
  const { fileOptions, files, argv } = test.known;
  const named = unit.value(...fileOptions);
  const file = (named === undefined ? files : [named]).find((each) => existsSync(each));
  if (file === undefined) return null;
  return { file, argv: argv(file, unit, test.parameters), variables: unit.variables };
}
