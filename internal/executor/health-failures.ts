import { Ocf } from "../base/mod.ts";
import { type Job, onFailOf, type ResourceQueue } from "./job.ts";
import type { Verdict } from "./outcome.ts";
import type { ExecutorEffect, HealthFailure } from "./types.ts";

/** A failed health check makes a monitor fail, whatever its agent says, until the check passes or the resource stops. */
export class HealthFailures {
  readonly #byResource = new Map<string, HealthFailure & { monitor: Job }>();

  /**
   * Returns the monitor that fails for it. That is none with another `on-fail` than a restart,
   * because a dead back end must not fence a node or leave a resource stopped.
   */
  begin(queue: ResourceQueue | undefined, failure: HealthFailure): Job | undefined {
    const monitor = queue?.recurring
      .values()
      .find(({ request, last }) => last !== null && ["", "restart"].includes(onFailOf(request)));
    if (monitor !== undefined)
      this.#byResource.set(monitor.request.resource, { ...failure, monitor });
    return monitor;
  }

  /** True if the resource had one. */
  end(resource: string): boolean {
    return this.#byResource.delete(resource);
  }

  overrule(job: Job, verdict: Verdict): Verdict {
    const failure = this.#byResource.get(job.request.resource);
    if (failure?.monitor !== job || (verdict.rc !== Ocf.ok && verdict.rc !== Ocf.promoted))
      return verdict;
    const rc = verdict.rc === Ocf.promoted ? Ocf.failedPromoted : Ocf.error;
    return { ...verdict, rc, exitReason: failure.reason };
  }

  /** The stop of a service that hangs does not wait for it for long. */
  hasten({ request }: Job, effect: ExecutorEffect): ExecutorEffect {
    if (request.action !== "stop") return effect;
    const wantedMs = this.#byResource.get(request.resource)?.killAfterMs;
    this.end(request.resource);
    if (wantedMs == null) return effect;
    const killAfterMs = Math.round(Math.min(wantedMs, request.timeoutMs / 2));
    if (effect.type === "unit") return { ...effect, killAfterMs };
    if (effect.type !== "run") return effect;
    // An agent knows best how to end its service, so we step in only before its timeout would get the node fenced.
    const env = { ...effect.env, MUSTER_KILL_AFTER_MS: String(killAfterMs) };
    return { ...effect, env, killAfterMs: request.timeoutMs / 2 };
  }
}
