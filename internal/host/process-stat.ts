import { readFileSync } from "node:fs";

/** The fields of /proc/PID/stat from the third on; null when there is no such process. */
function fieldsOf(pid: number): string[] | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    // The command name stands in brackets and may hold anything; fields are counted after it.
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  } catch {
    return null;
  }
}

/** When a process started, in clock ticks since the boot; null when there is none. */
export function startOf(pid: number): string | null {
  return fieldsOf(pid)?.[19] ?? null;
}

/** It has ended, with all its threads, and its parent has yet to hear of that. */
export function isZombie(pid: number): boolean {
  const fields = fieldsOf(pid);
  return fields?.[0] === "Z" && Number(fields[17]) <= 1;
}
