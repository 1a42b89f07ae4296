import { changesState, type OperationRequest } from "../../executor/mod.ts";

/** Operations that an executor was given and of which no result has come yet: a DC waits for them. */
export class Awaited {
  /** By call id. */
  readonly #requests = new Map<number, OperationRequest>();

  get all(): OperationRequest[] {
    return [...this.#requests.values()];
  }

  on(resource: string): boolean {
    return this.#requests.values().some((request) => request.resource === resource);
  }

  /** Its stop or demotion is under way. */
  stepsDown(resource: string): boolean {
    return this.all.some(
      (each) => each.resource === resource && /^(stop|demote)$/.test(each.action),
    );
  }

  /** The start or promotion that waits behind this operation. */
  stepUpBehind({ resource, callId }: OperationRequest): OperationRequest | undefined {
    const last = this.all.findLast((each) => each.resource === resource && changesState(each));
    return last && last.callId > callId && /^(start|promote)$/.test(last.action) ? last : undefined;
  }

  add(request: OperationRequest): void {
    // A recurring operation that is asked for again answers only once.
    const renewed = request.intervalMs > 0 ? this.all.find((old) => same(old, request)) : undefined;
    if (renewed !== undefined) this.end(renewed);
    this.#requests.set(request.callId, request);
  }

  /** False when it was not awaited: a later result of a recurring operation. */
  end(request: OperationRequest): boolean {
    // On a remote node, a monitor that another engine asked for may have the same call id.
    const ours = this.#requests.get(request.callId)?.userData === request.userData;
    return ours && this.#requests.delete(request.callId);
  }
}

function same(a: OperationRequest, b: OperationRequest): boolean {
  return a.resource === b.resource && a.action === b.action && a.intervalMs === b.intervalMs;
}
