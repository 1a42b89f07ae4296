import { parseBoolean } from "../../../foundations/base/mod.ts";
import {
  callIdOf,
  historiesOf,
  isPending,
  MAY_RUN,
  OWN_PROBE,
  replicaOfContainer,
} from "../../../foundations/cib/mod.ts";
import { Element, parseXml } from "../../../foundations/xml/mod.ts";
import {
  type CibChange,
  type GraphAction,
  isUnderWay,
  lrmResource,
  mayRunChange,
  type NodeName,
  nodeStatePath,
  nodeStateUpdate,
  type OperationRecord,
  operationKey,
  readAction,
  ShutdownLocks,
} from "../../controller/mod.ts";
import {
  type AgentId,
  awaitsOrigin,
  changesState,
  isConnection,
  isService,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../../executor/mod.ts";
import type { LocalOrder } from "../group/messages.ts";
import type { Notes } from "../journal.ts";
import type { ExecutorOrder } from "../remote/messages.ts";
import { Awaited } from "./awaited.ts";
import type { CutOffOperations } from "./cut-off.ts";
import { failureId, LocalHistory } from "./local-history.ts";
import { acknowledged, type LocalOutcome, nothing } from "./local-outcome.ts";
import {
  foundRecord,
  ORIGIN,
  pendingRecord,
  resultRecord,
  simulatedFailure,
  UNASKED,
  wentAsHoped,
} from "./operation-records.ts";
import { isActive, RunningParameters } from "./running-parameters.ts";

/** While a transition waits, nothing is recovered: a monitor that begins later is not waited for. */
const LONGEST_AWAITED_DELAY_MS = 300_000;

/**
 * The resources of this node as far as the cluster operated on them here: turns the DC's actions
 * into operations for the executor, and results into history.
 */
export class LocalResources {
  readonly #node: NodeName;
  #callId = 0;
  readonly #history: LocalHistory;
  readonly #awaited = new Awaited();
  readonly #locks = new ShutdownLocks();
  readonly #running: RunningParameters;
  readonly #cutOff: CutOffOperations | undefined;
  /** Resources whose history goes as soon as what is under way has ended, and what follows for them. */
  readonly #toForget = new Map<string, "probe" | "let-go">();

  constructor(node: NodeName, running?: Notes<OperationRequest>, cutOff?: CutOffOperations) {
    this.#node = node;
    this.#history = new LocalHistory(node);
    this.#running = new RunningParameters(running);
    this.#cutOff = cutOff;
  }

  /** An operation is under way that may change, or find out, what runs here. */
  get busy(): boolean {
    return this.#awaited.all.some((request) => request.intervalMs === 0);
  }

  isAwaited(resource: string): boolean {
    return this.#awaited.on(resource);
  }

  /** The history says that the resource does not run here, and no operation on it is under way. */
  isStopped(resource: string): boolean {
    return this.#history.showsStopped(resource) && !this.#awaited.on(resource);
  }

  /**
   * Records a probe that has found a stopped resource running. The history begins anew with it, since
   * the scheduler would take older monitors and failures for those of this copy.
   */
  recordStray(found: OperationResult): LocalOutcome {
    this.#callId += 1;
    const { inBackground: _, seeksLeftovers: __, ...probe } = found.request;
    const request = { ...probe, callId: this.#callId, userData: this.#callId + OWN_PROBE };
    const erasure = this.#history.erase(request.resource, []);
    const recorded = this.#settle({ ...found, request }, false);
    return { ...recorded, changes: [...erasure, ...recorded.changes] };
  }

  /** Makes a stray of a copy that the cluster has started itself. Only the next join tells the CIB. */
  disown(resource: string, nowMs: number): void {
    const started = this.#running.get(resource);
    if (started === undefined || this.#awaited.on(resource)) return;
    this.#callId += 1;
    const probe = { action: "monitor", intervalMs: 0, callId: this.#callId };
    const request = { ...started, ...probe, userData: this.#callId + OWN_PROBE };
    this.#history.erase(resource, []);
    this.#history.record(foundRecord(request, nowMs));
  }

  /** The transition keys of the operations that have yet to give a result. */
  get awaitedKeys(): Set<string> {
    return new Set(this.#awaited.all.map(({ userData }) => userData));
  }

  /** What was started or found here, and has not been stopped since. Fence devices and connections are no services. */
  get services(): string[] {
    return this.#running.all.flatMap(({ resource, agent }) => (isService(agent) ? resource : []));
  }

  /** What an engine before this one has left running, and this one has no history of yet. */
  get activeResources(): string[] {
    return this.#running.unchecked;
  }

  /** The executor is out of reach: what was asked of it has failed, but for notifications. */
  abandon(): LocalOutcome[] {
    this.#toForget.clear();
    return this.#awaited.all.map((request) => {
      this.#awaited.end(request);
      return acknowledged(request.userData, request.action === "notify");
    });
  }

  /** Takes over an entry of the CIB's history: the resource is known to be started here. */
  adopt(resource: Element, others: Element[] = []): void {
    this.#history.adopt(resource, others);
    this.continueAfter(resource);
  }

  /** Takes over the failures in a remote node's history, whose marks are this node's to change now. */
  adoptFailures(state: Element | null): void {
    for (const resource of state?.descendants("lrm_resource") ?? []) {
      const failure = resource.child("lrm_rsc_op", failureId(resource.id));
      if (failure !== null && !isUnderWay(resource)) this.adopt(resource, [failure]);
    }
  }

  /** Takes over how a remote node's services were started. */
  inherit(running: OperationRequest[]): void {
    this.#running.inherit(running);
  }

  /** Pacemaker's daemon tells no more than these. */
  inheritAgents(agents: Map<string, AgentId>): void {
    this.#running.inheritAgents(agents);
  }

  presume(resource: string, parameters: Record<string, string>): void {
    this.#running.presume(resource, parameters);
  }

  /**
   * Probes deleted resources that ran here and have lost their history: no DC would look for them.
   * With `letGo` they are forgotten for good instead, all but the `kept`.
   */
  probeDeleted(
    isDeleted: (resource: string) => boolean,
    letGo: boolean,
    kept = (_id: string): boolean => false,
  ): LocalOutcome {
    const outcome = nothing();
    for (const id of letGo ? this.#toForget.keys() : [])
      if (isDeleted(id) && !kept(id)) this.#toForget.set(id, "let-go");
    for (const running of this.#running.all) {
      const { resource } = running;
      if (this.#history.has(resource) || !isDeleted(resource) || this.#awaited.on(resource))
        continue;
      if (!letGo || kept(resource)) {
        outcome.executor.push(this.#ownProbe(running));
        continue;
      }
      this.#running.drop(resource);
      if (!isContainer(running)) continue;
      const { executor, changes } = this.forget(resource);
      outcome.executor.push(...executor);
      outcome.changes.push(...changes);
    }
    return outcome;
  }

  #ownProbe(running: OperationRequest): ExecutorOrder {
    this.#callId += 1;
    const probe = { action: "monitor", intervalMs: 0, startDelayMs: 0, callId: this.#callId };
    const request = { ...running, ...probe, userData: this.#callId + OWN_PROBE };
    this.#awaited.add(request);
    return { type: "execute", request };
  }

  /** Call ids go on after those recorded in a part of the CIB. */
  continueAfter(recorded: Element | null): void {
    for (const op of recorded?.descendants("lrm_rsc_op") ?? []) {
      this.#callId = Math.max(this.#callId, callIdOf(op));
    }
  }

  /** The `<lrm>` element with everything that is known here. For `verbatim` see {@link LocalHistory.toXml}. */
  history({ verbatim = false } = {}): Element {
    const list = this.#history.toXml(verbatim);
    for (const { resource: id, agent } of this.#running.all.filter(isContainer)) {
      const told = list.child("lrm_resource", id) ?? list.append(lrmResource({ id, ...agent }, []));
      if (told.elements().every(isPending)) told.set(MAY_RUN, "true");
    }
    return new Element("lrm", { id: this.#node.uuid }, [list]);
  }

  /** Its replica may be dropped before the next probe, and no other may be promoted while it runs. */
  #markContainer(id: string): CibChange[] {
    const running = this.#running.get(id);
    if (running === undefined || !isContainer(running)) return [];
    return [mayRunChange(this.#node, { id, ...running.agent }, ORIGIN)];
  }

  /** Carries out an action that the DC sent. `state`: a remote node's, which other drivers have written too. */
  execute(
    xml: string,
    transitionKey: string,
    nowMs: number,
    state: Element | null = null,
  ): LocalOutcome {
    const parsed = parseXml(xml);
    if (!parsed.ok) return acknowledged(transitionKey, false);
    const action = readAction(parsed.value);
    const { resource } = action;
    if (resource === null) return acknowledged(transitionKey, false);
    resource.id = this.#nameHere(resource.id, resource.longId);
    switch (action.operation) {
      case "cancel":
        return this.#cancel(action, resource.id, transitionKey);
      case "delete":
      case "lrm_delete": {
        // Also after a failed stop that is ignored: the DC is done with it.
        if (!this.#awaited.on(resource.id)) this.#running.drop(resource.id);
        const outcome = this.forget(resource.id);
        return { ...outcome, acknowledge: { transitionKey, ok: true } };
      }
      default:
        return this.#operate(action, transitionKey, nowMs, state);
    }
  }

  /** An instance from the time when its clone was globally unique still goes by its number. */
  #nameHere(id: string, longId: string | null): string {
    if (longId === null || this.#running.has(id)) return id;
    if (this.#running.has(longId)) return longId;
    return this.#history.has(longId) && !this.#history.has(id) ? longId : id;
  }

  /** Stops the connection to a remote node, which takes no time. */
  disconnect(id: string, nowMs: number): LocalOutcome {
    const agent = new Element("primitive", {
      id,
      class: "ocf",
      provider: "pacemaker",
      type: "remote",
    });
    const stop = new Element("rsc_op", { operation: "stop" }, [agent]);
    return this.#operate(readAction(stop), UNASKED, nowMs);
  }

  #operate(
    action: GraphAction,
    transitionKey: string,
    nowMs: number,
    state: Element | null = null,
  ): LocalOutcome {
    const { id, class: agentClass, provider, type } = action.resource!;
    // Sent before the DC heard of the refresh: as the only history it would stand in for the probe.
    if (action.intervalMs > 0 && this.#history.overtaken(id, transitionKey))
      return acknowledged(transitionKey, true);
    // A new DC takes the resource for what it was. Behind that operation a monitor would fail, and
    // a reload would record the former role.
    const keepsState = action.intervalMs > 0 || action.operation.startsWith("reload");
    if (keepsState && this.#awaited.stepsDown(id)) return acknowledged(transitionKey, false);
    const agent = { class: agentClass, provider, type };
    // Only its monitor tells of a connection's loss, which must not wait.
    const watchesNode = action.intervalMs > 0 && isConnection(agent);
    this.#callId += 1;
    const request = this.#running.adapt({
      callId: this.#callId,
      resource: id,
      agent,
      action: action.operation,
      intervalMs: action.intervalMs,
      timeoutMs: action.timeoutMs,
      startDelayMs: watchesNode ? 0 : Number(action.parameters["CRM_meta_start_delay"] ?? 0),
      parameters: action.parameters,
      userData: transitionKey,
    });
    this.#awaited.add(request);
    this.#cutOff?.begin(request);
    this.#locks.note(id, action);
    const executor: ExecutorOrder[] = [{ type: "execute", request }];
    // On a remote node it goes on without this engine: only its record has the next one look.
    const unrecorded =
      this.#node.remote !== true &&
      parseBoolean(action.parameters["CRM_meta_record_pending"]) === false;
    const later = this.#adoptRenewal(request, state);
    const outcome =
      action.operation === "notify" || unrecorded || later
        ? nothing()
        : this.#record(pendingRecord(request, nowMs));
    if (changesState(request))
      outcome.changes.push(...this.#history.eraseUnbegun(id, this.awaitedKeys));
    if (later || (request.intervalMs > 0 && request.startDelayMs > LONGEST_AWAITED_DELAY_MS)) {
      this.#awaited.end(request);
      outcome.acknowledge = { transitionKey, ok: true };
    }
    return { ...outcome, executor };
  }

  /**
   * A new driver is asked again for a monitor. True if it runs on, and next at its time of day. Nothing waits for that,
   * and its last result stays on record: it may be all that tells of the role, or of a failure's end.
   */
  #adoptRenewal(request: OperationRequest, state: Element | null): boolean {
    const { resource, action, intervalMs } = request;
    if (state === null || intervalMs === 0) return false;
    const key = operationKey(resource, action, intervalMs);
    return this.#history.adoptMark(historiesOf(state, resource)[0], key) && awaitsOrigin(request);
  }

  #cancel(action: GraphAction, resource: string, transitionKey: string): LocalOutcome {
    const task = action.parameters["CRM_meta_operation"] ?? "monitor";
    const { intervalMs } = action;
    return {
      ...acknowledged(transitionKey, true),
      executor: [{ type: "cancel", resource, action: task, intervalMs }],
      changes: this.#history.eraseMonitor(resource, operationKey(resource, task, intervalMs)),
    };
  }

  missedErasures(state: Element): CibChange[] {
    return this.#history.missedErasures(state);
  }

  /** Has the DC ask again for a monitor of the CIB's history. */
  renew(monitor: Element): CibChange[] {
    return this.#history.markInherited(monitor);
  }

  /**
   * Drops a resource's history and its recurring operations: it will be probed again. What is under
   * way ends first, by itself.
   */
  forget(resource: string): LocalOutcome {
    if (this.#awaited.on(resource)) {
      this.#toForget.set(resource, "probe");
      return nothing();
    }
    this.#toForget.delete(resource);
    this.#running.doubt(resource);
    const changes = this.#history.erase(resource, this.#markContainer(resource));
    return { ...nothing(), executor: [{ type: "forget", resource }], changes };
  }

  /** After this erasure, unlike a refresh, the probe goes by what it was started with: a restart may be due. */
  keepingParameters(resource: string, erase: () => void): void {
    const started = this.#running.get(resource);
    erase();
    if (started !== undefined) this.#running.inherit([started]);
  }

  /** What a tool asked for, maybe from another node. Of the `spared`, a refresh forgets only failures. */
  order(order: LocalOrder, nowMs: number, spared = (_id: string): boolean => false): LocalOutcome {
    switch (order.order) {
      case "history-delete":
        return this.forget(order.resource);
      case "fail":
        this.#callId += 1;
        return this.#record(simulatedFailure(order, this.#callId, nowMs));
      case "failure-clear":
        return { ...nothing(), changes: this.#history.eraseFailure(order) };
      case "reprobe":
        return this.#forgetAll(spared);
    }
  }

  /** The rest of the history stays, so that nothing has to be probed again. */
  forgetFailures(): LocalOutcome {
    const changes = this.history()
      .descendants("lrm_resource")
      .filter((history) => history.child("lrm_rsc_op", failureId(history.id)) !== null)
      .flatMap(({ id }) => this.#history.eraseFailure({ resource: id, operation: null }));
    return { ...nothing(), changes };
  }

  #forgetAll(spared: (id: string) => boolean): LocalOutcome {
    const executor: ExecutorOrder[] = [];
    for (const id of this.#history.ids) {
      if (spared(id)) this.#history.dropFailure(id);
      else executor.push(...this.forget(id).executor);
    }
    // A next driver may have no history of its own yet.
    for (const id of this.#node.remote === true ? this.#running.ids : [])
      if (!this.#history.has(id)) executor.push(...this.forget(id).executor);
    const xpath = `${nodeStatePath(this.#node)}/lrm`;
    const changes: CibChange[] = [{ operation: "delete", scope: "status", xpath }];
    const history = this.history();
    if (history.descendants("lrm_resource").length > 0) {
      const input = nodeStateUpdate(this.#node, {}, ORIGIN, [history]);
      changes.push({ operation: "modify", scope: "status", input, allowCreate: true });
    }
    return { ...nothing(), executor, changes };
  }

  /** An operation ended. `deleted`: its resource is configured no more. */
  result(result: OperationResult, deleted: boolean): LocalOutcome {
    const { resource, action } = result.request;
    const sought = deleted && this.#toForget.get(resource) !== "let-go";
    // No probe would find it again: only its history gets it stopped.
    if (sought && action !== "stop") this.#toForget.delete(resource);
    const awaited = this.#awaited.end(result.request);
    // On a remote node another engine may have asked for it: what follows has to sort behind it.
    this.#callId = Math.max(this.#callId, result.request.callId);
    // A failure on record would get the node fenced, for a service that may be uninstalled by now.
    // But a container counts as running until a result is on record.
    const own = sought && result.request.userData.endsWith(OWN_PROBE);
    if (own && !isActive(result) && !isContainer(result.request)) {
      this.#running.drop(resource);
      return nothing();
    }
    // Not acknowledged: the key may be that of another node's action.
    if (!awaited) return { ...this.#settle(result, false), acknowledge: null };
    const request = this.#running.repeat(result, this.#callId + 1);
    if (request === null) {
      const counting = this.#running.counting(result);
      return this.#settle(this.#cutOff?.end(counting) ?? counting, true);
    }
    this.#callId = request.callId;
    this.#awaited.add(request);
    return { ...nothing(), executor: [{ type: "execute", request }] };
  }

  /** A refresh that waited for the operation is done now. */
  #settle(result: OperationResult, awaited: boolean): LocalOutcome {
    const { resource, action, userData } = result.request;
    this.#running.note(result);
    // Only the record of migrate_to tells that the resource is on its target: it stays until the stop.
    const due =
      this.#toForget.has(resource) && !this.#awaited.on(resource) && action !== "migrate_to";
    if (!due) return this.#ended(result, awaited);
    const letGo = this.#toForget.get(resource) === "let-go";
    if (letGo) this.#running.drop(resource);
    const { executor, changes } = this.forget(resource);
    const ok = wentAsHoped(result);
    if (ok) this.#history.overhear(resultRecord(result));
    // A failure is newer than the wish to forget: the new history begins with it.
    const rest = ok || letGo ? acknowledged(userData, ok) : this.#ended(result, awaited);
    return { ...rest, executor, changes: [...changes, ...rest.changes] };
  }

  /** Cancelled operations and notifications leave no history. */
  #ended(result: OperationResult, awaited: boolean): LocalOutcome {
    const { request } = result;
    if (result.status === OpStatus.CANCELLED) {
      return awaited ? acknowledged(request.userData, false) : nothing();
    }
    // They cannot fail: their result decides nothing.
    if (request.action === "notify") return acknowledged(request.userData, true);
    const errno = this.#running.recordedErrno(result);
    const outcome = this.#record({ ...resultRecord(result), errno });
    // The result has taken its entry, and a next DC would start or promote the service elsewhere.
    const next = request.intervalMs === 0 ? this.#awaited.stepUpBehind(request) : undefined;
    if (next !== undefined)
      outcome.changes.push(...this.#record(pendingRecord(next, result.lastRcChangeMs)).changes);
    return outcome;
  }

  #record(told: OperationRecord): LocalOutcome {
    const { record, input } = this.#history.record(told);
    this.#locks.mark(input, record);
    const result = {
      node: this.#node.name,
      resource: record.resource,
      task: record.task,
      intervalMs: record.intervalMs,
      callId: record.callId,
      status: record.status,
      rc: record.rc,
      transitionKey: record.transitionKey,
    };
    const change = { operation: "modify" as const, scope: "status", input, allowCreate: true };
    return { ...nothing(), changes: [change], result };
  }
}

function isContainer({ resource, agent }: OperationRequest): boolean {
  return replicaOfContainer(resource)?.agent === agent.type;
}
