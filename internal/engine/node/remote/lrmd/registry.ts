import { Limits } from "../../../../foundations/base/mod.ts";
import type { AgentId, Executor, OperationRequest } from "../../../executor/mod.ts";
import { type LrmdRequest, Rc } from "./messages.ts";
import { recurringFields } from "./operation.ts";
import { tag } from "./xml.ts";

const LAST_CALL_ID = 2 ** 31 - 1;

/** What a daemon keeps beyond a connection: the agents of the resources, and the count of calls. */
export class Registry {
  readonly #executor: Pick<Executor, "busy" | "recurring">;
  readonly #agents = new Map<string, AgentId>();
  /** Operations that have given a result. */
  readonly #reported = new WeakSet<OperationRequest>();
  /** Those whose resource was removed before they had. */
  readonly #orphans = new WeakSet<OperationRequest>();
  #callId = 0;

  constructor(executor: Pick<Executor, "busy" | "recurring">) {
    this.#executor = executor;
  }

  nextCallId(): number {
    this.#callId = (this.#callId % LAST_CALL_ID) + 1;
    return this.#callId;
  }

  agentOf(resource: string): AgentId | undefined {
    return this.#agents.get(resource);
  }

  add(request: LrmdRequest<"lrmd_rsc_register">): number {
    const { lrmd_rsc_id: resource, lrmd_provider: provider = null, lrmd_type: type } = request;
    if (!this.#agents.has(resource) && this.#agents.size >= Limits.remoteResources) return Rc.full;
    this.#agents.set(resource, { class: request.lrmd_class, provider, type });
    return Rc.ok;
  }

  /** True when a result is still due: a transition may wait for it, also for a monitor's first. */
  remove(resource: string): boolean {
    this.#agents.delete(resource);
    const once = this.#executor.busy().filter(({ intervalMs }) => intervalMs === 0);
    const due = [...once, ...this.#executor.recurring()].filter(
      (each) => each.resource === resource && !this.#reported.has(each),
    );
    for (const each of due) this.#orphans.add(each);
    return due.length > 0;
  }

  /** Notes a result. True when its resource was removed meanwhile, even if it is back by now. */
  report(request: OperationRequest): boolean {
    this.#reported.add(request);
    const gone = request.intervalMs === 0 && !this.#agents.has(request.resource);
    return this.#orphans.delete(request) || gone;
  }

  recurring(resource: string): OperationRequest[] {
    return this.#executor.recurring().filter((each) => each.resource === resource);
  }

  /** One resource or all, each with its recurring operations. */
  listing(only: string | undefined): string {
    const recurring = Map.groupBy(this.#executor.recurring(), ({ resource }) => resource);
    const entry = (resource: string): string => {
      const operations = (recurring.get(resource) ?? []).map((each) =>
        tag("lrmd_rsc_op", { ...recurringFields(each), lrmd_timeout: each.timeoutMs }),
      );
      return tag("lrmd_rsc", { lrmd_rsc_id: resource }, operations.join(""));
    };
    return (only === undefined ? [...this.#agents.keys()] : [only]).map(entry).join("");
  }
}
