import { plainText } from "../../foundations/base/mod.ts";
import type { AgentId, ExecutorOptions, OperationRequest } from "./types.ts";

/** The version of the OCF standard that agents are told; pcs and agents look at it. */
const OCF_VERSION = { OCF_RA_VERSION_MAJOR: "1", OCF_RA_VERSION_MINOR: "1" };

/**
 * Marks the start of an address for which nobody has answered just now. The kernel's own search for a duplicate of an IPv6 address
 * would cost 2 s, and fail the start if a paused node resumed meanwhile. As a parameter, `nodad` would change the digests.
 */
export const FOUND_VACANT = "CRM_meta_found_vacant";

/** Environment of an agent for one operation, without PATH and the host's own variables. */
export function agentEnvironment(
  request: Pick<OperationRequest, "resource" | "agent" | "parameters">,
  options: Pick<ExecutorOptions, "env" | "ocfRoot" | "runFolder">,
): Record<string, string> {
  const env: Record<string, string> = { ...options.env };
  if (request.agent.class !== "ocf") return env;
  return {
    ...env,
    ...(FOUND_VACANT in request.parameters && { OCF_RESKEY_nodad: "true" }),
    ...parameterVariables(request.parameters),
    ...quickStop(request.parameters),
    ...OCF_VERSION,
    OCF_ROOT: options.ocfRoot,
    OCF_EXIT_REASON_PREFIX: EXIT_REASON_PREFIX,
    OCF_RESOURCE_INSTANCE: request.resource,
    OCF_RESOURCE_TYPE: request.agent.type,
    OCF_RESOURCE_PROVIDER: request.agent.provider ?? "",
    HA_RSCTMP: `${options.runFolder}/resource-agents`,
  };
}

/** Every parameter becomes OCF_RESKEY_name, but for OCF_CHECK_LEVEL. */
export function parameterVariables(parameters: Record<string, string>): Record<string, string> {
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(parameters)) {
    env[name === "OCF_CHECK_LEVEL" ? name : `OCF_RESKEY_${name}`] = value;
    // A shell cannot read a name with a hyphen. A secret is found only by its own name.
    if (name.includes("-") && value !== "lrm://")
      env[`OCF_RESKEY_${name.replaceAll("-", "_")}`] ??= value;
  }
  return env;
}

/**
 * As a container's first process Pacemaker's daemon heeds only SIGINT: a bundle's stop would take its
 * whole grace time. Not among the bundle's parameters, whose digests have to stay as they are.
 */
function quickStop({ run_cmd = "", run_opts }: Record<string, string>): Record<string, string> {
  if (run_opts === undefined || !/^\S*pacemaker[-_]remoted$/.test(run_cmd)) return {};
  return { OCF_RESKEY_run_opts: `--stop-signal=SIGINT ${run_opts}` };
}

/** What an agent writes before an explanation, on a line of standard error. */
export const EXIT_REASON_PREFIX = "ocf-exit-reason:";
const LONGEST_EXIT_REASON = 128;

/** The agent's last explanation; empty when it gave none. */
export function exitReasonOf(stderr: string): string {
  const at = stderr.lastIndexOf(EXIT_REASON_PREFIX);
  if (at < 0) return "";
  const line = stderr.slice(at + EXIT_REASON_PREFIX.length).split("\n", 1)[0]!;
  return plainText(line.slice(0, LONGEST_EXIT_REASON));
}

/** `ocf:heartbeat:IPaddr2`, `systemd:nginx`. */
export function agentName(agent: AgentId): string {
  const parts = agent.provider === null ? [agent.class] : [agent.class, agent.provider];
  return [...parts, agent.type].join(":");
}

/** The word that an agent of this class is called with. LSB scripts and systemd know `status`. */
export function nativeAction(agent: AgentId, action: string): string {
  if (agent.class === "ocf" || agent.class === "stonith") return action;
  return action === "monitor" ? "status" : action;
}
