import type { Log } from "../../foundations/ports/mod.ts";
import type { AgentRun } from "./agent-host.ts";

/** Of one run. The last lines tell why it failed. */
const MOST_LINES = 100;
const MOST_CHARACTERS = 64 * 1024;

/** Logs what an agent wrote to standard error, each line with whose it is. */
export function logErrorOutput(log: Log, run: AgentRun, stderr: string): void {
  const lines = stderr
    .slice(-MOST_CHARACTERS)
    .split("\n")
    .filter((line) => line.trim() !== "");
  if (lines.length > MOST_LINES || stderr.length > MOST_CHARACTERS) {
    log.write("notice", `${nameOf(run)} error output is long: only its end follows`);
  }
  for (const line of lines.slice(-MOST_LINES))
    log.write("notice", `${nameOf(run)} error output [ ${line} ]`);
}

function nameOf(run: AgentRun): string {
  switch (run.type) {
    case "run": {
      const { OCF_RESOURCE_INSTANCE: resource, OCF_RESKEY_CRM_meta_interval: interval } = run.env;
      return `${resource ?? run.agent.type}_${run.action}_${interval ?? 0}`;
    }
    case "run-fence":
      return `${run.device}_${/^action=(.*)/.exec(run.stdin)?.[1]} (${run.agent})`;
    case "run-alert":
      return run.path;
    case "run-unit":
      return run.unit;
  }
}
