import { dlopen } from "bun:ffi";
import { closeSync } from "node:fs";
import type { Cancel } from "../../foundations/ports/mod.ts";
import { clock } from "./clock.ts";
import { statFields } from "./process-stat.ts";
import { whenReadable } from "./readable.ts";

/** The same number on all architectures. glibc has a function for it only since 2.36. */
const SYS_PIDFD_OPEN = 434;
/** Until its parent has reaped a process, `kill -0` and the like still find it. */
const REAP_MS = 5;
const REAP_TRIES = 40;
/** The request PIDFD_GET_INFO, with its 64-byte structure, and the bit that asks for the exit status. */
const PIDFD_GET_INFO = 0xc040ff0b;
const PIDFD_INFO_EXIT = 8;

let libc: ReturnType<typeof openLibc> | null = null;

function openLibc() {
  return dlopen("libc.so.6", {
    syscall: { args: ["i64", "i64", "i64"], returns: "i32" },
    ioctl: { args: ["i32", "u64", "ptr"], returns: "i32" },
  }).symbols;
}

/**
 * Tells once when any process has ended, with its status as `wait` gives it. Before Linux 6.15, the
 * status is known only until the parent has collected it, so it is often null there.
 * Returns null if there is no such process, or if Linux is older than 5.3.
 */
export function whenProcessEnds(
  pid: number,
  onEnd: (status: number | null) => void,
): Cancel | null {
  libc ??= openLibc();
  const fd = libc.syscall(SYS_PIDFD_OPEN, pid, 0);
  if (fd < 0) return null;
  // The runtime closes the first descriptor before it reports the end.
  let statusFd = libc.syscall(SYS_PIDFD_OPEN, pid, 0);
  const close = (): void => {
    if (statusFd >= 0) closeSync(statusFd);
    statusFd = -1;
  };
  const ended = (tries = REAP_TRIES, seen: number | null = null): void => {
    const fields = statFields(`/proc/${pid}/stat`);
    if (tries > 0 && fields?.[0] === "Z") {
      cancel = clock.timer(REAP_MS, () => ended(tries - 1, Number(fields[49])));
      return;
    }
    // /proc shows 0 to a reader who may not see the status, so the kernel's own record goes first.
    const status = recordedStatus(statusFd) ?? seen;
    close();
    onEnd(status);
  };
  let cancel = whenReadable(fd, () => undefined, ended);
  return () => {
    cancel();
    close();
  };
}

function recordedStatus(pidfd: number): number | null {
  const info = new Int32Array(16);
  info[0] = PIDFD_INFO_EXIT;
  const answered = libc!.ioctl(pidfd, PIDFD_GET_INFO, info) === 0;
  return answered && (info[0] & PIDFD_INFO_EXIT) !== 0 ? info[15]! : null;
}
