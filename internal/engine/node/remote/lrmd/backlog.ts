import type { OperationRequest } from "../../../executor/mod.ts";

/** Pacemaker's daemon runs one operation of a resource at a time, and does not tell which ones wait. */
export class Backlog {
  /** By resource. The first request has run since `sinceMs`. */
  readonly #queues = new Map<string, { requests: OperationRequest[]; sinceMs: number }>();

  add(request: OperationRequest, nowMs: number): void {
    const queue = this.#queues.get(request.resource) ?? { requests: [], sinceMs: nowMs };
    this.#queues.set(request.resource, queue);
    queue.requests.push(request);
  }

  remove({ resource, userData }: OperationRequest, nowMs: number): void {
    const queue = this.#queues.get(resource);
    if (queue === undefined) return;
    if (queue.requests[0]!.userData === userData) queue.sinceMs = nowMs;
    queue.requests = queue.requests.filter((each) => each.userData !== userData);
    if (queue.requests.length === 0) this.#queues.delete(resource);
  }

  /** Their transition keys. An operation that has outlasted its timeout excuses none. */
  waiting(nowMs: number): string[] {
    return [...this.#queues.values()]
      .filter(({ requests, sinceMs }) => nowMs - sinceMs <= requests[0]!.timeoutMs)
      .flatMap(({ requests }) => requests.slice(1).map(({ userData }) => userData));
  }
}
