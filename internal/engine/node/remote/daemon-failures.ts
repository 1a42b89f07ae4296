import { Ocf } from "../../../foundations/base/mod.ts";
import { type OperationRequest, type OperationResult, OpStatus } from "../../executor/mod.ts";
import { wentAsHoped } from "../history/operation-records.ts";
import { isProbe } from "../history/running-parameters.ts";

/** Later a probe is believed: the service may have been running elsewhere for long. */
const DOUBT_MS = 600_000;

interface Failure {
  action: string;
  atMs: number;
  /** The driver that has ordered it, or was last told of it by a probe. */
  knownTo: number;
  /** The number of orders until then. A probe among these was asked for in ignorance of it. */
  knownAfter: number;
}

/**
 * Starts and stops that have failed on a remote node. A next driver may not hear of them, and its probe
 * would overrule them. But a monitor can miss what they have left: only a stop makes sure of the service.
 */
export class DaemonFailures {
  readonly #byResource = new Map<string, Failure>();
  /** The numbers of drivers and of orders so far, when each operation was ordered. */
  readonly #ordered = new WeakMap<OperationRequest, [driver: number, order: number]>();
  #drivers = 0;
  #orders = 0;
  #settledOrders = 0;

  driverChanged(): void {
    this.#drivers += 1;
  }

  /** After a fencing from the disks this daemon lives on, and the services run elsewhere. */
  settle(): void {
    this.#byResource.clear();
    this.#settledOrders = this.#orders;
  }

  ordered(request: OperationRequest): void {
    this.#ordered.set(request, [this.#drivers, ++this.#orders]);
  }

  /** The result as it is to be told. */
  counted(result: OperationResult, nowMs: number): OperationResult {
    const { request, status, rc } = result;
    const { resource, action } = request;
    if (status === OpStatus.CANCELLED) return result;
    const [driver, order] = this.#ordered.get(request) ?? [this.#drivers, this.#orders];
    const known = { knownTo: driver, knownAfter: this.#orders };
    if (isStartOrStop(action)) {
      this.#byResource.delete(resource);
      // An agent that could not be started has left nothing.
      if (!wentAsHoped(result) && result.errno === undefined && order > this.#settledOrders)
        this.#byResource.set(resource, { action, atMs: nowMs, ...known });
    }
    const failure = this.#byResource.get(resource);
    if (failure === undefined || !isProbe(request)) return result;
    const foundNothing = status === OpStatus.DONE && rc === Ocf.notRunning;
    const isCleanup = failure.knownTo === driver && order > failure.knownAfter;
    if (!foundNothing || isCleanup || nowMs - failure.atMs > DOUBT_MS) {
      this.#byResource.delete(resource);
      return result;
    }
    // It stays for the next driver, but a cleanup under this one ends it.
    Object.assign(failure, known);
    const exitReason = `Its ${failure.action} has failed, so it may still be partly running`;
    return { ...result, rc: Ocf.error, exitReason, onFail: "restart" };
  }
}

export function isStartOrStop(action: string): boolean {
  return action === "start" || action === "stop";
}
