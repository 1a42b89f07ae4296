import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { statFields } from "../../host/os/mod.ts";
import { markedAs } from "./node-mark.ts";

/** A process named so that a reused pid is not mistaken for it. */
export interface ProcessMark {
  pid: number;
  /** Field 22 of /proc/PID/stat: clock ticks between boot and the start of the process. */
  start: string;
}

/** Null when the process has ended. */
function statOf(pid: number): { parent: number; start: string } | null {
  // By its first thread: an emulator makes up the stat of the process that it runs.
  const fields = statFields(`/proc/${pid}/task/${pid}/stat`);
  if (fields === null) return null;
  // Other threads can outlive the first.
  if ((fields[0] === "Z" || fields[0] === "X") && Number(fields[17]) <= 1) return null;
  return { parent: Number(fields[1]), start: fields[19] ?? "" };
}

export function processMark(pid: number): ProcessMark | null {
  const stat = statOf(pid);
  return stat === null ? null : { pid, start: stat.start };
}

export function isAlive(mark: ProcessMark): boolean {
  return processMark(mark.pid)?.start === mark.start;
}

export function writePidFile(file: string, pid: number): void {
  const mark = processMark(pid);
  if (mark !== null) writeFileSync(file, `${JSON.stringify(mark)}\n`);
}

export function readPidFile(file: string): ProcessMark | null {
  try {
    const mark = JSON.parse(readFileSync(file, "utf8")) as ProcessMark;
    return isAlive(mark) ? mark : null;
  } catch {
    return null;
  }
}

export function removePidFile(file: string): void {
  rmSync(file, { force: true });
}

/** Those that carry the mark of one of these nodes, and their descendants that have lost it. */
function processesOf(roots: string[]): ProcessMark[] {
  const marked = markedAs(roots);
  const known = new Map<number, boolean>();
  const belongs = (pid: number): boolean => {
    if (pid <= 1) return false;
    if (!known.has(pid)) known.set(pid, marked(pid) ?? belongs(statOf(pid)?.parent ?? 0));
    return known.get(pid) === true;
  };
  return readdirSync("/proc")
    .map(Number)
    .filter((pid) => pid > 1 && pid !== process.pid)
    .flatMap((pid) => processMark(pid) ?? [])
    .filter(({ pid }) => belongs(pid));
}

/** False when it had ended, or is not ours to kill. */
function send(mark: ProcessMark, signal: "SIGSTOP" | "SIGKILL"): boolean {
  try {
    return isAlive(mark) && process.kill(mark.pid, signal);
  } catch {
    return false;
  }
}

/**
 * Cuts the power of nodes: everything that belongs to them gets SIGKILL, again until nothing is
 * left, since a process may fork while we look. Returns the number of processes killed.
 */
export function killNodes(...roots: string[]): number {
  const killed = new Set<number>();
  for (let round = 0, quiet = 0; round < 500; round++) {
    // All stop before the first one dies, or an engine could still log the end of its ring.
    const hit = processesOf(roots).filter((mark) => send(mark, "SIGSTOP"));
    for (const mark of hit) send(mark, "SIGKILL");
    // Twice: a daemon that forks and ends between the list and the look leaves a child unseen.
    quiet = hit.length === 0 ? quiet + 1 : 0;
    if (quiet === 2) return killed.size;
    for (const { pid } of hit) killed.add(pid);
    if (hit.length > 0) Bun.sleepSync(10);
  }
  throw new Error(`processes of ${roots.join(", ")} could not be killed`);
}
