import { Ocf } from "../../foundations/base/mod.ts";
import { exitReasonOf } from "./environment.ts";
import { isConnection } from "./job.ts";
import { type OperationRequest, OpStatus, type RunOutcome } from "./types.ts";

/** What a run means for the operation. */
export interface Verdict {
  status: OpStatus;
  /** OCF exit code. */
  rc: number;
  exitReason: string;
  errno?: string;
}

/** All that the standard knows; 190 and 191 say "running, but about to fail". */
const OCF_CODES = new Set([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 190, 191]);

/** Turns the end of a process, a unit's job or a device's work into status and OCF exit code. */
export function judge(request: OperationRequest, outcome: RunOutcome): Verdict {
  switch (outcome.outcome) {
    case "exited":
      return judgeExit(request, outcome);
    case "signalled": {
      const exitReason = `${kind(request)} interrupted by ${signalText(outcome.code)} signal`;
      return { status: OpStatus.ERROR, rc: Ocf.error, exitReason };
    }
    case "timeout": {
      // A connection may give up long before its timeout, and knows why.
      const connecting = isConnection(request.agent) && request.action !== "monitor";
      const exitReason =
        (connecting && outcome.error) ||
        `${kind(request)} did not complete within ${readableMs(request.timeoutMs)}`;
      return { status: OpStatus.TIMEOUT, rc: Ocf.error, exitReason };
    }
    case "failed":
      return judgeFailure(outcome);
  }
}

function judgeExit(request: OperationRequest, outcome: RunOutcome): Verdict {
  const { code } = outcome;
  const done = (rc: number): Verdict => ({
    status: OpStatus.DONE,
    rc,
    exitReason: outcome.error ?? exitReasonOf(outcome.stderr),
  });
  switch (request.agent.class) {
    case "ocf":
      return done(ocfResult(code));
    case "lsb":
    case "service":
      return done(lsbResult(request.action, code));
    default:
      // Units and devices report in OCF codes already.
      return done(code);
  }
}

/** An exit code that the standard does not know is a plain error. */
export function ocfResult(code: number): number {
  return OCF_CODES.has(code) ? code : Ocf.error;
}

/** The OCF code for an init script's exit code. */
export function lsbResult(action: string, code: number): number {
  return action === "monitor" || action === "status" ? lsbStatus(code) : lsbAction(code);
}

/** LSB's status codes: dead with a pid file or a lock is simply not running to a cluster. */
function lsbStatus(code: number): number {
  if (code === 0) return 0;
  if (code === 150) return Ocf.notInstalled;
  if (code === 151) return Ocf.insufficientPrivileges;
  return code >= 1 && code <= 3 ? Ocf.notRunning : Ocf.error;
}

function lsbAction(code: number): number {
  return code < 0 || code > Ocf.notRunning ? Ocf.error : code;
}

/** The program could not be started at all. */
function judgeFailure(outcome: RunOutcome): Verdict {
  switch (outcome.errno) {
    case "ENOENT":
    case "ENOTDIR":
    case "EISDIR":
    case "EINVAL":
    case "ENOEXEC":
      return {
        status: OpStatus.NOT_INSTALLED,
        rc: Ocf.notInstalled,
        exitReason: outcome.error ?? "No such file or directory",
      };
    case "EACCES":
    case "EPERM":
      return {
        status: OpStatus.ERROR,
        rc: Ocf.insufficientPrivileges,
        exitReason: outcome.error ?? "Permission denied",
        errno: "EACCES",
      };
    case "E2BIG":
      return {
        status: OpStatus.ERROR,
        rc: Ocf.error,
        exitReason: "Argument list too long",
        errno: "E2BIG",
      };
    case "ETXTBSY":
      return {
        status: OpStatus.ERROR,
        rc: Ocf.error,
        exitReason: "Text file busy",
        errno: "ETXTBSY",
      };
    case "ENOSECRETS":
      return { status: OpStatus.NO_SECRETS, rc: Ocf.error, exitReason: outcome.error ?? "" };
    case "ENODEVICE":
      return { status: OpStatus.NO_FENCE_DEVICE, rc: Ocf.error, exitReason: outcome.error ?? "" };
    default:
      return { status: OpStatus.ERROR, rc: Ocf.error, exitReason: outcome.error ?? "" };
  }
}

function kind(request: OperationRequest): string {
  return request.agent.class === "stonith" ? "Fence agent" : "Resource agent";
}

/** As strsignal(3) says it, for the signals that end agents in practice. */
const SIGNAL_TEXTS: Record<number, string> = {
  1: "Hangup",
  2: "Interrupt",
  3: "Quit",
  4: "Illegal instruction",
  5: "Trace/breakpoint trap",
  6: "Aborted",
  7: "Bus error",
  8: "Floating point exception",
  9: "Killed",
  10: "User defined signal 1",
  11: "Segmentation fault",
  12: "User defined signal 2",
  13: "Broken pipe",
  14: "Alarm clock",
  15: "Terminated",
  24: "CPU time limit exceeded",
  25: "File size limit exceeded",
  31: "Bad system call",
};

function signalText(signal: number): string {
  return SIGNAL_TEXTS[signal] ?? `Unknown signal ${signal}`;
}

/** `20s`, `1m30s`, `500ms`, as Pacemaker shows intervals. */
export function readableMs(ms: number): string {
  const units: [string, number][] = [
    ["d", 86_400_000],
    ["h", 3_600_000],
    ["m", 60_000],
  ];
  let left = Math.trunc(ms);
  let text = "";
  for (const [unit, size] of units) {
    const count = Math.floor(left / size);
    if (count > 0) text += `${count}${unit}`;
    left -= count * size;
  }
  if (left >= 1000) {
    const rest = left % 1000;
    const seconds = Math.floor(left / 1000);
    text += rest === 0 ? `${seconds}s` : `${seconds}.${String(rest).padStart(3, "0")}s`;
  } else if (left > 0) {
    text += `${left}ms`;
  }
  return text === "" ? "0s" : text;
}
