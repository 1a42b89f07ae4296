/** Looks at where the services on this node keep data. It never touches a remote file system, whose server may be lost. */
import { readdirSync, readlinkSync, statSync } from "node:fs";
import { rootPrefix, statFields, textOrEmpty, within } from "../../host/os/mod.ts";
import {
  type DataWatch,
  localFolders,
  type NodeReport,
  parseMounts,
  type SeenProcess,
  stateFoldersIn,
} from "../../reports/check/mod.ts";
import { installed, type Package } from "../packages/mod.ts";
import { type ShownUnit, showUnits } from "./units.ts";

const MOST_PROCESSES = 100;
/** Of one process. A server opens its files before its clients' connections. */
const MOST_DESCRIPTORS = 500;
/** Of one folder of a package, with all below it. */
const MOST_ENTRIES = 5_000;

/** A service that cannot be looked at in time is left out. The nodes of a sandbox share one disk. */
export async function localData(
  watches: readonly DataWatch[],
  packages: Promise<ReadonlyMap<string, Package> | null>,
  timeoutMs: number,
): Promise<NodeReport["localData"]> {
  const found: Record<string, string[]> = {};
  if (rootPrefix() !== "" || watches.length === 0) return found;
  const deadline = performance.now() + timeoutMs;
  const [all, machine] = [allProcesses(), parseMounts(textOrEmpty("/proc/self/mountinfo"))];
  const lookAtAll = async (): Promise<void> => {
    for (const watch of watches) {
      if (performance.now() > deadline) return;
      const units = await withTheirParts(watch.units);
      const pids = all.filter(ownerTest(watch, units)).map(({ pid }) => pid);
      const stateFolders = units.flatMap(({ stateFolders }) => stateFolders);
      const known = await packages;
      const shipped = watch.units.flatMap((unit) => known?.get(unit)?.paths ?? []);
      const [named, mounted, owned] = await Promise.all([
        withoutLinks([...watch.named, ...stateFolders], timeoutMs),
        withoutLinks(watch.mounted, timeoutMs),
        withoutLinks(stateFoldersIn(shipped), timeoutMs),
      ]);
      if (named === null || mounted === null || owned === null) continue;
      const processes = pids.slice(0, MOST_PROCESSES).map(seenProcess);
      const points = new Set(machine.map(({ point }) => point));
      const folders = localFolders({ ...watch, named, mounted }, processes, machine, {
        folders: owned,
        filesIn: (folder) => filledFiles(folder, new Set(shipped), points),
      });
      if (folders.length > 0) found[watch.resource] = folders;
    }
  };
  await within(timeoutMs, lookAtAll());
  return { ...found };
}

/** Debian's postgresql.service has its servers as parts, and a timer has its job. */
async function withTheirParts(names: readonly string[]): Promise<ShownUnit[]> {
  const units = [...(await showUnits(names)).values()];
  const more = await showUnits(units.flatMap(({ parts, jobs }) => [...parts, ...jobs]));
  return [...units, ...more.values()];
}

interface Process {
  pid: string;
  session: string | undefined;
  cgroups: string;
}

function allProcesses(): Process[] {
  return readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => ({
      pid,
      session: statFields(`/proc/${pid}/stat`)?.[3],
      cgroups: textOrEmpty(`/proc/${pid}/cgroup`).replaceAll("\n", "/\n"),
    }));
}

function ownerTest(watch: DataWatch, units: ShownUnit[]): (process: Process) => boolean {
  if (!watch.isProgram)
    return ({ cgroups }) =>
      units.some(({ cgroup }) => cgroup !== "" && cgroups.includes(`:${cgroup}/`));
  // The agent gives the program a session of its own, and notes its number.
  const [leader] = textOrEmpty(`/run/resource-agents/process-${watch.resource}.pid`).split(" ");
  return ({ session }) => session === leader;
}

/** By a program, because a mount whose server is gone blocks whoever asks. Null if that has happened. */
async function withoutLinks(paths: string[], timeoutMs: number): Promise<string[] | null> {
  if (paths.length === 0) return [];
  const printed = await installed(["realpath", "-m", "--", ...paths], timeoutMs);
  return printed?.trimEnd().split("\n") ?? null;
}

/** The files below a folder that hold something, without those that are `shipped`. It enters no link and no mount. */
export function* filledFiles(
  top: string,
  shipped: ReadonlySet<string>,
  mountPoints: ReadonlySet<string>,
): Generator<string> {
  const folders = [top];
  let seen = 0;
  // The list grows while it is walked.
  for (const folder of folders)
    for (const entry of orNothing(() => readdirSync(folder, { withFileTypes: true }), [])) {
      const path = `${folder}/${entry.name}`;
      if (++seen > MOST_ENTRIES) return;
      if (mountPoints.has(path)) continue;
      if (entry.isDirectory()) folders.push(path);
      else if (entry.isFile() && !shipped.has(path) && orNothing(() => statSync(path).size, 0) > 0)
        yield path;
    }
}

export function seenProcess(pid: string): SeenProcess {
  // Standard output and standard error are a log, whatever their name.
  const descriptors = orNothing(() => readdirSync(`/proc/${pid}/fd`), [])
    .filter((fd) => Number(fd) > 2)
    .sort((a, b) => Number(a) - Number(b))
    .slice(0, MOST_DESCRIPTORS);
  const written = descriptors.flatMap((fd) => {
    const path = orNothing(() => readlinkSync(`/proc/${pid}/fd/${fd}`), "");
    if (!path.startsWith("/") || path.endsWith(" (deleted)")) return [];
    // The last octal digit of the flags has the mode: 1 and 2 allow writing.
    const mount = /^flags:\s+\d*[12]\nmnt_id:\s+(\d+)/m.exec(
      textOrEmpty(`/proc/${pid}/fdinfo/${fd}`),
    );
    const isEmpty = (): boolean => orNothing(() => statSync(`/proc/${pid}/fd/${fd}`).size, 0) === 0;
    return mount === null ? [] : { path, mount: mount[1]!, isEmpty };
  });
  return { written, mounts: parseMounts(textOrEmpty(`/proc/${pid}/mountinfo`)) };
}

/** A process can end, or close a file, at any moment. */
function orNothing<T>(read: () => T, nothing: T): T {
  try {
    return read();
  } catch {
    return nothing;
  }
}
