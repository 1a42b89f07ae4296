/** The daemons that run on this node. They can be older than the installed executable. */
import { existsSync, readFileSync, readlinkSync, statSync } from "node:fs";
import { basename } from "node:path";
import { VERSION } from "../../foundations/base/mod.ts";
import { rootPrefix } from "../../host/os/mod.ts";
import type { NodeReport } from "../../reports/check/mod.ts";
import { installed } from "../packages/mod.ts";

type Daemons = NonNullable<NodeReport["daemons"]>;

const UNITS = [
  "corosync",
  "corosync-qdevice",
  "corosync-qnetd",
  "pacemaker",
  "pacemaker_remote",
  "pcsd",
];
/** This switch exists while a policy with the domain cluster_t is loaded. */
const CLUSTER_POLICY = "/sys/fs/selinux/booleans/cluster_use_execmem";

/** Only systemd is asked for the processes: their executables are run, and any user can give a process a daemon's name. */
export async function runningDaemons(): Promise<Daemons> {
  if (rootPrefix() !== "" || !existsSync("/run/systemd/system")) return [];
  const shown = await installed(["systemctl", "show", "--property=MainPID", ...UNITS]);
  const pids = shown?.match(/\d+/g) ?? [];
  if (pids.length !== UNITS.length) return [];
  // A unit may have no process, or one that this user may not look at.
  const found = UNITS.map((unit, at) => describe(unit, `/proc/${pids[at]}`).catch(() => []));
  return (await Promise.all(found)).flat();
}

async function describe(unit: string, folder: string): Promise<Daemons> {
  const executable = `${folder}/exe`;
  if (!basename(readlinkSync(executable)).startsWith("muster")) return [];
  const context = existsSync(CLUSTER_POLICY) ? readFileSync(`${folder}/attr/current`, "utf8") : "";
  return [{ unit, version: await versionOf(executable), domain: context.split(":")[2] ?? null }];
}

async function versionOf(executable: string): Promise<string | null> {
  const { ino, uid } = statSync(executable);
  if (ino === statSync("/proc/self/exe").ino) return VERSION;
  const said = uid === 0 ? await installed([executable, "--version"]) : null;
  return said?.trim().split(" ")[1] ?? null;
}
