/** `muster agent NAME ACTION`: runs a resource agent as the cluster would, parameters as words. */

import { builtinAgents } from "../../agents/mod.ts";
import {
  errOut,
  form,
  JSON_OPTION,
  out,
  ownCommand,
  parseWords,
  printJson,
  runCommand,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import type { AgentId } from "../../internal/engine/executor/mod.ts";
import { nativeAction } from "../../internal/engine/executor/mod.ts";
import {
  baseEnvironment,
  type FoundAgent,
  findAgent,
  listAgents,
  listProviders,
  makeAgentFolders,
  withInputPipe,
} from "../../internal/host/agents/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import { runUnit } from "./unit.ts";

export const main = ownCommand({
  forms: {
    "": form({
      args: "AGENT ACTION [PARAMETER=VALUE...]",
      about: `Runs an agent's action with the parameters given. AGENT is STANDARD:[PROVIDER:]TYPE. The actions are
start, stop, monitor, meta-data, validate-all, and whatever else the agent knows. A built-in agent is used where
none of its name is installed. The output is the agent's own, so there is no --json.

'muster agent list [STANDARD[:PROVIDER]]' lists the agents; with --json, under the key agents.`,
      choices: { ACTION: ["start", "stop", "monitor", "meta-data", "validate-all"] },
      isRaw: true,
      run: ({ _: words }) => runAgent(words),
    }),
  },
  examples: {
    "muster agent ocf:heartbeat:IPaddr2 monitor ip=192.0.2.10":
      "see whether this node has an address",
    "muster agent list ocf": "list the OCF agents",
  },
  exitCodes: {
    0: "success; any other code is the agent's own, unless muster says one of these",
    1: "an argument is missing",
    2: "a parameter is not NAME=VALUE",
    5: "there is no such agent",
  },
  usageCode: 1,
});

async function runAgent([name, action, ...pairs]: string[]): Promise<number> {
  if (name === undefined) return (await runCommand("agent", ["--help"])) || 1;
  if (name === "list") return list(action === undefined ? [] : [action, ...pairs]);
  const parts = name.split(":");
  const agent =
    parts.length === 3
      ? { class: parts[0]!, provider: parts[1]!, type: parts[2]! }
      : { class: parts[0]!, provider: null, type: parts[1] ?? "" };
  if (action === undefined) throw new UsageError("ACTION is missing; see --help");
  const odd = pairs.find((pair) => pair.indexOf("=") < 1);
  if (odd !== undefined) {
    errOut(`muster agent: '${odd}' is not a parameter: write NAME=VALUE\n`);
    return 2;
  }
  const found = findAgent(agent, builtinAgents);
  if (found !== null) return runProgram(agent, found, action, pairs);
  if (agent.class === "systemd" || agent.class === "service") return runUnit(agent, action);
  errOut(`muster agent: there is no agent ${name}\n`);
  return 5;
}

function runProgram(
  agent: AgentId,
  found: FoundAgent,
  action: string,
  pairs: string[],
): Promise<number> {
  makeAgentFolders();
  const env: Record<string, string> = {
    HA_RSCTMP: underRoot("/run/resource-agents"),
    OCF_RESOURCE_INSTANCE: "default",
    ...baseEnvironment(),
    OCF_ROOT: found.ocfRoot === "" ? underRoot(Paths.ocfRoot) : found.ocfRoot,
    OCF_RA_VERSION_MAJOR: "1",
    OCF_RA_VERSION_MINOR: "1",
    OCF_RESOURCE_TYPE: agent.type,
    OCF_RESOURCE_PROVIDER: agent.provider ?? "",
  };
  for (const pair of pairs) {
    const at = pair.indexOf("=");
    env[`OCF_RESKEY_${pair.slice(0, at)}`] = pair.slice(at + 1);
  }
  const isFence = agent.class === "stonith";
  const word = isFence && action === "meta-data" ? "metadata" : nativeAction(agent, action);
  // A fence agent reads its input only when it has no arguments.
  const byInput = isFence && word !== "metadata";
  const words = byInput ? [] : [...(isFence ? ["-o"] : []), word];
  const start = (stdin: number | "inherit"): Bun.Subprocess =>
    Bun.spawn([...found.argv, ...words], { env, stdin, stdout: "inherit", stderr: "inherit" });
  return (isFence ? withInputPipe(fenceInput(word, pairs), start) : start("inherit")).exited;
}

/** As in the cluster, a device's own `action` must not turn a status into a reboot. */
function fenceInput(action: string, pairs: string[]): string {
  const parameters = pairs.filter((pair) => !/^(action|option)=/.test(pair));
  return [`action=${action}`, ...parameters].map((line) => `${line}\n`).join("");
}

function list(words: string[]): number {
  const {
    json,
    _: [of = ""],
  } = parseWords(words, JSON_OPTION);
  const agents = agentsOf(of);
  if (json) printJson({ agents });
  else out(agents.map((name) => `${name}\n`).join(""));
  return 0;
}

function agentsOf(of: string): string[] {
  const [standard = "", provider] = of.split(":");
  if (standard !== "" && standard !== "ocf") return listAgents(standard, null, builtinAgents);
  const providers = provider === undefined ? listProviders(builtinAgents) : [provider];
  const fenceAgents = standard === "" ? listAgents("stonith", null, builtinAgents) : [];
  return [
    ...providers.flatMap((one) =>
      listAgents("ocf", one, builtinAgents).map((type) => `ocf:${one}:${type}`),
    ),
    ...fenceAgents.map((type) => `stonith:${type}`),
  ];
}
