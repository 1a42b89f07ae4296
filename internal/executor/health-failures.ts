import { Ocf } from "../base/mod.ts";
import { type Job, onFailOf } from "./job.ts";
import type { Verdict } from "./outcome.ts";
import type { ExecutorEffect, HealthFailure } from "./types.ts";

/** The end of the stop timeout, in which a killed service can end and its stop can report that. */
const KILL_MS = 5_000;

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

  /** Only one monitor fails, and none with another `on-fail` than a restart: a dead back end must not fence a node or stop a resource. */
  overrule(job: Job, verdict: Verdict): Verdict {
    const { request } = job;
    const failure = this.#byResource.get(request.resource);
    if (failure === undefined || (verdict.rc !== Ocf.ok && verdict.rc !== Ocf.promoted))
      return verdict;
    if (request.intervalMs === 0 || !["", "restart"].includes(onFailOf(request))) return verdict;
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
    const killAfterMs = request.timeoutMs - Math.min(KILL_MS, Math.round(request.timeoutMs / 4));
    return effect.type === "unit" || effect.type === "run" ? { ...effect, killAfterMs } : effect;
  }
}
