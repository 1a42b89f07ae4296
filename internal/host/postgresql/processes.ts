/** The processes of the server, and the agent's own. */
import { randomBytes } from "node:crypto";
import { closeSync, existsSync, openSync, statSync } from "node:fs";
import { release, uptime } from "node:os";
import { join } from "node:path";
import { shell } from "../../foundations/base/mod.ts";
import {
  lsnNumber,
  type Machine,
  type Parameters,
  type Recovery,
  type Server,
  WORKER_ACTION,
} from "../../resource-agents/postgresql/mod.ts";
import { ownCommand } from "../agents/mod.ts";
import { statFields } from "../os/mod.ts";
import { namesIn, targetOf, textOf } from "./files.ts";
import { asOwner, must, program } from "./run.ts";

const SIGNALS = { reload: "SIGHUP", stop: "SIGINT", abort: "SIGQUIT" } as const;
const NAMING_MS = 10_000;

export function sinceBootMs(): number {
  return uptime() * 1000;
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

/** Such as R for running, S for sleeping and T for stopped. */
function letterOf(pid: number): string {
  return statFields(`/proc/${pid}/stat`)?.[0]?.toUpperCase() ?? "";
}

function titleOf(pid: number): string {
  return textOf(`/proc/${pid}/cmdline`) ?? "";
}

async function until(isSo: () => boolean, limitMs: number): Promise<boolean> {
  for (const deadline = performance.now() + limitMs; !isSo(); await Bun.sleep(2))
    if (performance.now() >= deadline) return false;
  return true;
}

export function machineOf({ run }: Parameters): Machine {
  const isWorker = (pid: number): boolean => titleOf(pid).includes(WORKER_ACTION);
  return {
    nowMs: sinceBootMs,
    wallMs: Date.now,
    sleep: Bun.sleep,
    log: (line) => console.error(line),
    salt: () => randomBytes(16),
    hasProgram: (name) => Bun.which(name) !== null,
    isWorker,
    canSyncWholeDisk() {
      const [major = 0, minor = 0] = release().split(".", 2).map(Number);
      return major > 5 || (major === 5 && minor >= 8);
    },
    pid: () => process.pid,
    async startWorker() {
      const log = openSync(join(run, "rejoin.log"), "w");
      const { pid } = Bun.spawn([...ownCommand(), "postgresql-agent", WORKER_ACTION], {
        cwd: "/",
        stdio: ["ignore", log, log],
        detached: true,
      });
      closeSync(log);
      // Until the new process has its name, no stop would find it.
      await until(() => isWorker(pid) || !existsSync(`/proc/${pid}/exe`), NAMING_MS);
      return pid;
    },
    // The server is not in its group: it has a session of its own.
    killWorker(group, limitMs) {
      signal(-group, "SIGKILL");
      const isInGroup = (pid: number): boolean => {
        const [state, , itsGroup] = statFields(`/proc/${pid}/stat`) ?? [];
        return itsGroup === `${group}` && state !== "Z";
      };
      return until(() => !allProcesses().some(isInGroup), limitMs);
    },
  };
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

function isPostgres(pid: number): boolean {
  return /^(postgres|postmaster)$/.test(textOf(`/proc/${pid}/comm`) ?? "");
}

/** Also those that have outlived the main process, and one that is just starting or whose data were removed. */
function serverProcesses({ datadir, run }: Parameters): number[] {
  const isOurs = (pid: number): boolean =>
    worksIn(pid, datadir) || titleOf(pid).includes(`\0config_file=${run}/postgresql.conf\0`);
  return allProcesses().filter((pid) => isPostgres(pid) && isOurs(pid));
}

/** Each process of PostgreSQL says in its title what it does. */
function recoveryOf(db: Parameters): Recovery | null {
  const titles = serverProcesses(db).map((pid) => ({ pid, title: titleOf(pid) }));
  const titled = (kind: string): (typeof titles)[number] | undefined =>
    titles.find(({ title }) => new RegExp(`^postgres: (.*: )?${kind}\\b`).test(title));
  const replayer = titled("startup");
  if (replayer === undefined) return null;
  const letter = letterOf(replayer.pid);
  const received = /streaming (\w+\/\w+)/.exec(titled("walreceiver")?.title ?? "")?.[1];
  return {
    state: letter === "T" ? "stopped" : letter === "S" ? "waiting" : "working",
    file: /\b[\dA-F]{24}\b/.exec(replayer.title)?.[0] ?? null,
    received: received === undefined ? null : lsnNumber(received),
  };
}

export function serverOf(db: Parameters): Server {
  let known: number | null = null;
  /** After a boot, the number in the file can belong to any process. The server removes the file shortly before it ends. */
  const main = (): { pid: number; isEnding: boolean } | null => {
    const lines = textOf(join(db.datadir, "postmaster.pid"))?.split("\n") ?? [];
    const pid = Number.parseInt(lines[0] ?? `${known}`, 10);
    known = isPostgres(pid) && worksIn(pid, db.datadir) ? pid : null;
    return known === null ? null : { pid, isEnding: lines[7]?.trim() === "stopping" };
  };
  return {
    state() {
      const found = main();
      if (found === null) return "absent";
      return letterOf(found.pid) === "T" ? "stopped" : found.isEnding ? "ending" : "running";
    },
    recovery: () => recoveryOf(db),
    hasOldProgram: () => targetOf(`/proc/${main()?.pid}/exe`)?.endsWith(" (deleted)") === true,
    async start(settings, patienceMs) {
      const options = Object.entries(settings).map((pair) => shell`-c ${pair.join("=")}`);
      const seconds = `${Math.ceil(patienceMs / 1000)}`;
      const words = ["-D", db.pgdata, "-o", options.join(" "), "-st", seconds, "start"];
      // The server keeps its output open, so that cannot be a pipe.
      const log = join(db.run, "start.log");
      const output = openSync(log, "w");
      const starter = Bun.spawn({
        ...asOwner(db, [program(db, "pg_ctl"), ...words]),
        stdio: ["ignore", output, output],
      });
      closeSync(output);
      await starter.exited;
      return textOf(log) ?? "";
    },
    // A query with pg_promote() would hold a snapshot, and be cancelled if the replay of a backlog conflicts with that.
    async promote(limitMs) {
      const words = ["-D", db.datadir, "-w", "-t", `${Math.ceil(limitMs / 1000)}`, "promote"];
      await must(db, [program(db, "pg_ctl"), ...words], { limitMs });
    },
    signal(what) {
      const found = main();
      if (found === null) return;
      signal(found.pid, SIGNALS[what]);
      if (what === "stop") for (const pid of serverProcesses(db)) signal(pid, "SIGCONT");
    },
    endChildren(pids) {
      for (const pid of serverProcesses(db)) if (pids.includes(pid)) signal(pid, "SIGTERM");
    },
    kill() {
      const left = serverProcesses(db);
      for (const pid of left) signal(pid, "SIGKILL");
      return left.length > 0;
    },
  };
}
