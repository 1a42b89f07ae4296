import { join } from "node:path";
import type { RunOutcome, UnitNews } from "../../engine/executor/mod.ts";
import { Ocf } from "../../foundations/base/mod.ts";
import type { Cancel, Log } from "../../foundations/ports/mod.ts";
import type { UnitHost } from "../agents/agent-runner.ts";
import { clock, within } from "../os/clock.ts";
import { Paths, rootPrefix } from "../os/paths.ts";
import { DbusError, SYSTEM_BUS } from "./dbus.ts";
import { type Over, SYSTEMD, type SystemdPaths } from "./systemd-bus.ts";
import { type DropInPaths, DropIns } from "./systemd-drop-ins.ts";
import { INVALID_NAME, isUp, SystemdManager } from "./systemd-manager.ts";
import {
  isDraining,
  jobsOf,
  ownSockets,
  partsOf,
  shutsDown,
  unitsAfterTarget,
} from "./systemd-order.ts";
import { EarlyDeaths, PROOF_MS } from "./systemd-starts.ts";
import { UnitChanges } from "./unit-changes.ts";
import { UnitJobs } from "./unit-jobs.ts";
import { unitWithProcesses } from "./unit-processes.ts";

/** While a job goes on, or a unit is neither up nor down. */
const POLL_MS = 200;
/** The shares of a trigger's stop timeout after which its job is stopped, and killed. */
const JOB_SHARES = { stop: 0.5, kill: 0.9 };

type Job = Parameters<UnitHost["run"]>[0];

interface Systemd {
  manager: SystemdManager;
  dropIns: DropIns;
  deaths: EarlyDeaths;
  jobs: UnitJobs;
}

/** An operation under way. */
interface Task extends Systemd {
  unit: string;
  over: Over;
  /** On the monotonic clock. */
  dueMs: number;
}

function machinePaths(): SystemdPaths & DropInPaths {
  return {
    bus: SYSTEM_BUS,
    direct: "/run/systemd/private",
    units: "/run/systemd/system",
    // The drop-ins that a sandbox finds may be those of the machine's real cluster.
    parked: rootPrefix() === "" ? join(Paths.runFolder, "drop-ins") : null,
  };
}

/** systemd by D-Bus. A start or stop is over when its job is and the unit has come to rest. */
export function systemdUnits(log: Log, paths = machinePaths()): UnitHost {
  let listener: (news: UnitNews) => void = () => undefined;
  const deaths = new EarlyDeaths(() => clock.monotonicMs());
  const changes = new UnitChanges();
  const jobs = new UnitJobs((news) => listener(news));
  const manager = new SystemdManager(paths, (changed) => {
    jobs.changed(changed);
    deaths.changed(changed.unit);
    const news = changes.changed(changed);
    // The nodes of a sandbox share one systemd, so each would see the others' starts.
    if (news !== null && (news.type === "unit-crashed" || rootPrefix() === "")) listener(news);
  });
  const dropIns = new DropIns(paths, () => manager.reload(), log);
  dropIns.parkAll();
  void dropIns.load();
  return {
    watch(onChange) {
      listener = onChange;
    },
    run(job, done) {
      changes.follow(job.unit);
      return run({ manager, dropIns, deaths, jobs }, job, done);
    },
    async close() {
      dropIns.parkAll();
      await dropIns.load();
      manager.close();
    },
  };
}

function run(systemd: Systemd, job: Job, done: (outcome: RunOutcome) => void): Cancel {
  const { unit, operation, timeoutMs } = job;
  const begun = clock.monotonicMs();
  let over = false;
  const finish = (outcome: Omit<RunOutcome, "runMs" | "stdout" | "stderr">): void => {
    if (over) return;
    over = true;
    clearTimer();
    done({ ...outcome, stdout: "", stderr: "", runMs: clock.monotonicMs() - begun });
  };
  const clearTimer = clock.timer(timeoutMs, () => {
    const error = `${operation} action for systemd unit ${unit} did not complete in time`;
    finish({ outcome: "timeout", code: 0, error });
  });
  if (job.killAfterMs !== undefined)
    clock.timer(job.killAfterMs, () => {
      if (!over) systemd.manager.kill(unit, () => over).catch(() => undefined);
    });
  const task = { ...systemd, unit, over: () => over, dueMs: begun + timeoutMs };
  OPERATIONS[operation](task)
    .then(async (code) =>
      finish({
        outcome: "exited",
        code,
        ...(code !== Ocf.ok && (await exitReason(task, operation))),
      }),
    )
    .catch((error: unknown) => finish(failure(error)));
  // A job of systemd goes on by itself; only its end is of no more interest.
  return () => finish({ outcome: "signalled", code: 9 });
}

/** A recovery waits this long at most for the reason. */
const REASON_MS = 250;

/** It goes into the CIB, so it has only systemd's words and none of the service's. */
async function exitReason(task: Task, operation: Job["operation"]): Promise<{ error?: string }> {
  const { manager, unit, over, dueMs } = task;
  const find = async (): Promise<string | null> => {
    const ending = await manager.ending(unit, over).catch(() => null);
    if (ending) return `${unit} ended with the result ${ending}`;
    const unmet = operation === "start" ? await manager.unmetConditions(unit, over) : [];
    return unmet.length > 0 ? `systemd skipped ${unit} because of ${unmet.join(" and ")}` : null;
  };
  const limitMs = Math.min(REASON_MS, (dueMs - clock.monotonicMs()) / 2);
  const error = await within(
    limitMs,
    find().catch(() => null),
  );
  return error ? { error } : {};
}

function notFound(unit: string): DbusError {
  return new DbusError(`${SYSTEMD}.NoSuchUnit`, `systemd unit ${unit} not found`);
}

function isMissing(error: unknown): boolean {
  return error instanceof DbusError && /\.(NoSuchUnit|LoadFailed|InvalidName)$/.test(error.error);
}

function failure(error: unknown): Omit<RunOutcome, "runMs" | "stdout" | "stderr"> {
  const name = error instanceof DbusError ? error.error : "";
  const text = error instanceof Error ? error.message : String(error);
  // In systemd's own words: the missing unit may be one that this one requires.
  if (isMissing(error)) return { outcome: "failed", code: 0, errno: "ENOENT", error: text };
  const denied =
    name.endsWith(".AccessDenied") || name.endsWith(".InteractiveAuthorizationRequired");
  const errno = denied ? "EACCES" : "EIO";
  return { outcome: "failed", code: 0, errno, error: text };
}

/** Each gives its OCF code. */
const OPERATIONS: Record<Job["operation"], (task: Task) => Promise<number>> = {
  async status(task) {
    // It is no failure that systemd stops this one first: the cluster's own stop is about to follow.
    if (task.dropIns.isUnordered(task.unit) && (await shutsDown(task.manager, task.over)))
      return Ocf.ok;
    const up = (await restsUp(task)) || (await comesUp(task));
    const takenBack = task.dropIns.found(task.unit, up);
    if (takenBack || (up && task.manager.takeReloaded())) await avoidCycles(task);
    if (up) await reportJob(task).catch(() => undefined);
    else task.deaths.foundDown(task.unit);
    return up ? Ocf.ok : Ocf.notRunning;
  },
  async inspect(task) {
    if (await restsUp(task)) return Ocf.ok;
    const unit = await unitWithProcesses(task.manager, task.unit, task.over);
    if (unit !== null) throw new Error(`${unit} is stopped, but has left a process`);
    return Ocf.notRunning;
  },
  async start(task) {
    if (!(await exists(task))) throw notFound(task.unit);
    task.dropIns.put(task.unit);
    await loadDropIns(task);
    // A job counts as failed if the trigger's last stop here has ended it.
    for (const job of await ownJobs(task)) await task.manager.resetFailed(job, task.over);
    // systemd keeps a unit's order in mind only while the unit runs or has a job.
    const [started] = await Promise.all([runJob(task, "StartUnit"), avoidCycles(task)]);
    if (!started || !(await staysUp(task))) return Ocf.error;
    task.deaths.started(task.unit);
    return Ocf.ok;
  },
  async reload(task) {
    if (!(await exists(task))) throw notFound(task.unit);
    return (await runJob(task, "ReloadUnit")) && (await restsUp(task)) ? Ocf.ok : Ocf.error;
  },
  async stop(task) {
    task.deaths.stopped(task.unit);
    task.jobs.forget(task.unit);
    const sockets = await stopSockets(task).catch(() => []);
    try {
      if (await exists(task)) await runJob(task, "StopUnit");
    } catch (error) {
      if (error instanceof DbusError && error.error === INVALID_NAME) return Ocf.ok;
      // systemd refuses to stop an inactive unit whose file has a mistake.
      if (!isMissing(error)) throw error;
    }
    if (await restsUp(task)) return Ocf.error;
    if (!(await endJobs(task))) return Ocf.error;
    // A stop that fails because systemd will not tell would get the node fenced.
    await awaitParts(task, sockets).catch(() => undefined);
    if (task.over()) return Ocf.error;
    task.dropIns.remove(task.unit);
    await loadDropIns(task);
    return Ocf.ok;
  },
};

async function exists({ manager, unit, over }: Task): Promise<boolean> {
  return (await manager.state(unit, over)) !== "not-found";
}

/** A slow reload must leave the operation time to succeed. */
async function loadDropIns({ dropIns, dueMs }: Task): Promise<boolean> {
  return (await within((dueMs - clock.monotonicMs()) / 2, dropIns.load())) === true;
}

/** Waits for the end of a job; false when systemd says that it failed. */
async function runJob(task: Task, member: string): Promise<boolean> {
  const { manager, unit, over } = task;
  let job = await manager.enqueue(member, unit, "replace", over).catch(passOverCycle);
  let ordered = true;
  let waitsUntil = clock.monotonicMs() + (task.dueMs - clock.monotonicMs()) / 4;
  for (;;) {
    // systemd puts a job behind the stop of any unit that is ordered after it: our own, when the machine
    // shuts down, which in turn waits for this job. Then the order has to go.
    if (ordered && (await isDraining(manager, over))) {
      ordered = false;
      task.dropIns.remove(unit);
      if (!(await loadDropIns(task)))
        job = await manager.enqueue(member, unit, "ignore-dependencies", over);
    }
    // The stop ahead of this one may also be that of a unit which the cluster stops later.
    if (!ordered && clock.monotonicMs() > waitsUntil && (await shutsDown(manager, over))) {
      waitsUntil = Infinity;
      job = await manager.enqueue(member, unit, "ignore-dependencies", over);
    }
    job ??= await manager.enqueue(member, unit, "replace", over);
    const result = await manager.result(job, POLL_MS, over);
    if (result !== null) return result === "done" || result === "unheard";
  }
}

/** A socket that listens on would start the service again at the next connection. Gives those whose stop was ordered. */
async function stopSockets({ manager, dropIns, unit, over }: Task): Promise<string[]> {
  const sockets = (await ownSockets(manager, unit, over)).filter((each) => !dropIns.has(each));
  for (const socket of sockets) await manager.enqueue("StopUnit", socket, "replace", over);
  return sockets;
}

/** A trigger's jobs, without those that are resources themselves. */
async function ownJobs({ manager, dropIns, unit, over }: Task): Promise<string[]> {
  return (await jobsOf(manager, unit, over)).filter((job) => !dropIns.has(job));
}

/** A socket with `Accept=yes` has a job for each connection, and none of those is reported. */
async function reportJob(task: Task): Promise<void> {
  const { manager, jobs, unit, over } = task;
  const [job] = await ownJobs(task);
  if (job !== undefined && !(unit.endsWith(".socket") && job.includes("@")))
    jobs.seen(unit, job, await manager.state(job, over));
}

/**
 * A job would go on beside the one that the trigger starts on its next node. It gets time to finish, unless it is a
 * socket's server, which would never finish. False if it is still there.
 */
async function endJobs(task: Task): Promise<boolean> {
  const { manager, unit, over, dueMs } = task;
  const begun = clock.monotonicMs();
  const msUntil = (share: number): number => begun + share * (dueMs - begun) - clock.monotonicMs();
  const works = async (job: string): Promise<boolean> =>
    (await manager.hasJob(job, over)) || (await manager.hasProcesses(job, over));
  const end = async (job: string): Promise<boolean> => {
    const [ofJob, waits] = [{ ...task, unit: job }, !unit.endsWith(".socket")];
    while (waits && msUntil(JOB_SHARES.stop) > 0 && (await works(job))) await Bun.sleep(POLL_MS);
    // A stop that times out would get the node fenced.
    const cancel = clock.timer(Math.max(0, msUntil(JOB_SHARES.kill)), () => {
      manager.kill(job, over).catch(() => undefined);
    });
    try {
      await runJob(ofJob, "StopUnit").catch((error: unknown) => {
        if (!isMissing(error)) throw error;
      });
      return !(await restsUp(ofJob));
    } finally {
      cancel();
    }
  };
  return !(await Promise.all((await ownJobs(task)).map(end))).includes(false);
}

/** A target, or a wrapper like Debian's postgresql.service, is down before its parts begin to stop. */
async function awaitParts({ manager, unit, over, dueMs }: Task, sockets: string[]): Promise<void> {
  const parts = [...sockets, ...(await partsOf(manager, unit, over))];
  const waitsUntil = clock.monotonicMs() + (dueMs - clock.monotonicMs()) / 4;
  const stops = async (part: string): Promise<boolean> => {
    if ((await manager.state(part, over)) === "deactivating") return true;
    if (!(await manager.hasJob(part, over))) return false;
    // Its job may be waiting for the stop of our own unit.
    return clock.monotonicMs() < waitsUntil || !(await isDraining(manager, over));
  };
  while ((await Promise.all(parts.map(stops))).includes(true)) await Bun.sleep(POLL_MS);
}

/** A unit in a cycle that we have not yet seen is refused any job during a shutdown. */
function passOverCycle(error: unknown): null {
  if (error instanceof DbusError && error.error.endsWith(".TransactionOrderIsCyclic")) return null;
  throw error;
}

/** Like the drop-ins themselves, this fails no operation. */
async function avoidCycles({ manager, dropIns, over }: Task): Promise<void> {
  for (const unit of await unitsAfterTarget(manager, over).catch(() => [])) dropIns.dropOrder(unit);
}

/** Whether the unit is up once it is not on its way between two states. */
async function restsUp({ manager, unit, over }: Task): Promise<boolean> {
  for (;;) {
    const state = await manager.state(unit, over);
    if (state !== "activating" && state !== "deactivating") return isUp(state);
    await Bun.sleep(POLL_MS);
  }
}

/** Only a unit that died early the last time has to prove itself: other starts lose no time. */
async function staysUp(task: Task): Promise<boolean> {
  const up = await restsUp(task);
  if (!up || !task.deaths.has(task.unit)) return up;
  await Bun.sleep(Math.min(PROOF_MS, (task.dueMs - clock.monotonicMs()) / 2));
  return restsUp(task);
}

/** A unit is down while its start, which an earlier engine may have ordered, waits for another unit. */
async function comesUp(task: Task): Promise<boolean> {
  while (await task.manager.hasJob(task.unit, task.over)) await Bun.sleep(POLL_MS);
  return restsUp(task);
}
