/** The processes of the server, and the one that rejoins in the background. */
import { closeSync, existsSync, openSync, statSync } from "node:fs";
import { join } from "node:path";
import { ownCommand } from "../../internal/host/agents/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { statFields } from "../../internal/host/os/mod.ts";
import { Failure, type Instance, namesIn, note, noted, textOf } from "./instance.ts";

export const WORKER_ACTION = "rejoin-in-background";
const IMMEDIATE_STOP_MS = 10_000;
const KILL_MS = 10_000;
/** A node without quorum is reset about twelve seconds later, unless all its services have stopped. */
const WITHOUT_QUORUM_MS = 4_000;

/** Returns whether it became so in time. */
export async function until(
  isSo: () => boolean | Promise<boolean>,
  limitMs: number,
  everyMs = 10,
): Promise<boolean> {
  const deadline = performance.now() + limitMs;
  while (!(await isSo())) {
    if (performance.now() >= deadline) return false;
    await Bun.sleep(everyMs);
  }
  return true;
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // It has just ended.
  }
}

function allProcesses(): number[] {
  return namesIn("/proc").map(Number).filter(Number.isInteger);
}

function worksIn(pid: number, folder: string): boolean {
  try {
    const [own, wanted] = [`/proc/${pid}/cwd`, folder].map((path) =>
      statSync(path, { bigint: true }),
    );
    return own!.ino === wanted!.ino && own!.dev === wanted!.dev;
  } catch {
    return false;
  }
}

function isServerProcess({ datadir }: Instance, pid: number): boolean {
  return /^(postgres|postmaster)$/.test(textOf(`/proc/${pid}/comm`)) && worksIn(pid, datadir);
}

/** After a boot, the number in the file can belong to any process. */
function postmaster(db: Instance): number | null {
  const pid = Number.parseInt(textOf(join(db.datadir, "postmaster.pid")), 10);
  return isServerProcess(db, pid) ? pid : null;
}

export function isRunning(db: Instance): boolean {
  return postmaster(db) !== null;
}

export function reload(db: Instance): void {
  const pid = postmaster(db);
  if (pid !== null) signal(pid, "SIGHUP");
}

/** Also those that have outlived the postmaster, and a postmaster that is just starting or whose data were removed. */
function serverProcesses(db: Instance): number[] {
  const isOurPostmaster = (pid: number): boolean =>
    textOf(`/proc/${pid}/comm`) === "postgres" &&
    textOf(`/proc/${pid}/cmdline`).includes(`\0config_file=${db.run}/postgresql.conf\0`);
  return allProcesses().filter((pid) => isServerProcess(db, pid) || isOurPostmaster(pid));
}

export async function lacksQuorum(): Promise<boolean> {
  const info = await callEngine("info", {}, { timeoutMs: 1_000 });
  return info.ok && !info.value.quorate;
}

/** An orderly stop waits for the archive, which a node without quorum can seldom reach. */
async function endsInOrder(hasEnded: () => boolean, patienceMs: number): Promise<boolean> {
  for (let leftMs = patienceMs; leftMs > 0; leftMs -= WITHOUT_QUORUM_MS) {
    if (await until(hasEnded, Math.min(leftMs, WITHOUT_QUORUM_MS))) return true;
    if (await lacksQuorum()) break;
  }
  return false;
}

/** In order if that takes no longer than `patienceMs` and the node has quorum, and else by force. */
export async function stopServer(db: Instance, patienceMs: number): Promise<void> {
  const pid = postmaster(db);
  if (pid !== null) {
    const hasEnded = (): boolean => !isServerProcess(db, pid);
    signal(pid, "SIGINT");
    if (!(await endsInOrder(hasEnded, patienceMs))) signal(pid, "SIGQUIT");
    await until(hasEnded, IMMEDIATE_STOP_MS);
  }
  const areGone = (): boolean => {
    const left = serverProcesses(db);
    for (const each of left) signal(each, "SIGKILL");
    return left.length === 0;
  };
  if (!(await until(areGone, KILL_MS, 50)))
    throw new Failure("PostgreSQL's processes cannot be killed");
}

export function isRejoining(db: Instance): boolean {
  return textOf(`/proc/${noted(db, "worker") || "none"}/cmdline`).includes(WORKER_ACTION);
}

export async function startRejoining(db: Instance): Promise<void> {
  if (isRejoining(db)) return;
  const log = openSync(join(db.run, "rejoin.log"), "w");
  const worker = Bun.spawn([...ownCommand(), "postgresql-agent", WORKER_ACTION], {
    cwd: "/",
    stdio: ["ignore", log, log],
    detached: true,
  });
  closeSync(log);
  note(db, "worker", `${worker.pid}`);
  // Until the new process has its name, no stop would find it.
  await until(() => isRejoining(db) || !existsSync(`/proc/${worker.pid}/exe`), KILL_MS, 2);
}

/** With the programs that it runs. The server is not among them: it has a session of its own. */
export async function stopRejoining(db: Instance): Promise<void> {
  if (!isRejoining(db)) return;
  const group = noted(db, "worker");
  signal(-Number(group), "SIGKILL");
  const isInGroup = (pid: number): boolean => {
    const [state, , itsGroup] = statFields(`/proc/${pid}/stat`) ?? [];
    return itsGroup === group && state !== "Z";
  };
  if (!(await until(() => !allProcesses().some(isInGroup), db.timeoutMs)))
    throw new Failure("the copy or rewind of the database cannot be ended");
}
