import { Ocf } from "../base/mod.ts";
import { type Job, onFailOf } from "./job.ts";
import type { Verdict } from "./outcome.ts";
import type { ExecutorEffect, HealthFailure } from "./types.ts";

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

  /** A stop that a check has caused must not time out, because that would get the node fenced. */
  hasten({ request }: Job, effect: ExecutorEffect): ExecutorEffect {
    const failure = this.#byResource.get(request.resource);
    if (request.action === "stop" || request.action === "start") this.end(request.resource);
    if (request.action !== "stop" || failure?.monitor === undefined) return effect;
    const killAfterMs = Math.round(Math.min(failure.killAfterMs, request.timeoutMs / 2));
    if (effect.type === "unit") return { ...effect, killAfterMs };
    if (effect.type !== "run") return effect;
    // An agent knows best how to end its service, so we step in only late.
    const env = { ...effect.env, MUSTER_KILL_AFTER_MS: String(killAfterMs) };
    return { ...effect, env, killAfterMs: request.timeoutMs / 2 };
  }
}
