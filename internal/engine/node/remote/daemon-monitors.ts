import type { Executor, OperationRequest, OperationResult } from "../../executor/mod.ts";
import { wentAsHoped } from "../history/operation-records.ts";
import { isStartOrStop } from "./daemon-failures.ts";

/** What a remote node's next driver is to hear of its monitors, and of failures for want of a driver. */
export class DaemonMonitors {
  readonly #executor: Pick<Executor, "busy" | "recurring">;
  readonly #lastResults = new WeakMap<OperationRequest, OperationResult>();
  /** Those that ran while a tool asked a driver that has not been heard since. */
  readonly #doubted = new Set<OperationRequest>();
  /** Starts and stops that ran so. Their failure is not told: the next driver's probe counts. */
  readonly #excused = new WeakSet<OperationRequest>();
  /** Monitors that have gone well before. */
  readonly #proven = new WeakSet<OperationRequest>();
  /** Those of them that are run again. */
  readonly #repeated = new WeakSet<OperationRequest>();

  constructor(executor: Pick<Executor, "busy" | "recurring">) {
    this.#executor = executor;
  }

  /** Agents such as ping fail when a tool does, which says nothing of their service. */
  toolAsks(): void {
    for (const request of this.#executor.busy()) {
      const last = this.#lastResults.get(request);
      const isWellMonitor = request.intervalMs > 0 && (!last || wentAsHoped(last));
      if (isWellMonitor || isStartOrStop(request.action)) this.#doubted.add(request);
    }
  }

  toolsAnswered(): void {
    this.#doubted.clear();
  }

  /** What these have found, or are about to, is void: they are to run again. */
  takeDoubted(): OperationRequest[] {
    const doubted = this.#executor.recurring().filter((each) => this.#doubted.has(each));
    for (const request of this.#doubted) if (request.intervalMs === 0) this.#excused.add(request);
    this.#doubted.clear();
    for (const request of doubted) {
      this.#lastResults.delete(request);
      if (this.#proven.has(request)) this.#repeated.add(request);
    }
    return doubted;
  }

  /** On record, it would ban a service from a healthy node, or get that fenced. */
  isExcused(result: OperationResult): boolean {
    return this.#excused.has(result.request) && !wentAsHoped(result);
  }

  /** Notes a result. False when it is only one more success of a monitor that was run again. */
  isNews(result: OperationResult): boolean {
    const { request } = result;
    this.#lastResults.set(request, result);
    const repeated = this.#repeated.delete(request);
    if (!wentAsHoped(result)) return true;
    this.#proven.add(request);
    return !repeated;
  }

  get failing(): OperationResult[] {
    return this.#executor
      .recurring()
      .flatMap((request) => this.#lastResults.get(request) ?? [])
      .filter((result) => !wentAsHoped(result));
  }
}
