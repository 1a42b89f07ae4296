import { fchownSync } from "node:fs";
import { constants } from "node:os";
import type { Cancel, Spawn, SpawnRequest, SpawnResult } from "../../foundations/ports/mod.ts";
import { clock, within } from "../os/clock.ts";
import { withoutPriority } from "../os/priority.ts";
import { isZombie } from "../os/process-stat.ts";
import { withAgentLimits } from "./child-limits.ts";
import { withoutOomProtection } from "./oom-protection.ts";
import { OutputPipe, withInputPipe } from "./pipes.ts";

/**
 * How long output is awaited after a process has ended: a grandchild that keeps the pipe (a daemon
 * started by an agent) must not hold up the result.
 */
const DRAIN_MS = 50;

const BUSY_RETRY_MS = 100;

/** Starts processes in groups of their own. */
export const spawn: Spawn = { run };

type Child = Bun.Subprocess;

/** Linux executes no file that is open for writing, so a copy over it is awaited, within the timeout. */
function run(request: SpawnRequest, done: (result: SpawnResult) => void): Cancel {
  const deadline = performance.now() + request.timeoutMs;
  let cancelled = false;
  let kill = runOnce(request, ended);
  function ended(result: SpawnResult): void {
    if (result.errno === "ETXTBSY") clock.timer(BUSY_RETRY_MS, () => retry(result));
    else done(result);
  }
  function retry(busy: SpawnResult): void {
    const timeoutMs = deadline - performance.now();
    if (cancelled || timeoutMs <= 0) done(busy);
    else kill = runOnce({ ...request, timeoutMs }, ended);
  }
  return () => {
    cancelled = true;
    kill();
  };
}

function runOnce(request: SpawnRequest, done: (result: SpawnResult) => void): Cancel {
  const begun = performance.now();
  const fail = (error: unknown): void => {
    const errno = (error as NodeJS.ErrnoException).code ?? "UNKNOWN";
    const message = error instanceof Error ? error.message : String(error);
    const runMs = performance.now() - begun;
    done({ outcome: "failed", code: 0, stdout: "", stderr: "", error: message, errno, runMs });
  };
  const pipes: OutputPipe[] = [];
  let child: Child;
  try {
    while (pipes.length < 2) pipes.push(new OutputPipe());
    const [stdout, stderr] = [pipes[0]!.inlet, pipes[1]!.inlet];
    const withPriority = (stdin?: number): Child =>
      withAgentLimits(stderr, () =>
        withoutOomProtection(() => start(request, stdin, stdout, stderr)),
      );
    const begin = (stdin?: number): Child =>
      request.keepsPriority === true
        ? withPriority(stdin)
        : withoutPriority(() => withPriority(stdin));
    child = request.stdin === undefined ? begin() : withInputPipe(request.stdin, begin);
  } catch (error) {
    for (const pipe of pipes) pipe.close();
    // The caller has its cancel function before it hears of the end, as with a real process.
    queueMicrotask(() => fail(error));
    return () => undefined;
  }
  request.onStart?.(child.pid);
  let timedOut = false;
  const clearTimer = clock.timer(request.timeoutMs, () => {
    timedOut = true;
    if (request.sparesChildren === true) child.kill("SIGKILL");
    else killGroup(child);
  });
  settle(child, pipes, begun, () => timedOut)
    .then((result) => {
      clearTimer();
      done(result);
    })
    .catch((error: unknown) => {
      clearTimer();
      fail(error);
    });
  return () => killGroup(child);
}

function start(
  request: SpawnRequest,
  stdin: number | undefined,
  stdout: number,
  stderr: number,
): Child {
  const { user } = request;
  // Only its owner may open a pipe anew.
  if (user !== undefined)
    for (const fd of [stdin ?? [], stdout, stderr].flat()) fchownSync(fd, user.uid, user.gid);
  const open = (argv: string[]): Child =>
    Bun.spawn(argv, {
      env: request.env,
      cwd: request.cwd ?? "/",
      stdin: stdin ?? "ignore",
      stdout,
      stderr,
      detached: true,
      ...user,
    });
  try {
    return open(request.argv);
  } catch (error) {
    // A script without its first line: execvp, which the originals use, gives it to the shell.
    if ((error as NodeJS.ErrnoException).code !== "ENOEXEC") throw error;
    return open(["/bin/sh", ...request.argv]);
  }
}

async function settle(
  child: Child,
  pipes: OutputPipe[],
  begun: number,
  timedOut: () => boolean,
): Promise<SpawnResult> {
  const read = Promise.allSettled(pipes.map((pipe) => pipe.read()));
  await child.exited;
  const runMs = performance.now() - begun;
  await within(DRAIN_MS, read);
  const [stdout = "", stderr = ""] = pipes.map((pipe) => pipe.close());
  const texts = { stdout, stderr, runMs };
  const signal = child.signalCode;
  // After a stall of ours the timer goes off before we hear of an end that came in time.
  if (timedOut() && signal !== null) return { outcome: "timeout", code: 0, ...texts };
  if (signal !== null) return { outcome: "signalled", code: signalNumber(signal), ...texts };
  return { outcome: "exited", code: child.exitCode ?? 0, ...texts };
}

function killGroup(child: Child): void {
  // Once the child is reaped its number may belong to someone else; before, it is ours.
  if (child.exitCode !== null || child.signalCode !== null) return;
  // Its exit code will count, so what it has started must live.
  if (isZombie(child.pid)) return;
  try {
    process.kill(-child.pid, "SIGKILL");
  } catch {
    child.kill("SIGKILL");
  }
}

function signalNumber(signal: NodeJS.Signals | number): number {
  return typeof signal === "number" ? signal : constants.signals[signal];
}
