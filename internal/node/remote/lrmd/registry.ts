import { Limits } from "../../../base/mod.ts";
import type { AgentId, Executor, OperationRequest } from "../../../executor/mod.ts";
import { type LrmdRequest, Rc } from "./messages.ts";
import { recurringFields } from "./operation.ts";
import { tag } from "./xml.ts";

const LAST_CALL_ID = 2 ** 31 - 1;

/** What a daemon keeps beyond a connection: the agents of the resources, and the count of calls. */
export class Registry {
  readonly #executor: Pick<Executor, "busy" | "recurring">;
  readonly #agents = new Map<string, AgentId>();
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

  remove(resource: string): void {
    this.#agents.delete(resource);
  }

  recurring(resource: string): OperationRequest[] {
    return this.#executor.recurring().filter((each) => each.resource === resource);
  }

  /** An operation on it runs, or waits to. */
  isBusy(resource: string): boolean {
    return this.#executor
      .busy()
      .some((each) => each.resource === resource && each.intervalMs === 0);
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
