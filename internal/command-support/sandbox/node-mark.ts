/**
 * What tells the processes of a node from all others, without root. A variable is not enough:
 * programs clear their environment or write their title over it. So they also inherit a number as
 * their limit of file locks, which Linux keeps across fork, exec and setsid, and does not enforce.
 */
import { dlopen, FFIType } from "bun:ffi";
import { createHash } from "node:crypto";
import { realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { textOrEmpty } from "../../host/os/mod.ts";

/** Holds the node's folder. */
export const NODE_VARIABLE = "MUSTER_SANDBOX_NODE";
const RLIMIT_LOCKS = 10;

/** One name for a folder, by whichever links it is reached; the folder itself may be gone. */
function withoutLinks(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    const parent = dirname(path);
    return parent === path ? path : join(withoutLinks(parent), basename(path));
  }
}

/** Far above any limit that somebody would set. */
function numberOf(root: string): bigint {
  return (createHash("sha256").update(root).digest().readBigUInt64BE() >> 3n) | (1n << 61n);
}

/** Marks this process and all that it starts. Under a hard limit only the variable is left. */
export function markAsNode(root: string): void {
  const call = { args: [FFIType.i32, FFIType.ptr], returns: FFIType.i32 } as const;
  const { symbols } = dlopen("libc.so.6", { getrlimit: call, setrlimit: call });
  const softAndHard = new BigUint64Array(2);
  if (symbols.getrlimit(RLIMIT_LOCKS, softAndHard) !== 0) return;
  softAndHard[0] = numberOf(withoutLinks(root));
  symbols.setrlimit(RLIMIT_LOCKS, softAndHard);
}

/** Whether a process is marked as of one of these nodes; null when it tells nothing. */
export function markedAs(roots: string[]): (pid: number) => boolean | null {
  const folders = roots.map(withoutLinks);
  const numbers = folders.map((folder) => String(numberOf(folder)));
  return (pid) => {
    // The variable first: a node that a fence agent boots begins with that agent's number.
    const named = textOrEmpty(`/proc/${pid}/environ`)
      .split("\0")
      .find((each) => each.startsWith(`${NODE_VARIABLE}=`));
    if (named !== undefined)
      return folders.includes(withoutLinks(named.slice(NODE_VARIABLE.length + 1)));
    return (
      numbers.includes(
        /^Max file locks +(\d+)/m.exec(textOrEmpty(`/proc/${pid}/limits`))?.[1] ?? "",
      ) || null
    );
  };
}
