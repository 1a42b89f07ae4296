import type { RunOutcome } from "../../engine/executor/mod.ts";
import { type LocalAnswer, Timers, type WatchLine } from "../../engine/node/mod.ts";
import type { ClusterEvent } from "../../foundations/events/mod.ts";
import type { Cancel, Log, LogLevel } from "../../foundations/ports/mod.ts";
import type { AgentHost, AgentRun } from "../agents/agent-host.ts";
import { clock, within } from "../os/clock.ts";
import type { LocalServer } from "./local-server.ts";

/** What cluster nodes and remote nodes alike ask of the machine they run on. */
export type LocalEffect =
  | { type: "answer"; id: number; answer: LocalAnswer }
  | { type: "watch-line"; id: number; line: WatchLine }
  | { type: "set-timer"; id: string; delayMs: number }
  | { type: "clear-timer"; id: string }
  | { type: "log"; level: LogLevel; message: string; event?: ClusterEvent }
  | { type: "kill"; run: string }
  | AgentRun;

export type LocalEvent =
  | { type: "timer"; id: string }
  | { type: "run-done"; run: string; outcome: RunOutcome };

/** Carries them out: timers, agents, the tools' answers, the log. */
export class LocalEffects {
  readonly #log: Log;
  readonly #agents: AgentHost;
  readonly #step: (event: LocalEvent) => void;
  readonly #timers: Timers;
  readonly #runs = new Map<string, Cancel>();
  /** Timeouts of the alert agents at work, by run. */
  readonly #alerts = new Map<string, number>();
  #noAlerts: () => void = () => undefined;
  /** The local socket, once it is open. */
  server: LocalServer | null = null;

  constructor(log: Log, agents: AgentHost, step: (event: LocalEvent) => void) {
    this.#log = log;
    this.#agents = agents;
    this.#step = step;
    this.#timers = new Timers(clock.timer, (id) => step({ type: "timer", id }));
  }

  do(effect: LocalEffect): void {
    switch (effect.type) {
      case "answer":
        this.server?.answer(effect.id, effect.answer);
        return;
      case "watch-line":
        this.server?.line(effect.id, effect.line);
        return;
      case "set-timer":
      case "clear-timer":
        this.#timers.do(effect);
        return;
      case "log":
        this.#log.write(effect.level, effect.message, effect.event);
        return;
      case "kill":
        this.#runs.get(effect.run)?.();
        return;
      default:
        this.#run(effect);
        return;
    }
  }

  /** No timer goes off any more and no tool is heard; agents at work go on. */
  close(): void {
    this.#timers.clear();
    this.server?.close();
  }

  /** Gives the alerts under way, and those behind them, as long as the longest of their timeouts. */
  async finishAlerts(): Promise<void> {
    if (this.#alerts.size === 0) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#noAlerts = resolve;
    this.#log.write("notice", `Waiting for ${this.#alerts.size} alert agents`);
    await within(Math.max(...this.#alerts.values()), promise);
    for (const run of this.#alerts.keys()) this.#runs.get(run)?.();
    this.#alerts.clear();
  }

  #run(effect: AgentRun): void {
    const { run } = effect;
    if (effect.type === "run-alert") this.#alerts.set(run, effect.timeoutMs);
    const cancel = this.#agents.start(effect, (outcome) => {
      this.#runs.delete(run);
      // One that was given up at the end makes room for no other.
      if (effect.type === "run-alert" && !this.#alerts.delete(run)) return;
      this.#step({ type: "run-done", run, outcome });
      if (this.#alerts.size === 0) this.#noAlerts();
    });
    this.#runs.set(run, cancel);
  }
}
