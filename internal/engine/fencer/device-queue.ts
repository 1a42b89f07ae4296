import type { SpawnResult } from "../../foundations/ports/mod.ts";
import { isSbdAgent } from "../sbd/mod.ts";
import type { Context } from "./context.ts";
import {
  actionLimit,
  actionTimeoutMs,
  actionTries,
  agentInput,
  supports,
} from "./device-parameters.ts";
import { agentReason, because } from "./reason-text.ts";
import type { FenceDevice } from "./types.ts";

/** How a device's work ended. */
export interface Work {
  ok: boolean;
  /** Exit code of the agent, or 1. */
  code: number;
  /** An OpStatus number. */
  status: number;
  reason: string;
  output: string;
  runMs: number;
  /** Name of the errno, when the agent could not be started. */
  errno?: string;
  /** A question in the background had to make way. */
  withdrawn?: true;
}

/** More urgent work goes first, and takes the device from less urgent work. */
const Urgency = {
  /** A question about a member's power. Any other work for its device ends it. */
  background: 0,
  /** A start or monitor of the device. */
  monitor: 1,
  /** A `list` or `status` for which a fencing waits. */
  search: 2,
  fencing: 3,
} as const;
type Urgency = (typeof Urgency)[keyof typeof Urgency];

interface Task {
  device: FenceDevice;
  action: string;
  target: string | null;
  /** What is left for the tries to come. */
  timeoutMs: number;
  /** What there was for all tries. */
  totalMs: number;
  triesLeft: number;
  urgency: Urgency;
  /** Its agent was killed for more urgent work, and it runs again after that. */
  interrupted?: boolean;
  withdrawn?: true;
  run: string;
  /** The fencing operation or the executor's run that may withdraw it. */
  owner: string | null;
  done: (work: Work) => void;
}

/** A management board that was busy is not free a moment later. */
export const RETRY_PAUSE_MS = 1_000;

/** An agent that has used up most of its time will not do better in the rest. */
export function isWorthRetry(leftMs: number, totalMs: number): boolean {
  return leftMs > totalMs * 0.3;
}

const DONE = 0;
const CANCELLED = 1;
const TIMEOUT = 2;
const ERROR = 4;
const NOT_INSTALLED = 7;
const NO_SECRETS = 11;
const DROPPED: Work = { ok: false, code: 1, status: CANCELLED, reason: "", output: "", runMs: 0 };

/** Runs fence agents: so many at once per device, again when they fail, fencing before the rest. */
export class DeviceQueue {
  readonly #context: Context;
  readonly #waiting = new Map<string, Task[]>();
  readonly #active = new Map<string, number>();
  readonly #running = new Map<string, Task>();
  /** Tasks between two tries, with how the last one ended. */
  readonly #failed = new Map<Task, Work>();
  /** The longest that a device took for work that went well. */
  slowestMs = 0;

  constructor(context: Context) {
    this.#context = context;
  }

  /**
   * Does `action` (off, reboot, on, monitor, list, status) with a device. A reboot that the agent
   * does not know becomes off alone. The device's own timeout goes before `timeoutMs`.
   */
  perform(
    device: FenceDevice,
    action: string,
    target: string | null,
    timeoutMs: number,
    done: (work: Work) => void,
    owner: string | null = null,
  ): void {
    const info = this.#context.options.agentInfo(device.agent);
    if (action === "reboot" && !supports(device, action, info)) {
      this.#context.log(
        "notice",
        `Remapping 'reboot' action targeting ${target} using ${device.id} to 'off' because agent ` +
          `'${device.agent}' does not support reboot`,
      );
      this.perform(device, "off", target, timeoutMs, done, owner);
      return;
    }
    const totalMs = actionTimeoutMs(device, action, timeoutMs);
    const task: Task = {
      device,
      action,
      target,
      timeoutMs: totalMs,
      totalMs,
      triesLeft: actionTries(device, action),
      urgency: urgencyOf(action),
      run: "",
      owner,
      done,
    };
    this.#enqueue(task);
  }

  /** Asks once whether `target` has power. Unless a fencing waits for the answer, any other work ends the question. */
  askPower(
    device: FenceDevice,
    target: string,
    { timeoutMs, owner, fencingWaits }: { timeoutMs: number; owner: string; fencingWaits: boolean },
    done: (work: Work) => void,
  ): void {
    const totalMs = actionTimeoutMs(device, "status", timeoutMs);
    const task: Task = {
      device,
      action: "status",
      target,
      timeoutMs: totalMs,
      totalMs,
      triesLeft: 1,
      urgency: fencingWaits ? Urgency.search : Urgency.background,
      run: "",
      owner,
      done: (work) => done(task.withdrawn === true ? { ...DROPPED, withdrawn: true } : work),
    };
    this.#enqueue(task);
  }

  #enqueue(task: Task): void {
    const { device, urgency } = task;
    for (const other of urgency === Urgency.background ? [] : this.#tasks()) {
      if (other.urgency === Urgency.background && other.device.id === device.id)
        this.#withdraw(other);
    }
    const queue = [...(this.#waiting.get(device.id) ?? []), task];
    this.#waiting.set(
      device.id,
      queue.sort((a, b) => b.urgency - a.urgency),
    );
    this.#startNext(device);
    if (queue.includes(task)) this.#interruptFor(task);
  }

  /** A dead device keeps a monitor waiting for its whole timeout. */
  #interruptFor({ device, urgency }: Task): void {
    const lesser = this.#running
      .values()
      .find(
        (other) =>
          other.device.id === device.id &&
          other.urgency < urgency &&
          !other.interrupted &&
          !other.withdrawn,
      );
    if (lesser === undefined) return;
    lesser.interrupted = true;
    this.#context.emit({ type: "kill", run: lesser.run });
  }

  /** A lost node is back: fencing of it that fails is not tried again. */
  spare(target: string): void {
    for (const task of this.#tasks()) {
      if (task.target === target && task.urgency === Urgency.fencing && task.action !== "on")
        task.triesLeft = 0;
    }
  }

  /** Ends work that nobody waits for any more. An agent that is switching power may finish. */
  withdraw(owner: string): void {
    for (const task of this.#tasks()) if (task.owner === owner) this.#withdraw(task);
  }

  #withdraw(task: Task): void {
    task.triesLeft = 0;
    task.withdrawn = true;
    if (!this.#running.has(task.run)) this.#drop(task);
    else if (task.urgency !== Urgency.fencing) this.#context.emit({ type: "kill", run: task.run });
  }

  #drop(task: Task): void {
    const { id } = task.device;
    this.#waiting.set(id, this.#waiting.get(id)?.filter((other) => other !== task) ?? []);
    this.#failed.delete(task);
    this.#context.clearTimer(`f:retry:${task.run}`);
    task.done(DROPPED);
  }

  #tasks(): Set<Task> {
    const waiting = [...this.#waiting.values()].flat();
    return new Set([...waiting, ...this.#running.values(), ...this.#failed.keys()]);
  }

  /** True when the run was one of ours. */
  runDone(run: string, outcome: SpawnResult): boolean {
    const task = this.#running.get(run);
    if (task === undefined) return false;
    this.#running.delete(run);
    const { device } = task;
    this.#active.set(device.id, (this.#active.get(device.id) ?? 1) - 1);
    const resumes = task.interrupted && !task.withdrawn && outcome.outcome === "signalled";
    task.interrupted = false;
    if (resumes) {
      this.#enqueue(task);
      return true;
    }
    const work = judge(task, outcome);
    const answered = work.ok || (task.action === "status" && saysOff(work));
    if (answered && showsSpeed(task)) this.slowestMs = Math.max(this.slowestMs, work.runMs);
    const leftMs = task.timeoutMs - outcome.runMs - RETRY_PAUSE_MS;
    const again = !answered && work.status === ERROR && isWorthRetry(leftMs, task.totalMs);
    task.triesLeft -= 1;
    if (again && task.triesLeft > 0) {
      this.#context.log(
        "notice",
        `${device.id} could not ${task.action} ${task.target ?? ""}${because(work.reason)}; trying again`,
      );
      task.timeoutMs = leftMs;
      this.#failed.set(task, work);
      this.#context.setTimer(`f:retry:${run}`, RETRY_PAUSE_MS, () => this.#enqueue(task));
    } else {
      task.done(work);
    }
    this.#startNext(device);
    return true;
  }

  #startNext(device: FenceDevice): void {
    const queue = this.#waiting.get(device.id) ?? [];
    const limit = actionLimit(device);
    while (queue.length > 0 && (this.#active.get(device.id) ?? 0) < limit) {
      const task = queue.shift()!;
      const failure = this.#failed.get(task);
      this.#failed.delete(task);
      if (failure !== undefined && task.triesLeft <= 0) {
        task.done(failure);
        continue;
      }
      task.run = this.#context.newId("f");
      this.#running.set(task.run, task);
      this.#active.set(device.id, (this.#active.get(device.id) ?? 0) + 1);
      const info = this.#context.options.agentInfo(task.device.agent);
      const nodeId = task.target === null ? undefined : this.#context.options.nodeIdOf(task.target);
      const stdin = agentInput(task.device, task.action, task.target, info, nodeId);
      const { run, timeoutMs } = task;
      this.#context.emit({
        type: "run",
        run,
        device: device.id,
        agent: task.device.agent,
        stdin,
        timeoutMs,
      });
    }
  }
}

function urgencyOf(action: string): Urgency {
  if (action === "off" || action === "reboot" || action === "on") return Urgency.fencing;
  return action === "monitor" ? Urgency.monitor : Urgency.search;
}

/** The sender of a poison pill spends most of its time waiting, after the pill has taken effect. */
function showsSpeed({ device, urgency }: Task): boolean {
  return urgency !== Urgency.fencing || !isSbdAgent(device.agent);
}

/** Of action `status`: the target has no power. */
export function saysOff(work: Work): boolean {
  return work.status === ERROR && work.code === 2;
}

function judge(task: Task, outcome: SpawnResult): Work {
  const { code, stdout: output, runMs } = outcome;
  const failed = (status: number, reason: string, exit = 1): Work => ({
    ok: false,
    code: exit,
    status,
    reason,
    output,
    runMs,
    ...(outcome.errno === undefined ? {} : { errno: outcome.errno }),
  });
  switch (outcome.outcome) {
    case "exited":
      if (code === 0) return { ok: true, code, status: DONE, reason: "", output, runMs };
      return failed(ERROR, agentReason(outcome.stderr), code);
    case "timeout":
      return failed(TIMEOUT, `Fence agent did not complete within ${seconds(task.timeoutMs)}`);
    case "signalled":
      return failed(ERROR, `Fence agent was ended by signal ${code}`);
    case "failed": {
      const missing = outcome.errno === "ENOENT";
      const reason = outcome.error ?? "Fence agent could not be started";
      if (outcome.errno === "ENOSECRETS") return failed(NO_SECRETS, reason);
      return failed(missing ? NOT_INSTALLED : ERROR, reason);
    }
  }
}

function seconds(ms: number): string {
  return `${Math.round(ms / 1000)}s`;
}
