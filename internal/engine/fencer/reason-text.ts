import { plainText } from "../../foundations/base/mod.ts";

/** How the fence-agents library begins a line of its log. */
const LOG_PREFIX = /^(\d{4}-\d\d-\d\d [\d:,]+ )?(ERROR|WARNING|CRITICAL):(root:)? */;
/** That library adds this after most errors, whatever their cause. */
const HELP_HINT = /use '-h' for usage/;
const LONGEST_REASON = 256;

/** Why a fence agent has failed: the last line of its error output that says anything. */
export function agentReason(stderr: string): string {
  const lines = stderr.split("\n").map((line) => line.trim().replace(LOG_PREFIX, ""));
  const reason = lines.findLast((line) => line !== "" && !HELP_HINT.test(line)) ?? "";
  return plainText(reason.slice(0, LONGEST_REASON));
}

/** The end of a log line on a failure: an agent that only exits with an error gives no reason. */
export function because(reason: string): string {
  return reason === "" ? "" : `: ${reason}`;
}
