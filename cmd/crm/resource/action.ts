import { builtinAgents } from "../../../agents/mod.ts";
import type { ToolRun } from "../../../internal/command-support/crm/mod.ts";
import { exitCodeText, lastValue } from "../../../internal/command-support/crm/mod.ts";
import {
  EXIT_REASON_PREFIX,
  exitReasonOf,
  lsbResult,
  nativeAction,
  ocfResult,
  parameterVariables,
} from "../../../internal/engine/executor/mod.ts";
import {
  actionMeta,
  configuredOp,
  type Resource,
  resourceParameters,
} from "../../../internal/engine/scheduler/mod.ts";
import { CRM_FEATURE_SET, ExitCode } from "../../../internal/foundations/base/mod.ts";
import type { SpawnResult } from "../../../internal/foundations/ports/mod.ts";
import { Element, Text } from "../../../internal/foundations/xml/mod.ts";
import { findAgent, forcedStarts } from "../../../internal/host/agents/mod.ts";
import { nodesOf } from "../../../internal/reports/crm-output/mod.ts";
import { type Agent, runAgent } from "./agents.ts";
import {
  failure,
  isForced,
  openResourceCall,
  plainFailure,
  requireResource,
  resourceId,
  timeoutMs,
} from "./context.ts";

/** With `-VV` an agent that is run by hand shows what it does, line by line. */
function tracing({ options }: ToolRun): Record<string, string> {
  const verbosity = options.given.filter(({ name }) => name === "verbose").length;
  if (verbosity === 0) return {};
  const debug = { HA_debug: "1", PCMK_debug: "1", OCF_TRACE_FILE: "/dev/stderr" };
  return verbosity === 1 ? debug : { ...debug, OCF_TRACE_RA: "1" };
}

function checkLevel({ options }: ToolRun, command: string): Record<string, string> {
  const level = lastValue(options, command) ?? null;
  if (level === null) return {};
  if (!/^\d+$/.test(level)) throw failure(ExitCode.USAGE, `Invalid check level setting: ${level}`);
  return { OCF_CHECK_LEVEL: level };
}

const DEFAULT_TIMEOUT_MS = 20_000;

const AGENT_ACTIONS: Record<string, string> = {
  validate: "validate-all",
  "force-check": "monitor",
  "force-start": "start",
  "force-stop": "stop",
  "force-promote": "promote",
  "force-demote": "demote",
};

/** `--validate` and `--force-*`: runs an action of an agent here and now. */
export async function runAction(tool: ToolRun, command: string): Promise<number> {
  const { options } = tool;
  const byAgent = typeof lastValue(options, "class") === "string";
  const given = options.given.filter((option) => option.name === "option");
  if (given.length > 0 && !byAgent) {
    throw failure(ExitCode.USAGE, "--option must be used with --validate and without -r");
  }
  if (byAgent) return runOnAgent(tool, command);
  return runOnResource(tool, command);
}

async function runOnAgent(tool: ToolRun, command: string): Promise<number> {
  const { options } = tool;
  const value = (name: string): string | null => lastValue(options, name) ?? null;
  if (value("resource") !== null) {
    throw failure(
      ExitCode.USAGE,
      "--resource cannot be used with --class, --agent, and --provider",
    );
  }
  const agent = {
    class: value("class") ?? "",
    provider: value("provider"),
    type: value("agent") ?? "",
  };
  if (findAgent(agent, builtinAgents) === null) {
    const name =
      agent.class === "stonith"
        ? `${agent.type} is not a known stonith agent`
        : `${agent.class}:${agent.provider ?? ""}:${agent.type} is not a known resource`;
    throw failure(ExitCode.USAGE, name);
  }
  const parameters = new Map<string, string>();
  for (const option of options.given) {
    if (option.name !== "option") continue;
    const at = option.value!.indexOf("=");
    if (at < 0) throw failure(ExitCode.USAGE, `Invalid option '${option.value}'`);
    parameters.set(option.value!.slice(0, at), option.value!.slice(at + 1));
  }
  return perform(tool, command, { agent, id: null, parameters, limitMs: DEFAULT_TIMEOUT_MS });
}

/** The primitive whose agent is to run: of a clone its first instance. */
function primitiveOf(tool: ToolRun, command: string, named: Resource): Resource {
  const resource = named.isClone ? named.children[0] : named;
  if (resource?.isPrimitive !== true) {
    throw failure(ExitCode.UNIMPLEMENT_FEATURE, `Cannot perform ${command} on this resource type`);
  }
  if (resource.bundle() !== null) {
    throw failure(
      ExitCode.UNIMPLEMENT_FEATURE,
      `Cannot perform ${command} on ${resource.xml.id}: it runs in a bundle`,
    );
  }
  const activates = ["force-start", "force-promote", "force-demote"].includes(command);
  if (named.isClone && activates && nodesOf(named).length > 0 && !isForced(tool)) {
    throw failure(
      ExitCode.UNSAFE,
      `It is not safe to ${command} ${named.id} here: it is active. Disable it first, or use --force`,
    );
  }
  return resource;
}

async function runOnResource(tool: ToolRun, command: string): Promise<number> {
  resourceId(tool);
  const call = await openResourceCall(tool);
  const resource = primitiveOf(tool, command, requireResource(call));
  // Agents name attributes after it; the cluster numbers only the instances of unique clones.
  const id = resource.unique ? resource.id : resource.xml.id;
  const agent = { class: resource.cls, provider: resource.provider, type: resource.type };
  if (agent.class === "stonith" || agent.class === "systemd") {
    const reason = `Manual execution of the ${agent.class} standard is unsupported`;
    tool.output.info(notExecuted(command, { agent, id }, `Error: ${reason}`));
    throw plainFailure(ExitCode.UNIMPLEMENT_FEATURE);
  }
  const parameters = new Map(resourceParameters(call.working, resource, null));
  for (const [name, value] of resource.meta)
    parameters.set(`CRM_meta_${name.replaceAll("-", "_")}`, value);
  const task = AGENT_ACTIONS[command]!;
  const meta = actionMeta(
    call.working,
    resource,
    null,
    task,
    0,
    configuredOp(resource, task, 0, true),
  );
  return perform(tool, command, { agent, id, parameters, limitMs: Number(meta.get("timeout")) });
}

interface Job {
  agent: Agent;
  /** Null for an agent without a resource. */
  id: string | null;
  parameters: Map<string, string>;
  /** Unless `--timeout` says otherwise. */
  limitMs: number;
}

async function perform(tool: ToolRun, command: string, job: Job): Promise<number> {
  const { agent, id, parameters } = job;
  for (const word of tool.options.rest) {
    const at = word.indexOf("=");
    const [name, value] = [word.slice(0, at), word.slice(at + 1)];
    tool.output.info(
      `Overriding the cluster configuration${id === null ? "" : ` for '${id}'`} with '${name}' = '${value}'`,
    );
    parameters.set(name, value);
  }
  const limitMs = timeoutMs(tool) ?? job.limitMs;
  parameters.set("CRM_meta_timeout", String(limitMs)).set("crm_feature_set", CRM_FEATURE_SET);
  const env: Record<string, string> = {
    OCF_RESOURCE_INSTANCE: id ?? "test",
    OCF_EXIT_REASON_PREFIX: EXIT_REASON_PREFIX,
    ...parameterVariables(Object.fromEntries(parameters)),
    ...tracing(tool),
    ...checkLevel(tool, command),
  };
  const action = AGENT_ACTIONS[command]!;
  const isNewStart = id !== null && action === "start" && !forcedStarts.has(id);
  if (isNewStart) forcedStarts.add(id);
  const run = await runAgent(agent, [nativeAction(agent, action)], env, limitMs);
  // Nobody stops what has failed to start, so its note would hide a later stray copy.
  if (isNewStart && (run?.outcome !== "exited" || run.code !== 0)) forcedStarts.delete(id);
  if (id !== null && action === "stop") forcedStarts.delete(id);
  if (run === null) {
    tool.output.err(
      notExecuted(command, job, `Not installed: ${agent.type}: No such file or directory`),
    );
    throw plainFailure(ExitCode.NOT_INSTALLED);
  }
  const isInitScript = agent.class === "lsb" || agent.class === "service";
  const code = isInitScript ? lsbResult(action, run.code) : ocfResult(run.code);
  return report(tool, command, agent, id, { ...run, code });
}

/** By how a run ended: Pacemaker's execution code, its text, and why there is no result. */
const EXECUTIONS = {
  exited: ["0", "Done", null],
  timeout: ["2", "Timed out", "Resource agent did not exit within specified timeout"],
  signalled: ["4", "Error", "Resource agent interrupted by a signal"],
  failed: ["4", "Error", "Resource agent could not be started"],
} as const;

function notExecuted(
  command: string,
  { agent, id }: Pick<Job, "agent" | "id">,
  why: string,
): string {
  const whose = id === null ? "" : ` for ${id}`;
  return `Operation ${command}${whose} (${nameOf(agent)}) could not be executed (${why})`;
}

function nameOf({ class: standard, provider, type }: Agent): string {
  return provider === null ? `${standard}:${type}` : `${standard}:${provider}:${type}`;
}

function report(
  tool: ToolRun,
  command: string,
  agent: Agent,
  id: string | null,
  run: SpawnResult,
): number {
  const { output } = tool;
  const code = run.outcome === "exited" ? run.code : ExitCode.ERROR;
  const [executionCode, execution, cutShort] = EXECUTIONS[run.outcome];
  const reason = exitReasonOf(run.stderr) || cutShort;
  const meaning = exitCodeText(code) + (reason === null ? "" : `: ${reason}`);
  const whose = id === null ? "" : ` for ${id}`;
  if (cutShort !== null) output.err(notExecuted(command, { agent, id }, `${execution}: ${reason}`));
  else output.info(`Operation ${command}${whose} (${nameOf(agent)}) returned ${code} (${meaning})`);
  for (const text of [run.stdout, run.stderr])
    if (text !== "") output.info(text.replace(/\n$/, ""));
  const action = new Element("resource-agent-action", {
    action: command,
    class: agent.class,
    type: agent.type,
  });
  if (id !== null) action.set("rsc", id);
  if (agent.provider !== null) action.set("provider", agent.provider);
  action.append(new Element("overrides"));
  const status = new Element("agent-status", {
    code: String(code),
    message: exitCodeText(code),
    execution_code: executionCode,
    execution_message: execution,
  });
  if (reason !== null) status.set("reason", reason);
  action.append(status);
  const outputs: [string, string][] = [
    ["stdout", run.stdout],
    ["stderr", run.stderr],
  ];
  const said = outputs
    .filter(([, text]) => text !== "")
    .map(([source, text]) => new Element("output", { source }, [new Text(text)]));
  if (said.length > 0) action.append(new Element("command", { code: String(code) }, said));
  output.add(action);
  if (code !== 0) throw plainFailure(code);
  return ExitCode.OK;
}
