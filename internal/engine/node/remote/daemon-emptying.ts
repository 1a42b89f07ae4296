/** Steps 7 and 8 of "The remote node" in internal/safety.md: a daemon that has lost the cluster stops its services, and lives on. */
import { OWN_PROBE } from "../../../foundations/cib/mod.ts";
import { NOTHING_FOUND } from "../../controller/mod.ts";
import {
  changesState,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../../executor/mod.ts";
import { isProbe, STARTS } from "../history/running-parameters.ts";

/** Marks the operations that no host has ordered. */
const OWN = `emptying${OWN_PROBE}`;
/** The watchdog ends an operation sooner. */
const TIMEOUT_MS = 60_000;

export interface EmptyingPorts {
  /** The operations that are running, or waiting for their turn or their delay. */
  busy(): OperationRequest[];
  /** OpenStack takes the fencing of a compute node for the end of guests that the cluster does not know. */
  mayHaveGuests(): boolean;
  execute(request: OperationRequest): void;
  log(level: "notice" | "error", message: string): void;
}

export class DaemonEmptying {
  readonly #ports: EmptyingPorts;
  /** What may run here, in the order of the starts. Unlike the history, no refresh and no host erases it. */
  readonly #mayRun = new Map<string, OperationRequest>();
  /** The last grant has allowed it. */
  #isAllowed = false;
  #isProbed = false;
  /** `stuck`: a stop or a probe has failed, so only the reset or a host can help. */
  #phase: "resting" | "working" | "stuck" = "resting";
  /** Stopped, and yet to be probed. */
  readonly #stopped = new Set<string>();

  constructor(ports: EmptyingPorts) {
    this.#ports = ports;
  }

  get isProbed(): boolean {
    return this.#isProbed;
  }

  /** No host may connect meanwhile, since its probes would cross the stops. */
  get isWorking(): boolean {
    return this.#phase === "working";
  }

  get isEmpty(): boolean {
    return this.#isPossible && this.#mayRun.size === 0 && !this.#ports.busy().some(changesState);
  }

  /** Whether there is something to stop, and this daemon may do that. */
  get canBegin(): boolean {
    return this.#isPossible && this.#phase === "resting" && !this.isEmpty && this.#knowsOrder;
  }

  /** What it has only found running, as after its own restart, may be needed by any of the others. */
  get #knowsOrder(): boolean {
    return this.#mayRun.size < 2 || this.#mayRun.values().every(({ action }) => STARTS.has(action));
  }

  get #isPossible(): boolean {
    return this.#isAllowed && this.#isProbed && !this.#ports.mayHaveGuests();
  }

  granted({ mayEmpty, isProbed }: { mayEmpty?: true; isProbed?: true }): void {
    this.#isAllowed = mayEmpty === true;
    this.#isProbed ||= isProbed === true;
    if (this.#phase === "stuck") this.#phase = "resting";
  }

  begin(): void {
    this.#ports.log("notice", "The cluster is out of reach, so the services here are stopped");
    this.#phase = "working";
    this.#stopped.clear();
    this.#next();
  }

  /** True for a result of its own, which no host is to hear. A stop is believed only if the node was entitled. */
  noted(result: OperationResult, isEntitled: boolean): boolean {
    const { request, status } = result;
    const { resource, action } = request;
    if (request.userData === OWN) {
      this.#ended(result);
      return true;
    }
    if (status !== OpStatus.CANCELLED && action !== "notify") {
      const isGone =
        action === "stop"
          ? isEntitled && hasStopped(result)
          : isProbe(request) && findsNothing(result);
      if (isGone || STARTS.has(action)) this.#mayRun.delete(resource);
      if (!isGone && !this.#mayRun.has(resource)) this.#mayRun.set(resource, request);
    }
    if (this.isWorking) this.#next();
    return false;
  }

  #ended(result: OperationResult): void {
    const { resource, action } = result.request;
    const isDone = findsNothing(result) || (action === "stop" && hasStopped(result));
    if (!this.isWorking) return;
    if (!isDone) {
      this.#phase = "stuck";
      return this.#ports.log("error", `${resource} may still run here, so this node will be reset`);
    }
    if (action === "stop") this.#stopped.add(resource);
    else this.#mayRun.delete(resource);
    this.#next();
  }

  /** One operation at a time. The probes come last, since a socket or a timer can start a unit again until then. */
  #next(): void {
    if (this.#ports.busy().some((each) => changesState(each) || each.userData === OWN)) return;
    const all = [...this.#mayRun.values()];
    const running = all.findLast(({ resource }) => !this.#stopped.has(resource));
    const next = running ?? all[0];
    if (next === undefined) {
      this.#phase = "resting";
      return this.#ports.log("notice", "Nothing runs here any more, so this node is not reset");
    }
    const own = { callId: 0, userData: OWN, intervalMs: 0, startDelayMs: 0, timeoutMs: TIMEOUT_MS };
    this.#ports.execute(
      running === undefined
        ? { ...next, ...own, action: "monitor", seeksLeftovers: true }
        : { ...next, ...own, action: "stop" },
    );
  }
}

function hasStopped({ status, rc }: OperationResult): boolean {
  return status === OpStatus.DONE && rc === 0;
}

function findsNothing({ status, rc }: OperationResult): boolean {
  return (status === OpStatus.DONE || status === OpStatus.NOT_INSTALLED) && NOTHING_FOUND.has(rc);
}
