import { keepsItsTime, type OperationRequest } from "../../../executor/mod.ts";
import { type Recurring, sameOperation } from "./operation.ts";

/**
 * Monitors in their start delay, and probes that are to be repeated. In Pacemaker's daemon one would hold
 * up all else of its resource, and a next driver could not see it there.
 */
export class DelayedOperations {
  #waiting: { request: OperationRequest; dueMs: number }[] = [];

  /** A recurring one that is asked for again waits once. Each probe is owed a result of its own. */
  add(request: OperationRequest, nowMs: number): void {
    const known = this.#waiting.find(
      (each) => request.intervalMs > 0 && sameOperation(each.request, request),
    );
    const entry = { request, dueMs: nowMs + request.startDelayMs };
    if (known === undefined) this.#waiting.push(entry);
    else if (keepsItsTime(known, request, nowMs)) known.request = request;
    else Object.assign(known, entry);
  }

  take(which: (operation: Recurring) => boolean): OperationRequest[] {
    return this.#take(({ request }) => which(request));
  }

  takeDue(nowMs: number): OperationRequest[] {
    return this.#take(({ dueMs }) => dueMs <= nowMs);
  }

  #take(
    which: (entry: { request: OperationRequest; dueMs: number }) => boolean,
  ): OperationRequest[] {
    const taken = this.#waiting.filter(which);
    this.#waiting = this.#waiting.filter((each) => !taken.includes(each));
    return taken.map(({ request }) => request);
  }
}
