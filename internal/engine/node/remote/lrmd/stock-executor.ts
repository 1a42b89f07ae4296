import { type Instant, Ocf } from "../../../../foundations/base/mod.ts";
import type { Element } from "../../../../foundations/xml/mod.ts";
import {
  type AgentId,
  type AgentMetadata,
  agentName,
  awaitsOrigin,
  changesState,
  declaredAction,
  needsMetadata,
  type OperationRequest,
  type OperationResult,
  OpStatus,
  parseAgentMetadata,
} from "../../../executor/mod.ts";
import type { ExecutorOrder } from "../messages.ts";
import { Backlog } from "./backlog.ts";
import { DelayedOperations } from "./delayed-operations.ts";
import { type Recurring, sameOperation, unrunResult } from "./operation.ts";

const METADATA_TIMEOUT_MS = 30_000;
/** How often `sendDue` is called. */
const ASK_AGAIN_MS = 1_000;

interface Daemon {
  execute(request: OperationRequest): void;
  cancel(operation: Recurring): void;
  now(): Instant;
}

/**
 * Makes Pacemaker's daemon behave as our executor does: monitors end before a resource changes its
 * state, and results come with their request and the agent's meta-data.
 */
export class StockExecutor {
  readonly #daemon: Daemon;
  readonly #report: (result: OperationResult) => void;
  /** What may still give a result, by transition key. */
  readonly #asked = new Map<string, OperationRequest>();
  /** Those of earlier drivers too. */
  #recurring: (Recurring & { userData?: string; answered?: boolean })[] = [];
  readonly #delayed = new DelayedOperations();
  readonly #backlog = new Backlog();
  readonly #metadata = new Map<string, AgentMetadata | null>();
  /** What waits for meta-data, by agent. */
  readonly #held = new Map<string, (() => void)[]>();

  constructor(daemon: Daemon, report: (result: OperationResult) => void) {
    this.#daemon = daemon;
    this.#report = report;
  }

  /** Takes the reply to `lrmd_get_recurring`. */
  inherit(reply: Element): void {
    this.#recurring = reply.descendants("lrmd_rsc_op").map((op) => ({
      resource: op.parent?.get("lrmd_rsc_id") ?? "",
      action: op.get("lrmd_rsc_action") ?? "",
      intervalMs: Number(op.get("lrmd_rsc_interval")),
    }));
  }

  /** Nothing is unregistered: a probe would then overtake an operation that still runs. */
  order(order: ExecutorOrder): void {
    if (order.type === "execute") this.#begin(order.request);
    else if (order.type === "cancel") this.cancel((each) => sameOperation(each, order));
    else this.cancel(({ resource }) => resource === order.resource);
  }

  cancel(which: (operation: Recurring) => boolean): void {
    for (const operation of this.#takeRecurring(which)) this.#daemon.cancel(operation);
    for (const request of this.#delayed.take(which))
      this.#report(unrunResult(request, OpStatus.CANCELLED, "", this.#daemon.now().wallMs));
  }

  sendDue(): void {
    for (const request of this.#delayed.takeDue(this.#daemon.now().monotonicMs))
      this.#execute({ ...request, startDelayMs: 0 });
  }

  /** The transition keys of what waits there for its turn. */
  queued(): string[] {
    return this.#backlog.waiting(this.#daemon.now().monotonicMs);
  }

  requestOf(transitionKey: string): OperationRequest | undefined {
    return this.#asked.get(transitionKey);
  }

  /** Whether this result shows that another client has changed a resource, or ended or taken our monitor. */
  isForeign(operation: Recurring, userData: string, status: OpStatus): boolean {
    if (operation.intervalMs === 0) {
      if (!changesState(operation) || this.#asked.has(userData)) return false;
      // A probe that waits behind it will tell.
      const probe = { resource: operation.resource, action: "monitor", intervalMs: 0 };
      return !this.#asked.values().some((each) => sameOperation(each, probe));
    }
    const own = this.#recurring.find((each) => sameOperation(each, operation));
    if (own?.userData === userData) return status === OpStatus.CANCELLED;
    // Until ours has answered, the one that it replaces may.
    return own?.answered === true;
  }

  ended(result: OperationResult): void {
    const { action, agent, intervalMs, userData } = result.request;
    const cancelled = result.status === OpStatus.CANCELLED;
    const own = this.#recurring.find((each) => each.userData === userData);
    if (own !== undefined) own.answered = true;
    this.#backlog.remove(result.request, this.#daemon.now().monotonicMs);
    if (intervalMs === 0 || cancelled) this.#asked.delete(userData);
    // It ran a last time while its cancellation was on the way.
    else if (!this.#recurring.some((each) => sameOperation(each, result.request))) return;
    if (intervalMs === 0 && result.status === OpStatus.PENDING) return this.#askAgain(result);
    const name = agentName(agent);
    if (action === "meta-data") this.#learn(name, result.output);
    else if (this.#held.has(name))
      this.#held.get(name)!.push(() => this.#reportWithMetadata(result));
    else this.#reportWithMetadata(result);
  }

  /** The probe of a systemd unit that is starting or stopping: the daemon will say no more. */
  #askAgain(result: OperationResult): void {
    const timeoutMs = result.request.timeoutMs - ASK_AGAIN_MS;
    if (timeoutMs <= 0) this.#report({ ...result, status: OpStatus.TIMEOUT, rc: Ocf.error });
    else
      this.#delayed.add(
        { ...result.request, timeoutMs, startDelayMs: 0 },
        this.#daemon.now().monotonicMs,
      );
  }

  #begin(request: OperationRequest): void {
    if (request.intervalMs === 0) return this.#execute(request);
    const isIt = (each: Recurring): boolean => sameOperation(each, request);
    // One that runs already has had its delay, unless that is to keep it to a time of day.
    const renews = this.#recurring.some(isIt) && !awaitsOrigin(request);
    if (request.startDelayMs > 0 && !renews)
      return this.#delayed.add(request, this.#daemon.now().monotonicMs);
    this.#delayed.take(isIt);
    this.#execute({ ...request, startDelayMs: 0 });
  }

  #execute(request: OperationRequest): void {
    const { action, agent } = request;
    const metadata = this.#metadata.get(agentName(agent));
    if (action === "reload-agent" && metadata === undefined) {
      this.#askMetadata(agent);
      this.#held.get(agentName(agent))!.push(() => this.#execute(request));
    } else this.#send({ ...request, action: declaredAction(action, metadata ?? null) });
  }

  #send(request: OperationRequest): void {
    const { action, agent } = request;
    if (changesState(request)) this.cancel(({ resource }) => resource === request.resource);
    if (request.intervalMs > 0) {
      const [replaced] = this.#takeRecurring((each) => sameOperation(each, request));
      this.#asked.delete(replaced?.userData ?? "");
      // The daemon would merge the two, and keep the old timeout and parameters.
      if (replaced !== undefined) this.#daemon.cancel(replaced);
      this.#recurring.push({ ...request });
    } else this.#backlog.add(request, this.#daemon.now().monotonicMs);
    this.#asked.set(request.userData, request);
    this.#daemon.execute(request);
    // Anew at a start, as the agent may have been upgraded.
    const due = action === "start" || !this.#metadata.has(agentName(agent));
    if (due && needsMetadata(agent.class, action)) this.#askMetadata(agent);
  }

  #takeRecurring(which: (operation: Recurring) => boolean) {
    const taken = this.#recurring.filter(which);
    this.#recurring = this.#recurring.filter((each) => !which(each));
    return taken;
  }

  /** Of the agent that is installed there, under a name that no resource can have. */
  #askMetadata(agent: AgentId): void {
    const name = agentName(agent);
    if (this.#held.has(name)) return;
    this.#held.set(name, []);
    const times = { intervalMs: 0, timeoutMs: METADATA_TIMEOUT_MS, startDelayMs: 0 };
    const names = { resource: name, userData: name, callId: 0 };
    this.#execute({ ...names, ...times, agent, action: "meta-data", parameters: {} });
  }

  #learn(agent: string, output: string): void {
    const parsed = parseAgentMetadata(withLineBreaks(output));
    this.#metadata.set(agent, parsed ?? this.#metadata.get(agent) ?? null);
    const held = this.#held.get(agent) ?? [];
    this.#held.delete(agent);
    for (const resume of held) resume();
  }

  #reportWithMetadata(result: OperationResult): void {
    const { action, agent } = result.request;
    const known = this.#metadata.get(agentName(agent)) ?? null;
    this.#report({ ...result, metadata: needsMetadata(agent.class, action) ? known : null });
  }
}

/** Before 2.1.8, Pacemaker's daemon sends a line break as a backslash and a letter. */
function withLineBreaks(output: string): string {
  return output.includes("\n") ? output : output.replace(/\\[nr]/g, "\n");
}
