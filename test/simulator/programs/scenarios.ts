/** The scenario folders: test/scenarios/cluster (cluster.xml, script, expected) and remote (script, expected). */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { runScenario } from "../world/mod.ts";
import { runRemoteScenario } from "../world/remote/scenario.ts";

export const SCENARIOS = resolve(import.meta.dir, "../../scenarios/cluster");
const REMOTE_SCENARIOS = resolve(import.meta.dir, "../../scenarios/remote");

export function scenarioNames(): string[] {
  return [...readdirSync(SCENARIOS).sort(), ...readdirSync(REMOTE_SCENARIOS).sort()];
}

function isRemote(name: string): boolean {
  return existsSync(join(REMOTE_SCENARIOS, name));
}

function pathOf(name: string, file: string): string {
  return join(isRemote(name) ? REMOTE_SCENARIOS : SCENARIOS, name, file);
}

/** What happens now, and what the folder says must happen. */
export function playScenario(name: string): { found: string; expected: () => string } {
  const read = (file: string): string => readFileSync(pathOf(name, file), "utf8");
  const told = isRemote(name)
    ? runRemoteScenario(read("script"))
    : runScenario(read("cluster.xml"), read("script"));
  return { found: `${told.join("\n")}\n`, expected: () => read("expected") };
}

export function rewriteScenario(name: string, found: string): void {
  writeFileSync(pathOf(name, "expected"), found);
}
