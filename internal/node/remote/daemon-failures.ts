import { Ocf } from "../../base/mod.ts";
import { type OperationRequest, type OperationResult, OpStatus } from "../../executor/mod.ts";
import { wentAsHoped } from "../operation-records.ts";

/** Later a probe is believed: the service may have been running elsewhere for long. */
const DOUBT_MS = 600_000;

interface Failure {
  action: string;
  atMs: number;
  /** The driver that has ordered it, or was last told of it by a probe. */
  knownTo: number;
}

/**
 * Starts and stops that have failed on a remote node. A next driver may not hear of them, and its probe
 * would overrule them. But a monitor can miss what they have left: only a stop makes sure of the service.
 */
export class DaemonFailures {
  readonly #byResource = new Map<string, Failure>();
  /** The number of drivers so far, when each operation was ordered. */
  readonly #orderedBy = new WeakMap<OperationRequest, number>();
  #drivers = 0;

  driverChanged(): void {
    this.#drivers += 1;
  }

  ordered(request: OperationRequest): void {
    this.#orderedBy.set(request, this.#drivers);
  }

  /** The result as it is to be told. */
  counted(result: OperationResult, nowMs: number): OperationResult {
    const { request, status, rc } = result;
    const { resource, action } = request;
    if (status === OpStatus.CANCELLED) return result;
    const driver = this.#orderedBy.get(request) ?? this.#drivers;
    if (isStartOrStop(action)) {
      this.#byResource.delete(resource);
      // An agent that could not be started has left nothing.
      if (!wentAsHoped(result) && result.errno === undefined)
        this.#byResource.set(resource, { action, atMs: nowMs, knownTo: driver });
    }
    const failure = this.#byResource.get(resource);
    if (failure === undefined || action !== "monitor" || request.intervalMs > 0) return result;
    const foundNothing = status === OpStatus.DONE && rc === Ocf.notRunning;
    if (!foundNothing || failure.knownTo === driver || nowMs - failure.atMs > DOUBT_MS) {
      this.#byResource.delete(resource);
      return result;
    }
    // It stays for the next driver, but a cleanup under this one ends it.
    failure.knownTo = driver;
    const exitReason = `Its ${failure.action} failed under the former driver`;
    return { ...result, rc: Ocf.error, exitReason };
  }
}

export function isStartOrStop(action: string): boolean {
  return action === "start" || action === "stop";
}
