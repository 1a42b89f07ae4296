/** The administrator's commands that tell the arbitrator how fit this node is. */
import type { Heuristics } from "../../foundations/corosync-conf/mod.ts";
import type { Cancel, Clock, Log } from "../../foundations/ports/mod.ts";
import type { HeuristicsResult } from "./protocol.ts";

export interface HeuristicsPorts {
  clock: Clock;
  log: Log;
  /** Runs a command, and later tells whether it ended with 0 in time. Cancel kills it. */
  runCommand(argv: string[], timeoutMs: number, done: (passed: boolean) => void): Cancel;
}

export type Occasion = "connect" | "membership" | "regular";
export type HeuristicsResults = Partial<Record<Occasion | "latest", HeuristicsResult>>;

/** One run at a time: a new one ends the one before, whose result is never told. */
export class HeuristicsRunner {
  results: HeuristicsResults = {};
  readonly #ports: HeuristicsPorts;
  readonly #changed: (result: HeuristicsResult) => void;
  #cancels: Cancel[] = [];

  /** `changed` hears when a regular run has another result than the run before. */
  constructor(ports: HeuristicsPorts, changed: (result: HeuristicsResult) => void) {
    this.#ports = ports;
    this.#changed = changed;
  }

  /** Without heuristics, `done` is called at once. */
  run(heuristics: Heuristics | null, occasion: Occasion, done: () => void): void {
    this.stop();
    if (heuristics === null) {
      this.results = {};
      done();
      return;
    }
    const cancels = this.#cancels;
    const timeoutMs = occasion === "membership" ? heuristics.syncTimeoutMs : heuristics.timeoutMs;
    let running = heuristics.commands.length;
    for (const { name, argv } of heuristics.commands) {
      const ended = (passed: boolean): void => {
        running -= 1;
        if (cancels !== this.#cancels || (passed && running > 0)) return;
        this.#finish(heuristics, occasion, passed ? null : name);
        done();
      };
      cancels.push(this.#ports.runCommand(argv, timeoutMs, ended));
    }
  }

  stop(): void {
    const cancels = this.#cancels;
    this.#cancels = [];
    for (const cancel of cancels) cancel();
  }

  #finish(heuristics: Heuristics, occasion: Occasion, failed: string | null): void {
    const { clock, log } = this.#ports;
    const result = failed === null ? "pass" : "fail";
    const isNews = result !== this.results.latest;
    this.stop();
    this.results = { ...this.results, [occasion]: result, latest: result };
    if (isNews && failed === null) log.write("notice", "The heuristics pass");
    else if (isNews) log.write("warning", `The heuristics fail: ${failed} did not succeed`);
    if (isNews && occasion === "regular") this.#changed(result);
    if (heuristics.mode !== "on") return;
    this.#cancels.push(
      clock.timer(heuristics.intervalMs, () => this.run(heuristics, "regular", () => {})),
    );
  }
}
