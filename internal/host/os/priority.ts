/**
 * Who waits when the processors are busy. The daemons get their nice values from their units, and the
 * ring and the SBD watcher have real-time priority. Without the right to raise it, a priority stays as it is.
 */
import { readdirSync, writeFileSync } from "node:fs";
import { availableParallelism, getPriority, loadavg, setPriority } from "node:os";
import { rootPrefix } from "./paths.ts";
import { statFields } from "./process-stat.ts";

const Nice = {
  /** Somebody waits for it, most of all while the machine is overloaded. */
  status: -10,
  /** As pcsd, which answers it on the other nodes. */
  check: -5,
  ordinary: 0,
  low: 10,
} as const;

const PASSED_ON = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT"] as const;

/** Goes before a command that is to take the processors only as far as nobody else wants them. */
export function nicely(): string[] {
  return ["nice", "-n", String(Nice.low - Math.min(getPriority(), Nice.ordinary))];
}

/** For a program that was started {@link nicely}. `pid` must lead a session of its own. */
export function lowerSession(pid: number): void {
  setSession(pid, Nice.low);
}

/** For a daemon, so that the nice value of its unit also counts among sessions. */
export function giveSessionOwnPriority(): void {
  // Any other session is somebody else's, such as that of a shell.
  if (leadsSession()) setSession(process.pid, getPriority());
}

export function takePriority(job: "status" | "check"): void {
  if (!mayRaise()) return;
  // Each thread has a nice value of its own.
  for (const thread of readdirSync("/proc/self/task")) setThread(Number(thread), Nice[job]);
  giveSessionOwnPriority();
}

/**
 * On an overloaded machine, runs the status in a session of its own, and gives its exit code. Its priority
 * would not count in that of a shell, which is not ours to raise. Null where that is of no use.
 */
export async function statusInOwnSession(words: string[]): Promise<number | null> {
  if (loadavg()[0]! < 2 * availableParallelism() || process.getuid?.() !== 0) return null;
  if (!mayRaise() || leadsSession() || !import.meta.url.includes("$bunfs")) return null;
  // One that waits is in no hurry, and would outlive a SIGKILL of this process.
  if (words.some((word) => word.startsWith("--wait"))) return null;
  const child = inOwnSession([process.execPath, ...words]);
  if (child === null) return null;
  setSession(child.pid, Nice.status);
  setThread(child.pid, Nice.status);
  for (const signal of PASSED_ON) process.on(signal, () => child.kill(signal));
  const code = await child.exited;
  for (const signal of PASSED_ON) process.removeAllListeners(signal);
  // A calling script stops only if its command ends by the signal.
  if (child.signalCode !== null) process.kill(process.pid, child.signalCode);
  return code;
}

/** Null if the machine has no room for another process. */
function inOwnSession(argv: string[]): Bun.Subprocess | null {
  try {
    return Bun.spawn(argv, { stdio: ["inherit", "inherit", "inherit"], detached: true });
  } catch {
    return null;
  }
}

/** A process inherits the priority of the thread that starts it, and would pass it on to a service. */
export function withoutPriority<T>(start: () => T): T {
  const own = getPriority();
  if (own >= Nice.ordinary) return start();
  setThread(0, Nice.ordinary);
  try {
    return start();
  } finally {
    setThread(0, own);
  }
}

/** Not a process that somebody has made nice, nor one of a sandbox, which must leave the machine to its real work. */
function mayRaise(): boolean {
  return rootPrefix() === "" && getPriority() <= Nice.ordinary;
}

function leadsSession(): boolean {
  return Number(statFields("/proc/self/stat")?.[3]) === process.pid;
}

/** 0 is the calling thread. */
function setThread(thread: number, nice: number): void {
  try {
    setPriority(thread, nice);
  } catch {
    // We lack the right, or the thread has ended.
  }
}

/** Many kernels share the processors among sessions first (autogroups in sched(7)), and a nice value counts only within its session. */
function setSession(pid: number, nice: number): void {
  try {
    writeFileSync(`/proc/${pid}/autogroup`, String(nice));
  } catch {
    // No autogroups, and nice is enough; or the program has ended already.
  }
}
