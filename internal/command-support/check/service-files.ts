/** Digests of the services' configuration files on this node. Their content never leaves it. */
import { createHash } from "node:crypto";
import { lstat, readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { configPathsIn, type NodePlan, type NodeReport } from "../../check/mod.ts";
import { rootPrefix, underRoot, within } from "../../host/os/mod.ts";
import { installed } from "../packages/mod.ts";

const MOST_FILES_IN_FOLDER = 200;
const LARGEST_BYTES = 4 * 1024 * 1024;
/** What editors, administrators and package managers leave beside a file. */
const LEFTOVER = /^\.|~$|\.(bak|old|orig|dpkg-\w+|rpm\w+)$/;

type Digests = NonNullable<NodeReport["serviceFiles"]>;

/** A service that cannot be looked at in time is left out. */
export async function digestServiceFiles(
  services: NodePlan["serviceFiles"],
  timeoutMs: number,
): Promise<Digests> {
  const found: Digests = {};
  const deadline = performance.now() + timeoutMs;
  const digestAll = async (): Promise<void> => {
    for (const { resource, paths, units, mounts } of services) {
      if (performance.now() > deadline) return;
      const settings = await unitSettings(units, timeoutMs);
      if (settings === null) continue;
      const local = [...new Set([...paths, ...configPathsIn(settings)])].filter(
        (path) => !mounts.some((mount) => `${path}/`.startsWith(join(mount, "/"))),
      );
      const digests: Digests[string] = {};
      for (const file of (await Promise.all(local.map(filesAt))).flat())
        digests[file] = await digestOf(underRoot(file)).catch(() => null);
      found[resource] = digests;
    }
  };
  await within(timeoutMs, digestAll());
  return { ...found };
}

async function unitSettings(units: string[], timeoutMs: number): Promise<string | null> {
  if (units.length === 0 || rootPrefix() !== "") return "";
  const properties =
    "--property=FragmentPath,SourcePath,DropInPaths,Environment,EnvironmentFiles,ExecStart";
  return installed(["systemctl", "show", properties, "--", ...units], timeoutMs);
}

async function filesAt(path: string): Promise<string[]> {
  const names = await readdir(underRoot(path)).catch(() => null);
  if (names === null) return (await lstat(underRoot(path)).catch(() => null)) ? [path] : [];
  return names
    .filter((name) => !LEFTOVER.test(name))
    .sort()
    .slice(0, MOST_FILES_IN_FOLDER)
    .map((name) => join(path, name));
}

/** Without comment lines and empty lines, because templates put the node's name or the date there. */
async function digestOf(path: string): Promise<string | null> {
  const info = await stat(path);
  if (!info.isFile() || info.size > LARGEST_BYTES) return null;
  const lines = (await readFile(path, "latin1"))
    .split("\n")
    .filter((line) => !/^\s*(#|$)/.test(line));
  return createHash("sha256").update(lines.join("\n")).digest("hex").slice(0, 8);
}
