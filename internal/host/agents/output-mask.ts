import type { RunOutcome } from "../../engine/executor/mod.ts";
import { outputWithoutSecrets, privateParameters } from "../../foundations/secrets/mod.ts";
import type { AgentRun } from "./agent-host.ts";
import { environmentWithSecrets, inputWithSecrets, SECRET } from "./secrets.ts";

const PREFIX = "OCF_RESKEY_";

/** Masks the passwords in an agent's errors, before those reach the log, the CIB or another node. */
export class OutputMask {
  /** The private parameters of each agent whose meta-data has passed through here. */
  readonly #private = new Map<string, string[]>();

  apply(run: AgentRun, outcome: RunOutcome): RunOutcome {
    if (run.type === "run" && run.action === "meta-data")
      this.#private.set(run.agent.type, privateParameters(outcome.stdout));
    if (outcome.stderr === "" || run.type === "run-unit") return outcome;
    const keptOutside = parametersOf(run, false).flatMap(([name, value]) =>
      value === SECRET ? name : [],
    );
    const agent = run.type === "run-alert" ? "" : run.agent;
    const marked = new Set([
      ...keptOutside,
      ...(this.#private.get(typeof agent === "string" ? agent : agent.type) ?? []),
    ]);
    return {
      ...outcome,
      stderr: outputWithoutSecrets(outcome.stderr, parametersOf(run, true), marked),
    };
  }
}

/** `resolved`: with the values that cibsecret keeps outside the CIB. */
function parametersOf(
  run: Exclude<AgentRun, { type: "run-unit" }>,
  resolved: boolean,
): (readonly [string, string])[] {
  if (run.type === "run-alert") return Object.entries(run.env);
  if (run.type === "run-fence") {
    const input = resolved ? inputWithSecrets(run.device, run.stdin).value.toString() : run.stdin;
    return [...input.matchAll(/^([^=\n]+)=(.*)$/gm)].map(([, name = "", value = ""]) => [
      name,
      value,
    ]);
  }
  return Object.entries(resolved ? environmentWithSecrets(run.env).value : run.env)
    .filter(([name]) => name.startsWith(PREFIX) && !name.startsWith(`${PREFIX}CRM_meta_`))
    .map(([name, value]) => [name.slice(PREFIX.length), value]);
}
