import { join } from "node:path";
import { Paths, underRoot } from "../../host/os/mod.ts";

/** The variables of the defaults file, and the environment's over them. */
export type Settings = Record<string, string | undefined>;

/** Given to every agent: what the defaults file sets for them, and where the cluster's files are. */
export function agentVariables(settings: Settings): Record<string, string> {
  const environment: Record<string, string> = {};
  for (const [name, value] of Object.entries(settings)) {
    const wanted = /^(PCMK|HA|OCF|MUSTER)_/.test(name) || name === "LANG";
    if (wanted && value !== undefined) environment[name] = value;
  }
  return environment;
}

/** The daemon's log file; null for none. */
export function logFile(settings: Settings): string | null {
  const configured = settings["PCMK_logfile"];
  if (configured === "none" || configured === "/dev/null") return null;
  return underRoot(configured || join(Paths.logFolder, "pacemaker.log"));
}
