/** Looks at this node's agents and units, and has agents validate their parameters. */
import { availableParallelism } from "node:os";
import { builtinAgents } from "../../../agents/mod.ts";
import { loadAgent, parseAgentName } from "../../administration/pcs/mod.ts";
import { agentCatalog } from "../../command-support/pcs/mod.ts";
import {
  type AgentId,
  agentEnvironment,
  exitReasonOf,
  unitName,
} from "../../engine/executor/mod.ts";
import { CRM_FEATURE_SET, md5, Ocf, plainText } from "../../foundations/base/mod.ts";
import type { SpawnRequest, SpawnResult } from "../../foundations/ports/mod.ts";
import { HIDDEN, outputWithoutSecrets } from "../../foundations/secrets/mod.ts";
import {
  baseEnvironment,
  environmentWithSecrets,
  findAgent,
  isExecutable,
  ownCommand,
  spawn,
} from "../../host/agents/mod.ts";
import { textOrEmpty, underRoot } from "../../host/os/mod.ts";
import type { AgentState, AgentStates, NodeReport, Validation } from "../../reports/check/mod.ts";
import { type ShownUnit, showUnits } from "./units.ts";

const LONGEST_REASON = 200;

/** An agent that cannot be looked at here is left out. */
export async function agentStates(names: readonly string[]): Promise<AgentStates> {
  const isUnit = (agent: AgentId): boolean =>
    agent.class === "systemd" ||
    (agent.class === "service" && findAgent(agent, builtinAgents) === null);
  const agents = names.map((name) => ({ name, agent: agentId(name) }));
  const units = await showUnits(
    agents.filter(({ agent }) => isUnit(agent)).map(({ agent }) => unitName(agent.type)),
  );
  return Object.fromEntries(
    agents.flatMap(({ name, agent }) => {
      if (!isUnit(agent)) return [[name, fileState(agent)]];
      const unit = units.get(unitName(agent.type));
      return unit === undefined ? [] : [[name, unitState(unit)]];
    }),
  );
}

export function agentId(name: string): AgentId {
  const [cls = "", ...rest] = name.split(":");
  const provider = cls === "ocf" ? (rest.shift() ?? "") : null;
  return { class: cls, provider, type: rest.join(":") };
}

function unitState({ load, files }: ShownUnit): AgentState {
  const problems: Record<string, string> = { "not-found": "is not installed", masked: "is masked" };
  const problem = load === "loaded" ? null : (problems[load] ?? "cannot be loaded");
  return { problem, digest: md5(files.map((file) => textOrEmpty(file, "latin1")).join("\n")) };
}

function fileState(agent: AgentId): AgentState {
  const [program] = findAgent(agent, builtinAgents)?.argv ?? [];
  if (program === undefined) return { problem: "is not installed", digest: "" };
  if (program === "/bin/sh" || program === ownCommand()[0]) return { problem: null, digest: "" };
  return {
    problem: isExecutable(program) ? null : "is not executable",
    digest: md5(textOrEmpty(program, "latin1")),
  };
}

type Validated = Pick<NodeReport, "invalid" | "unvalidated"> & {
  invalidInUse: NodeReport["invalid"];
};

/** Runs a few at a time, until the deadline on the clock of `performance`. */
export async function validate(
  validations: readonly Validation[],
  deadline: number,
): Promise<Validated> {
  const outcome: Validated = { invalid: [], invalidInUse: [], unvalidated: [] };
  const environment = { ...baseEnvironment(), LC_ALL: "C" };
  const queue = validations.values();
  const work = async (): Promise<void> => {
    for (const validation of queue) {
      const { resources, inUse } = validation;
      const invalid = inUse ? outcome.invalidInUse : outcome.invalid;
      const reason = await complaintOf(validation, environment, deadline - performance.now());
      if (reason === "late") outcome.unvalidated.push(...resources);
      else if (reason) invalid.push(...resources.map((resource) => ({ resource, ...reason })));
    }
  };
  await Promise.all(Array.from({ length: Math.min(4, availableParallelism()) }, work));
  outcome.invalid.sort((a, b) => a.resource.localeCompare(b.resource));
  return outcome;
}

/** An agent that cannot be asked advises nothing. */
export async function advisedBy(agents: readonly string[]): Promise<NodeReport["advised"]> {
  const entries = agents.map(async (agent) => {
    const name = parseAgentName(agent);
    const read = name && (await loadAgent(agentCatalog, name));
    const actions = read?.ok ? read.value.actions : [];
    const plain = actions.filter(({ role }) => role !== "Promoted" && role !== "Master");
    return [agent, plain.map(({ name, interval, timeout }) => ({ name, interval, timeout }))];
  });
  return Object.fromEntries(await Promise.all(entries));
}

/** Null also for an agent that is missing, or has no such action. */
async function complaintOf(
  { resources, agent: name, parameters }: Validation,
  base: Record<string, string>,
  timeoutMs: number,
): Promise<{ reason: string } | "late" | null> {
  const agent = agentId(name);
  const found = findAgent(agent, builtinAgents);
  if (found === null || !isExecutable(found.argv[0]!)) return null;
  if (timeoutMs <= 0) return "late";
  const request = {
    resource: resources[0]!,
    agent,
    parameters: { ...parameters, crm_feature_set: CRM_FEATURE_SET },
  };
  const options = { env: base, ocfRoot: found.ocfRoot, runFolder: underRoot("/run") };
  const plain = agentEnvironment(request, options);
  const { value: env, faults } = environmentWithSecrets(plain);
  if (faults[0] !== undefined) return { reason: faults[0] };
  const result = await run({ argv: [...found.argv, "validate-all"], env, timeoutMs });
  if (result.outcome === "timeout") return "late";
  // An agent that does not know the action prints its usage.
  const isUnknown =
    result.code === Ocf.unimplemented || /^usage:/im.test(result.stdout + result.stderr);
  if (result.outcome === "exited" && (result.code === Ocf.ok || isUnknown)) return null;
  const secrets = Object.keys(env).flatMap((key) => (env[key] === plain[key] ? [] : env[key]!));
  return { reason: reasonOf(withoutSecrets(result, secrets, Object.entries(parameters))) };
}

export function run(request: SpawnRequest): Promise<SpawnResult> {
  return new Promise((done) => spawn.run({ keepsPriority: true, ...request }, done));
}

/** An agent gets the values that cibsecret keeps out of the CIB, and its complaint goes to all who may read the CIB. */
export function withoutSecrets(
  result: SpawnResult,
  secrets: readonly string[],
  parameters: Iterable<readonly [string, string]> = [],
): SpawnResult {
  const stderr = secrets
    .flatMap((secret) => secret.split("\n"))
    .filter((line) => line !== "")
    .reduce((text, line) => text.replaceAll(line, HIDDEN), result.stderr);
  return { ...result, stderr: outputWithoutSecrets(stderr, parameters, new Set()) };
}

/** The agent's own words, if it has any. */
export function reasonOf({ stderr, error, code }: SpawnResult): string {
  const lines = stderr
    .split("\n")
    .filter((line) => line.trim() !== "" && !line.startsWith("Please use '-h'"));
  const last = lines.at(-1)?.replace(/^[\d\s:,-]*(ERROR: )?/, "");
  return plainText(exitReasonOf(stderr) || last || error || `exit code ${code}`).slice(
    0,
    LONGEST_REASON,
  );
}
