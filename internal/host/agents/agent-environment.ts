import { existsSync } from "node:fs";
import { unhidden } from "../../foundations/base/mod.ts";
import { rootPrefix, underRoot } from "../os/paths.ts";
import { makeOpenFolder } from "../os/umask.ts";
import { ownCommand, toolsFolder } from "./agents.ts";

/**
 * dlm_controld looks on its PATH for dlm_stonith, whose original needs Pacemaker's fencer. Ours is the
 * only file in this folder, and is found whichever agent starts dlm_controld.
 */
const DLM_FOLDER = "/usr/lib/muster/dlm";

/** Runs before agents do: /run is empty after a boot. */
export function makeAgentFolders(): void {
  for (const folder of ["/run/resource-agents", "/run/muster"]) {
    try {
      makeOpenFolder(underRoot(folder));
    } catch {
      // An agent that needs it will say so.
    }
  }
}

/**
 * The environment that every agent starts from: this process's own, with the tools that agents call
 * first on PATH, so that they reach this engine, and with the folders of this node.
 */
export function baseEnvironment(): Record<string, string> {
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(unhidden(process.env))) {
    // With that socket a service would take itself for a unit of systemd.
    if (value !== undefined && name !== "NOTIFY_SOCKET") env[name] = value;
  }
  env["PATH"] ??= "/usr/sbin:/usr/bin:/sbin:/bin";
  env["MUSTER_COMMAND"] = ownCommand().join(" ");
  const tools = toolsFolder();
  if (tools !== null && tools !== "/usr/sbin") {
    env["PATH"] = `${tools}:${env["PATH"]}`;
    env["HA_SBIN_DIR"] = tools;
  }
  if (existsSync(underRoot(DLM_FOLDER))) env["PATH"] = `${underRoot(DLM_FOLDER)}:${env["PATH"]}`;
  if (rootPrefix() !== "") env["HA_VARRUN"] = underRoot("/run");
  return env;
}

/** Where the original's agents run, and so where the core files of services land. */
export function workingFolder(): string {
  const cores = underRoot("/var/lib/pacemaker/cores");
  return existsSync(`${cores}/.`) ? cores : "/";
}
