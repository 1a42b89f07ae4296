import { Ocf } from "../../../foundations/base/mod.ts";
import {
  type AgentId,
  agentName,
  isAddedByCluster,
  isService,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../../executor/mod.ts";
import type { Notes } from "../journal.ts";

export const STARTS = new Set(["start", "migrate_from"]);
const RELOADS = new Set(["reload", "reload-agent"]);
const ACTIVE = new Set<number>([Ocf.ok, Ocf.promoted, Ocf.degraded, Ocf.degradedPromoted]);
/** It may be there, broken. */
const FAILED = new Set<number>([Ocf.error, Ocf.failedPromoted]);
/** The agent will not work with these parameters. */
const REFUSED = new Set<number>([Ocf.invalidParam, Ocf.notInstalled, Ocf.notConfigured]);
/** A dropped instance's stop lacks them. IPaddr2 derives its address from them. */
const INSTANCE_META = new Set(["CRM_meta_clone", "CRM_meta_globally_unique"]);
/** Its timeout is that of the probe, which may have to wait for a systemd unit's start. */
const PRESUMED_START = {
  action: "start",
  intervalMs: 0,
  timeoutMs: 120_000,
  startDelayMs: 0,
  callId: 0,
  userData: "",
};

/** A stop must take away the address or the mount that is there, not the one that is wanted now. */
export class RunningParameters {
  readonly #byResource = new Map<string, OperationRequest>();
  /** Their history was forgotten: the next result tells anew how they run. */
  readonly #doubted = new Set<string>();
  /** Probes that found nothing, by the call id of their repetition with the former parameters. */
  readonly #repeated = new Map<number, OperationResult>();
  /** What the DC sent, by the call id of the operation that was carried out instead. */
  readonly #replaced = new Map<number, OperationRequest>();
  /** Known from another engine, and not operated on since. */
  readonly #inherited = new Set<string>();
  /** The last start, reload or probe that went well. */
  readonly #accepted = new Map<string, OperationRequest>();
  /** The exit code of a start or probe that has failed since. */
  readonly #failedSince = new Map<string, number>();
  /** As another driver has registered them, until one is used here. */
  readonly #formerAgents = new Map<string, AgentId>();
  readonly #notes: Notes<OperationRequest> | undefined;

  constructor(notes?: Notes<OperationRequest>) {
    this.#notes = notes;
    this.inherit(notes?.inherited.values() ?? []);
  }

  /** For each resource that may run, the operation that started or found it. */
  get all(): OperationRequest[] {
    return [...this.#byResource.values()];
  }

  /** What another engine has left, and this one has not looked at yet. */
  get unchecked(): string[] {
    return [...this.#inherited];
  }

  /** All resources of which anything is known. */
  get ids(): Set<string> {
    return new Set([...this.#byResource.keys(), ...this.#formerAgents.keys()]);
  }

  has(resource: string): boolean {
    return this.#byResource.has(resource);
  }

  get(resource: string): OperationRequest | undefined {
    return this.#byResource.get(resource);
  }

  inherit(running: Iterable<OperationRequest>): void {
    for (const request of running) {
      this.#byResource.set(request.resource, request);
      this.#inherited.add(request.resource);
      // No probe follows when a remote node's connection only moves.
      this.#accepted.set(request.resource, request);
    }
  }

  inheritAgents(agents: Map<string, AgentId>): void {
    for (const [resource, agent] of agents) this.#formerAgents.set(resource, agent);
  }

  /** Where only the agent is known and nothing was heard since, it counts as started with these. */
  presume(resource: string, parameters: Record<string, string>): void {
    const agent = this.#formerAgents.get(resource);
    if (agent === undefined || this.has(resource)) return;
    this.inherit([{ ...PRESUMED_START, resource, agent, parameters }]);
  }

  note(result: OperationResult): void {
    const { request, status, errno } = result;
    const { resource, action } = request;
    const before = this.#byResource.get(resource);
    if (errno === undefined && status !== OpStatus.CANCELLED && action !== "notify")
      this.#learn(result);
    const after = this.#byResource.get(resource);
    const noted = STARTS.has(action) ? request : before;
    if (after !== noted) this.#write(resource, after);
  }

  #learn(result: OperationResult): void {
    const { request, rc } = result;
    const { resource, action } = request;
    if (STARTS.has(action) || isProbe(request) || (action === "stop" && rc === 0))
      this.#formerAgents.delete(resource);
    const gone = this.#inherited.delete(resource) && isProbe(request) && !mayRun(result);
    if (this.#doubted.delete(resource) || gone) this.#byResource.delete(resource);
    const found = action === "monitor" && ACTIVE.has(rc) && !this.#byResource.has(resource);
    if (found || STARTS.has(action) || (RELOADS.has(action) && rc === 0)) {
      this.#byResource.set(resource, request);
    } else if (action === "stop" && rc === 0) this.#byResource.delete(resource);
    this.#noteAcceptance(result);
  }

  #noteAcceptance({ request, rc }: OperationResult): void {
    const { resource, action } = request;
    const applied = rc === 0 && (STARTS.has(action) || RELOADS.has(action));
    const probed = isProbe(request) && (rc === Ocf.notRunning || ACTIVE.has(rc));
    if (applied || probed) {
      this.#accepted.set(resource, request);
      this.#failedSince.delete(resource);
    } else if (STARTS.has(action) || isProbe(request)) this.#failedSince.set(resource, rc);
  }

  #write(resource: string, request?: OperationRequest): void {
    // Fence devices and connections end with their engine.
    if (request && !isService(request.agent)) return;
    this.#notes?.set(resource, request ?? null);
  }

  /** It does not run, or is no longer the cluster's business. */
  drop(resource: string): void {
    this.#doubted.delete(resource);
    this.#inherited.delete(resource);
    this.#accepted.delete(resource);
    this.#formerAgents.delete(resource);
    this.#failedSince.delete(resource);
    if (this.#byResource.delete(resource)) this.#write(resource);
  }

  doubt(resource: string): void {
    this.#inherited.delete(resource);
    if (this.has(resource) || this.#formerAgents.has(resource)) this.#doubted.add(resource);
  }

  /** The operation that must follow before there is a result to record; mostly none. */
  repeat(result: OperationResult, callId: number): OperationRequest | null {
    const sent = this.#replaced.get(result.request.callId);
    this.#replaced.delete(result.request.callId);
    // With another's parameters, a former agent's error tells nothing.
    const found = this.has(result.request.resource) ? mayRun(result) : isActive(result);
    if (sent !== undefined && isProbe(sent) && result.errno === undefined && !found) {
      this.drop(sent.resource);
      return { ...sent, callId };
    }
    // The former agent, or its program, was uninstalled: that must not get the node fenced.
    if (sent !== undefined && result.rc === Ocf.notInstalled) return { ...sent, callId };
    return this.#repeatStop(result, callId) ?? this.#repeatProbe(result, callId);
  }

  /** A mistyped parameter fails the start and then its stop. That must not get the node fenced. */
  #repeatStop({ request, status, rc }: OperationResult, callId: number): OperationRequest | null {
    const failedRc = this.#failedSince.get(request.resource);
    const accepted = this.#accepted.get(request.resource);
    if (request.action !== "stop" || failedRc === undefined || accepted === undefined) return null;
    this.#failedSince.delete(request.resource);
    if (status !== OpStatus.DONE || rc === 0) return null;
    if (!REFUSED.has(failedRc) && !REFUSED.has(rc)) return null;
    const former = withSettingsOf(accepted, request);
    const worthTrying = sameAgent(former, request) && !sameParameters(former, request);
    return worthTrying ? { ...former, callId } : null;
  }

  /** A probe with changed parameters overlooks what still runs with the former: the probe for that. */
  #repeatProbe(probe: OperationResult, callId: number): OperationRequest | null {
    const { request } = probe;
    const nothing = isProbe(request) && probe.rc === Ocf.notRunning;
    if (!nothing || !this.#doubted.has(request.resource)) return null;
    const former = this.#asRunning(request);
    if (sameAgent(former, request) && sameParameters(former, request)) return null;
    this.#repeated.set(callId, probe);
    return { ...former, callId };
  }

  /** A repeated probe counts only if it has found the resource; else the first one does. */
  counting(result: OperationResult): OperationResult {
    const first = this.#repeated.get(result.request.callId);
    this.#repeated.delete(result.request.callId);
    return first === undefined || ACTIVE.has(result.rc) ? this.#excused(result) : first;
  }

  /** On record, a probe that could not be started counts as "stopped": not of what is known to run. */
  recordedErrno({ request, errno }: OperationResult): string | undefined {
    return isProbe(request) && this.has(request.resource) ? undefined : errno;
  }

  /** A node that lacks a secret cannot have started the service: it needs no stop, unless it is known to run. */
  #excused(result: OperationResult): OperationResult {
    const { request, status } = result;
    const unable = isProbe(request) && status === OpStatus.NO_SECRETS;
    if (!unable || this.#byResource.has(request.resource)) return result;
    return { ...result, status: OpStatus.DONE, rc: Ocf.invalidParam };
  }

  /** What the DC asks for, as it is to be carried out. A new agent knows nothing of the old one's service. */
  adapt(sent: OperationRequest): OperationRequest {
    // A start that is cut short may have done its work.
    if (STARTS.has(sent.action)) this.#write(sent.resource, sent);
    if (isProbe(sent) && this.#isInherited(sent.resource)) return this.#formerProbe(sent);
    // Pacemaker's daemon would forget the former agent over these.
    if (sent.intervalMs > 0 || sent.action === "notify")
      return { ...sent, agent: this.#asRunning(sent).agent };
    if (sent.action !== "stop" && sent.action !== "demote") return sent;
    const running = this.#asRunning(sent);
    if (sameAgent(running, sent)) return sent.action === "stop" ? running : sent;
    this.#replaced.set(sent.callId, sent);
    return running;
  }

  /** After a refresh the configuration is asked first. */
  #isInherited(resource: string): boolean {
    if (this.#inherited.has(resource)) return true;
    return this.#formerAgents.has(resource) && !this.has(resource) && !this.#doubted.has(resource);
  }

  /** What is found with the former parameters is recorded with them: the DC sees that a restart is due. */
  #formerProbe(sent: OperationRequest): OperationRequest {
    const former = this.#asRunning(sent);
    if (sameAgent(former, sent) && sameParameters(former, sent)) return sent;
    this.#replaced.set(sent.callId, sent);
    return former;
  }

  #asRunning(sent: OperationRequest): OperationRequest {
    const running = this.#byResource.get(sent.resource) ?? this.#asProbed(sent);
    if (running !== undefined) return withSettingsOf(running, sent);
    return { ...sent, agent: this.#formerAgents.get(sent.resource) ?? sent.agent };
  }

  /** A deleted resource's stop has no parameters, and a migration may have brought it here without a start. */
  #asProbed(sent: OperationRequest): OperationRequest | undefined {
    const bare = Object.keys(sent.parameters).every(isAddedByCluster);
    const probed = this.#accepted.get(sent.resource);
    return sent.action === "stop" && bare && probed && sameAgent(probed, sent) ? probed : undefined;
  }
}

/** The agent and the resource's own parameters of an earlier operation, and the meta-attributes that the DC sent. */
function withSettingsOf(earlier: OperationRequest, sent: OperationRequest): OperationRequest {
  const isMeta = ([name]: [string, string]): boolean => name.startsWith("CRM_meta_");
  const isKept = (entry: [string, string]): boolean =>
    !isMeta(entry) || (sent.action === "stop" && INSTANCE_META.has(entry[0]));
  const parameters = Object.fromEntries([
    ...Object.entries(earlier.parameters).filter(isKept),
    ...Object.entries(sent.parameters).filter(isMeta),
  ]);
  return { ...sent, agent: earlier.agent, parameters };
}

/** Whether a monitor has found something that needs a stop. */
function mayRun(result: OperationResult): boolean {
  return isActive(result) || (result.errno === undefined && FAILED.has(result.rc));
}

export function isActive({ rc }: OperationResult): boolean {
  return ACTIVE.has(rc);
}

export function isProbe({ action, intervalMs }: OperationRequest): boolean {
  return action === "monitor" && intervalMs === 0;
}

function sameAgent(a: OperationRequest, b: OperationRequest): boolean {
  return agentName(a.agent) === agentName(b.agent);
}

function sameParameters(a: OperationRequest, b: OperationRequest): boolean {
  const names = Object.keys({ ...a.parameters, ...b.parameters });
  return names.every((name) => a.parameters[name] === b.parameters[name]);
}
