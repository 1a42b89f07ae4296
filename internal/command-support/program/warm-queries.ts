/**
 * Most of a query's time goes to loading and warming up its code. So the engine has a thread that runs
 * the tools' own code for them (cmd/engine/tool-worker.ts). This file says for which command lines.
 */

/** A command line for that thread. */
export interface WarmQuery {
  tool: string;
  words: string[];
  /** Those of {@link AGENT_VARIABLES} and {@link ZONE_VARIABLES} that are set. */
  variables: Record<string, string>;
}

export const EXIT_CODE_HEADER = "exit-code";

/** What the tools read of an agent's environment. */
export const AGENT_VARIABLES = [
  "OCF_RESOURCE_INSTANCE",
  "OCF_RESKEY_CRM_meta_on_node",
  "OCF_RESKEY_CRM_meta_physical_host",
  "OCF_RESKEY_CRM_meta_container_attribute_target",
] as const;

/** The thread can only print times in the engine's own zone. */
export const ZONE_VARIABLES = ["TZ", "TZDIR"] as const;

/** Each tool's short and long options that touch no file, start no program and change nothing. */
const READING_OPTIONS: Readonly<Record<string, readonly [string, string]>> = {
  attrd_updater: ["QnNAq", "query name node all quiet output-as"],
  cibadmin: ["QoAnl", "query scope xpath no-children local"],
  crm_attribute: [
    "GqQnNUltdpsz",
    "query get-value quiet name node lifetime type default promotion set-name utilization output-as",
  ],
  crm_master: ["GqQNlr", "query get-value quiet node lifetime resource"],
  crm_mon: [
    "1XnrfotcADRbQIU",
    "one-shot as-xml output-as include exclude node resource group-by-node inactive failcounts " +
      "operations timing-details tickets show-node-attributes hide-headers show-detail brief quiet",
  ],
  crm_node: ["ilnpqNQ", "cluster-id list name partition quorum name-for-id quiet output-as"],
  crm_resource: [
    "LlqwgWYNmzrQ",
    "list list-raw query-xml query-xml-raw get-parameter locate why node meta utilization " +
      "resource quiet output-as",
  ],
  crm_simulate: ["LsUQR", "live-check show-scores show-utilization quiet run output-as"],
  crm_verify: ["Lq", "live-check quiet output-as"],
};

/** Whether the command line does no more than read the running cluster and print. */
export function isWarmQuery(tool: string, words: readonly string[]): boolean {
  if (!Object.hasOwn(READING_OPTIONS, tool)) return false;
  const [letters, names] = READING_OPTIONS[tool]!;
  return words.every((word) => {
    // The tools also take some dashes outside of ASCII for the start of an option.
    if (/[^ -~]/.test(word)) return false;
    if (word.startsWith("--")) return names.split(" ").includes(word.slice(2).split("=")[0]!);
    return !word.startsWith("-") || Array.from(word.slice(1)).every((one) => letters.includes(one));
  });
}
