/** Which CIB the environment names: a shadow copy before a file before another machine's. */
import { existsSync } from "node:fs";
import { homedir, userInfo } from "node:os";
import { join } from "node:path";
import { Paths, underRoot } from "../../host/os/mod.ts";

function variable(name: string): string | null {
  return process.env[name] || null;
}

/** The file to work on; null for a running cluster. */
export function cibPath(): string | null {
  const shadow = variable("CIB_shadow");
  return shadow === null ? variable("CIB_file") : shadowPath(shadow);
}

/** Where a shadow copy of that name is kept. */
export function shadowPath(name: string): string {
  const file = `shadow.${name}`;
  const named = variable("CIB_shadow_dir");
  if (named !== null) return join(named, file);
  const atHome = join(homedir(), ".cib", file);
  const folder = underRoot(Paths.cibFolder);
  const ownsCluster = process.getuid?.() === 0 || userInfo().username === "hacluster";
  // Release 0.1.0 kept root's copies at home too.
  return ownsCluster && existsSync(folder) && !existsSync(atHome) ? join(folder, file) : atHome;
}

/** Why nothing may be done, when the user means another machine's cluster; else null. */
export function remoteRefusal(): string | null {
  const set = ["CIB_server", "CIB_port"].filter((name) => variable(name) !== null);
  if (set.length === 0 || cibPath() !== null) return null;
  return (
    "Remote CIB access is not supported: run the command on a node of that cluster, or unset " +
    `${set.join(" and ")} to work on this machine's`
  );
}
