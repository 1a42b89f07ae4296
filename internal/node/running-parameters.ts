import {
  agentName,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../executor/mod.ts";

const STARTS = new Set(["start", "migrate_from"]);
const RELOADS = new Set(["reload", "reload-agent"]);
/** Exit codes of a monitor: running or promoted, each also degraded. */
const ACTIVE = new Set([0, 8, 190, 191]);
const NOT_INSTALLED = 5;
const NOT_RUNNING = 7;

/** A stop must take away the address or the mount that is there, not the one that is wanted now. */
export class RunningParameters {
  readonly #byResource = new Map<string, OperationRequest>();
  /** Their history was forgotten: the next result tells anew how they run. */
  readonly #doubted = new Set<string>();
  /** Probes that found nothing, by the call id of their repetition with the former parameters. */
  readonly #repeated = new Map<number, OperationResult>();
  /** What the DC sent, by the call id of the operation that the former agent was given instead. */
  readonly #replaced = new Map<number, OperationRequest>();

  note({ request, status, rc, errno }: OperationResult): void {
    if (errno !== undefined || status === OpStatus.CANCELLED || request.action === "notify") return;
    const { resource, action } = request;
    if (this.#doubted.delete(resource)) this.#byResource.delete(resource);
    const found = action === "monitor" && ACTIVE.has(rc) && !this.#byResource.has(resource);
    if (found || STARTS.has(action) || (RELOADS.has(action) && rc === 0)) {
      this.#byResource.set(resource, request);
    } else if (action === "stop" && rc === 0) this.#byResource.delete(resource);
  }

  doubt(resource: string): void {
    if (this.#byResource.has(resource)) this.#doubted.add(resource);
  }

  /** The operation that must follow before there is a result to record; mostly none. */
  repeat(result: OperationResult, callId: number): OperationRequest | null {
    const sent = this.#replaced.get(result.request.callId);
    this.#replaced.delete(result.request.callId);
    // The former agent, or its program, was uninstalled: that must not get the node fenced.
    if (sent !== undefined && result.rc === NOT_INSTALLED) return { ...sent, callId };
    return this.#repeatProbe(result, callId);
  }

  /** A probe with changed parameters overlooks what still runs with the former: the probe for that. */
  #repeatProbe(probe: OperationResult, callId: number): OperationRequest | null {
    const { request } = probe;
    const { resource, action, intervalMs } = request;
    const nothing = action === "monitor" && intervalMs === 0 && probe.rc === NOT_RUNNING;
    if (!nothing || !this.#doubted.has(resource)) return null;
    const former = this.#asRunning(request);
    if (sameAgent(former, request) && sameParameters(former, request)) return null;
    this.#repeated.set(callId, probe);
    return { ...former, callId };
  }

  /** A repeated probe counts only if it has found the resource; else the first one does. */
  counting(result: OperationResult): OperationResult {
    const first = this.#repeated.get(result.request.callId);
    this.#repeated.delete(result.request.callId);
    return first === undefined || ACTIVE.has(result.rc) ? result : first;
  }

  /** What the DC asks for, as it is to be carried out. A new agent knows nothing of the old one's service. */
  adapt(sent: OperationRequest): OperationRequest {
    if (sent.action !== "stop" && sent.action !== "demote") return sent;
    const running = this.#asRunning(sent);
    if (sameAgent(running, sent)) return sent.action === "stop" ? running : sent;
    this.#replaced.set(sent.callId, sent);
    return running;
  }

  /** The resource's agent and own parameters as it runs, and the meta-attributes that the DC sent. */
  #asRunning(sent: OperationRequest): OperationRequest {
    const running = this.#byResource.get(sent.resource);
    if (running === undefined) return sent;
    const isMeta = ([name]: [string, string]): boolean => name.startsWith("CRM_meta_");
    const parameters = Object.fromEntries([
      ...Object.entries(running.parameters).filter((entry) => !isMeta(entry)),
      ...Object.entries(sent.parameters).filter(isMeta),
    ]);
    return { ...sent, agent: running.agent, parameters };
  }
}

function sameAgent(a: OperationRequest, b: OperationRequest): boolean {
  return agentName(a.agent) === agentName(b.agent);
}

function sameParameters(a: OperationRequest, b: OperationRequest): boolean {
  const names = Object.keys({ ...a.parameters, ...b.parameters });
  return names.every((name) => a.parameters[name] === b.parameters[name]);
}
