import { Ocf } from "../../foundations/base/mod.ts";
import { type Job, onFailOf } from "./job.ts";
import type { Verdict } from "./outcome.ts";
import type { ExecutorEffect, HealthFailure, OperationRequest } from "./types.ts";

/** The end of the stop timeout, in which a killed service can end and its stop can report that. */
const KILL_MS = 5_000;

/** When a service that has failed its check is killed, counted from the beginning of its stop. */
export function killAfterMsOf({ timeoutMs }: OperationRequest): number {
  return timeoutMs - Math.min(KILL_MS, Math.round(timeoutMs / 4));
}

/** No other monitor is failed by a check: a dead back end must not fence a node or stop a resource. */
export function restartsOnFailure(request: OperationRequest): boolean {
  return request.intervalMs > 0 && ["", "restart"].includes(onFailOf(request));
}

/** A failed health check makes a monitor fail, whatever its agent says, until the check passes or the resource stops. */
export class HealthFailures {
  readonly #byResource = new Map<string, HealthFailure & { monitor?: Job }>();

  begin(resource: string, failure: HealthFailure): void {
    this.#byResource.set(resource, failure);
  }

  /** True if the resource had one. */
  end(resource: string): boolean {
    return this.#byResource.delete(resource);
  }

  /** Only one monitor fails. */
  overrule(job: Job, verdict: Verdict): Verdict {
    const { request } = job;
    const failure = this.#byResource.get(request.resource);
    if (failure === undefined || (verdict.rc !== Ocf.ok && verdict.rc !== Ocf.promoted))
      return verdict;
    if (!restartsOnFailure(request)) return verdict;
    if (failure.monitor?.cancelled === "no" && failure.monitor !== job) return verdict;
    failure.monitor = job;
    const rc = verdict.rc === Ocf.promoted ? Ocf.failedPromoted : Ocf.error;
    return { ...verdict, rc, exitReason: failure.reason };
  }

  /**
   * A stop that a check has caused must not time out, because that would get the node fenced. Until its last seconds
   * it is an ordinary stop: the service may only be busy, and be saving its data.
   */
  withLastResort({ request }: Job, effect: ExecutorEffect): ExecutorEffect {
    const failure = this.#byResource.get(request.resource);
    if (request.action === "stop" || request.action === "start") this.end(request.resource);
    if (request.action !== "stop" || failure?.monitor === undefined) return effect;
    const killAfterMs = killAfterMsOf(request);
    return effect.type === "unit" || effect.type === "run" ? { ...effect, killAfterMs } : effect;
  }
}
