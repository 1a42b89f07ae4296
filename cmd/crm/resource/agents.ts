import { builtinAgents } from "../../../agents/mod.ts";
import type { ToolRun } from "../../../internal/command-support/crm/mod.ts";
import { Verbatim } from "../../../internal/command-support/crm/mod.ts";
import { ExitCode, unhidden } from "../../../internal/foundations/base/mod.ts";
import type { SpawnResult } from "../../../internal/foundations/ports/mod.ts";
import { Element, Text } from "../../../internal/foundations/xml/mod.ts";
import {
  baseEnvironment,
  environmentWithSecrets,
  fenceMetadata,
  findAgent,
  listAgents,
  listedBuiltins,
  listProviders,
  METADATA_INPUT,
  NO_SECRETS,
  serviceMetadata,
  spawn,
} from "../../../internal/host/agents/mod.ts";
import { failure, plainFailure } from "./context.ts";
import { addList } from "./query.ts";

const TIMEOUT_MS = 30_000;

const listed = () => listedBuiltins(builtinAgents);

/** Which agent. */
export interface Agent {
  class: string;
  provider: string | null;
  type: string;
}

/** `--list-standards`. */
export async function listStandards({ output }: ToolRun): Promise<number> {
  const { existsSync } = await import("node:fs");
  const standards = ["ocf", "service"];
  if (listAgents("lsb", null, listed()).length > 0) standards.push("lsb");
  if (existsSync("/run/systemd/system")) standards.push("systemd");
  standards.push("stonith");
  for (const standard of standards) output.info(standard);
  addList(output, "standards", standards.map(item));
  return ExitCode.OK;
}

function item(text: string): Element {
  return new Element("item", {}, [new Text(text)]);
}

/** `--list-ocf-providers`, and `--list-ocf-alternatives` of an agent. */
export function listOcfProviders({ output }: ToolRun, type: string | null): number {
  const providers = listProviders(listed(), type ?? undefined);
  if (providers.length === 0) {
    const of = type === null ? "" : ` for ${type}`;
    output.err(`No OCF providers found${of}`);
    throw plainFailure(ExitCode.NOSUCH);
  }
  for (const provider of providers) output.info(provider);
  const list = new Element("providers", type === null ? { standard: "ocf" } : { for: type });
  for (const each of providers) list.append(new Element("provider", {}, [new Text(each)]));
  output.add(list);
  return ExitCode.OK;
}

/** `--list-agents STANDARD[:PROVIDER]`. */
export function listAgentsOf({ output }: ToolRun, spec: string): number {
  const [standard = "", provider] = spec.split(":", 2);
  const named = provider === undefined ? null : provider;
  const providers = named === null ? listProviders(listed()) : [named];
  const agents =
    standard === "ocf"
      ? providers.flatMap((each) => listAgents("ocf", each, listed()))
      : listAgents(standard, null, listed());
  if (agents.length === 0) {
    const of = named === null ? "" : ` and provider '${named}'`;
    output.err(`No agents found for standard '${standard}'${of}`);
    throw plainFailure(ExitCode.ERROR);
  }
  for (const agent of agents) output.info(agent);
  const list = new Element("agents", { standard });
  if (named !== null) list.set("provider", named);
  for (const agent of agents) list.append(new Element("agent", {}, [new Text(agent)]));
  output.add(list);
  return ExitCode.OK;
}

/** `--show-metadata CLASS[:PROVIDER]:AGENT`. */
export async function showMetadata({ output }: ToolRun, spec: string): Promise<number> {
  const words = spec.split(":");
  const [standard = "", second = "", third] = words;
  const ocf = standard === "ocf";
  if (words.length < 2 || (ocf && third === undefined)) {
    throw failure(ExitCode.NOSUCH, `'${spec}' is not a valid agent specification`);
  }
  const agent = ocf
    ? { class: standard, provider: second, type: third! }
    : { class: standard, provider: null, type: words.slice(1).join(":") };
  const text = await metadataOf(agent);
  if (text === null) {
    const reason = "No such device or address";
    throw failure(ExitCode.NOSUCH, `Metadata query for ${spec} failed: ${reason}`);
  }
  output.write(text.endsWith("\n") ? text : `${text}\n`);
  output.add(new Element("metadata", {}, [new Verbatim(text)]));
  return ExitCode.OK;
}

/** What an agent says of itself, or is said of one that cannot; null when it is not installed. */
async function metadataOf(agent: Agent): Promise<string | null> {
  if (agent.class !== "ocf" && agent.class !== "stonith") {
    return serviceMetadata(agent.class, agent.type);
  }
  const words = agent.class === "stonith" ? ["-o", "metadata"] : ["meta-data"];
  const result = await runAgent(agent, words, { OCF_RESOURCE_INSTANCE: agent.type });
  if (result === null || result.code !== 0 || result.stdout === "") return null;
  return agent.class === "stonith" ? fenceMetadata(result.stdout) : result.stdout;
}

/** Runs an agent as the cluster would; null when it is not installed. */
export async function runAgent(
  agent: Agent,
  words: string[],
  variables: Record<string, string>,
  timeoutMs: number = TIMEOUT_MS,
): Promise<SpawnResult | null> {
  const found = findAgent(agent, builtinAgents);
  if (found === null) return null;
  const env: Record<string, string> = { ...processEnvironment(), ...baseEnvironment() };
  if (found.ocfRoot !== "") env["OCF_ROOT"] = found.ocfRoot;
  env["OCF_RA_VERSION_MAJOR"] = "1";
  env["OCF_RA_VERSION_MINOR"] = "1";
  env["OCF_RESOURCE_TYPE"] = agent.type;
  if (agent.provider !== null) env["OCF_RESOURCE_PROVIDER"] = agent.provider;
  const secrets = environmentWithSecrets(variables);
  if (secrets.faults.length > 0 && words[0] !== "stop") {
    const stderr = `${secrets.faults.join("\n")}\nocf-exit-reason:${NO_SECRETS.error}\n`;
    return { ...NO_SECRETS, stderr };
  }
  Object.assign(env, secrets.value);
  const input = words.includes("metadata") ? { stdin: METADATA_INPUT } : {};
  const request = { argv: [...found.argv, ...words], env, timeoutMs, ...input };
  return new Promise((resolve) => spawn.run(request, resolve));
}

function processEnvironment(): Record<string, string> {
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(unhidden(process.env))) {
    if (value !== undefined) env[name] = value;
  }
  return env;
}
