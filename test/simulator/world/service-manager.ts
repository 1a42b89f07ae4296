import type { RunOutcome, UnitNews } from "../../../internal/engine/executor/mod.ts";
import type { NodeEffect } from "../../../internal/engine/node/mod.ts";
import type { Machine, MachineContext } from "./machine.ts";
import type { AgentRun } from "./world.ts";

type UnitRun = Extract<NodeEffect, { type: "run-unit" }>;

/** It works; is being restarted and does nothing; refuses every call; or answers in any order. */
export const MANAGER_MODES = ["works", "away", "refuses", "shuffles"] as const;
type Mode = (typeof MANAGER_MODES)[number];

const LONGEST_SHUFFLE_MS = 3_000;
const LEFT_A_PROCESS = {
  outcome: "failed",
  code: 0,
  errno: "EIO",
  error: "it has left a process",
} as const;

/**
 * A machine's systemd as the executor sees it. Unlike an agent, a job goes on when the next engine
 * starts, and later calls for its unit wait behind it. A unit is named as its resource.
 */
export class ServiceManager {
  readonly #machine: Machine;
  readonly #context: MachineContext;
  #mode: Mode = "works";
  #untilBack: (() => void)[] = [];
  /** When the last job of each unit ends. */
  readonly #busyUntilMs = new Map<string, number>();

  constructor(machine: Machine, context: MachineContext) {
    this.#machine = machine;
    this.#context = context;
  }

  set mode(mode: Mode) {
    this.#mode = mode;
    for (const step of this.#untilBack.splice(0)) this.#after(0, () => this.#whenPresent(step));
  }

  powerOff(): void {
    this.#untilBack = [];
    this.#busyUntilMs.clear();
  }

  /** Calls back once; what it returns gives the call up. */
  run(call: UnitRun, done: (outcome: RunOutcome) => void): () => void {
    const { queue, world } = this.#context;
    const { name } = this.#machine;
    const run = asAgentRun(call);
    let over = false;
    const end = (how: "finish" | "refuse" | "timeOut" | "interrupt"): void => {
      if (over) return;
      over = true;
      const outcome = world[how](name, run, queue.nowMs);
      const isLeft =
        call.operation === "inspect" && world.leftoversOn(name).includes(resourceOf(call));
      this.#after(1, () => done(isLeft ? { ...outcome, ...LEFT_A_PROCESS } : outcome));
      if (call.operation === "start") this.announce({ type: "unit-started", unit: call.unit });
    };
    const takesMs = this.#queueUp(call, world.begin(name, run, queue.nowMs));
    const how = this.#mode === "refuses" ? "refuse" : "finish";
    this.#after(takesMs, () => this.#whenPresent(() => end(how)));
    this.#after(call.timeoutMs, () => end("timeOut"));
    return () => end("interrupt");
  }

  /** Tells the engine that a unit's state has changed; the word is lost while systemd is away. */
  announce(news: UnitNews): void {
    if (this.#mode === "away") return;
    this.#after(this.#lagMs(), () => this.#machine.engine?.step(news));
  }

  /** In how long the call ends. */
  #queueUp({ unit, operation, timeoutMs }: UnitRun, takesMs: number): number {
    const { nowMs } = this.#context.queue;
    const waitMs = Math.max(0, (this.#busyUntilMs.get(unit) ?? 0) - nowMs);
    const totalMs = Math.min(waitMs + takesMs + this.#lagMs(), timeoutMs);
    if (!isQuestion(operation)) this.#busyUntilMs.set(unit, nowMs + totalMs);
    return totalMs;
  }

  #lagMs(): number {
    return this.#mode === "shuffles" ? this.#context.random.between(0, LONGEST_SHUFFLE_MS) : 0;
  }

  #whenPresent(step: () => void): void {
    if (this.#mode === "away") this.#untilBack.push(step);
    else step();
  }

  /** Never, when the machine loses power before. */
  #after(delayMs: number, step: () => void): void {
    const machine = this.#machine;
    const { lives } = machine;
    this.#context.queue.after(delayMs, () => {
      if (machine.lives === lives) machine.whenRunning(step);
    });
  }
}

function isQuestion(operation: UnitRun["operation"]): boolean {
  return operation === "status" || operation === "inspect";
}

function resourceOf({ unit }: UnitRun): string {
  return unit.replace(/\.service$/, "");
}

export function asAgentRun(call: UnitRun): AgentRun {
  const { operation, timeoutMs } = call;
  const env = {
    OCF_RESOURCE_INSTANCE: resourceOf(call),
    ...(operation === "inspect" && { MUSTER_SEEK_LEFTOVERS: "1" }),
  };
  return { action: isQuestion(operation) ? "monitor" : operation, env, timeoutMs };
}
