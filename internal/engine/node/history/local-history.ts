import { Ocf } from "../../../foundations/base/mod.ts";
import {
  callIdOf,
  isPending,
  isUnbegun,
  lastOperation,
  markFollowed,
  RECOVERED_FROM,
  stepDownOf,
  UNDEMOTED,
  UNPROBED,
  WAS_PROMOTED,
} from "../../../foundations/cib/mod.ts";
import { Element, xpathLiteral } from "../../../foundations/xml/mod.ts";
import {
  type CibChange,
  historyEntries,
  historyUpdate,
  isUnderWay,
  lrmResource,
  type NodeName,
  nodeStatePath,
  type OperationRecord,
  operationKey,
  parseTransitionKey,
  recordedAgent,
} from "../../controller/mod.ts";
import { type AgentId, OpStatus } from "../../executor/mod.ts";
import { detached } from "./detached.ts";
import { FailedStops } from "./failed-stops.ts";
import { ORIGIN } from "./operation-records.ts";

/** Under way, these tell that the resource is active; anything else under way tells nothing of it. */
const TELLING = new Set(["start", "promote", "migrate_to", "migrate_from"]);

/** Attributes that only some failed operations have. */
const FAILURE_MARKS = ["errno", "on-fail", "cancelled", UNDEMOTED, UNPROBED, WAS_PROMOTED];

/** The erasure of a deleted resource is never followed by a record. Beyond so many, the oldest is forgotten. */
const MOST_ERASURES = 10_000;

interface KnownResource {
  agent: AgentId;
  container?: string | undefined;
  entries: Map<string, Element>;
  /** What ended last, by the id of the entry of what is under way since. */
  before: Map<string, Element>;
  /** When an operation last changed something, seconds since 1970. */
  latest: number;
}

/** A node's own copy of its history in the CIB, so that it can write it anew when it joins. */
export class LocalHistory {
  readonly #node: NodeName;
  readonly #known = new Map<string, KnownResource>();
  /**
   * Resources whose history went, and of which nothing was recorded since; with the transition whose
   * monitors were dropped for that.
   */
  readonly #forgotten = new Map<string, string | null>();
  /** By the id of an entry or a whole history: how it was erased, until it is recorded again. */
  readonly #erasures = new Map<string, CibChange[]>();
  /** Resources that were recorded again after an erasure: they have no monitor that is unknown here. */
  readonly #begunAnew = new Set<string>();
  /** Entries of another driver that bear our mark in the CIB. */
  readonly #inherited = new Set<string>();
  readonly #failedStops = new FailedStops();

  constructor(node: NodeName) {
    this.#node = node;
  }

  get ids(): string[] {
    return [...this.#known.keys()];
  }

  has(resource: string): boolean {
    return this.#known.has(resource);
  }

  /** The last operation was a stop that succeeded, or a probe that found nothing. */
  showsStopped(resource: string): boolean {
    const last = this.#known.get(resource)?.entries.get(operationKey(resource, "last", 0));
    const [task, rc] = [last?.get("operation"), Number(last?.get("rc-code"))];
    return task === "stop" ? rc === Ocf.ok : task === "monitor" && rc === Ocf.notRunning;
  }

  /** Takes over the last operation of a history in the CIB, and `others` of its entries. */
  adopt(resource: Element, others: Element[]): void {
    const agent = recordedAgent(resource);
    const last = lastOperation(resource);
    const taken = last === undefined ? others : [last, ...others];
    const entries = new Map(taken.map((entry) => [entry.id, entry.clone()]));
    const latest = Number(last?.get("last-rc-change") ?? 0) || 0;
    const container = resource.get("container") ?? undefined;
    this.#known.set(resource.id, { agent, container, entries, before: new Map(), latest });
    this.#failedStops.adopt(resource.id, last);
  }

  /** A result that stays off the record may still tell the role. */
  overhear(told: OperationRecord): void {
    this.#failedStops.follow(told);
  }

  /**
   * As `<lrm_resources>`. Whoever becomes DC does not know what the last one asked for: where a stop or demotion is
   * under way it is told what ran until then, with a mark. `verbatim`: it is told their pending entries.
   */
  toXml(verbatim: boolean): Element {
    const list = new Element("lrm_resources");
    for (const [id, { agent, container, entries, before }] of this.#known) {
      const told = [...entries.values()].map((entry) => {
        const task = stepDownOf(entry);
        if (verbatim && task !== undefined) return entry.clone();
        const silent = isPending(entry) && !TELLING.has(entry.get("operation") ?? "");
        const former = silent ? before.get(entry.id)?.clone() : undefined;
        if (former !== undefined && task !== undefined) markFollowed(former, task);
        return former ?? entry.clone();
      });
      list.append(lrmResource({ id, ...agent, container }, told));
    }
    return list;
  }

  /** The record as it is kept, and the update that puts it into the CIB. */
  record(told: OperationRecord): { record: OperationRecord; input: Element } {
    this.#forgotten.delete(told.resource);
    // A probe under way is not told to the others, who would go by the older record.
    const probing = told.status === OpStatus.PENDING && told.task === "monitor";
    if (!probing && this.#erasures.delete(told.resource)) this.#begunAnew.add(told.resource);
    let known = this.#known.get(told.resource);
    if (known === undefined) {
      const { class: agentClass, provider, type } = told.agent;
      const agent = { class: agentClass, provider, type };
      known = { agent, entries: new Map(), before: new Map(), latest: 0 };
      this.#known.set(told.resource, known);
    }
    // The probe may have been repeated with the former agent.
    if (told.task === "monitor" && told.intervalMs === 0) known.agent = told.agent;
    // The scheduler takes a failure from before the last start for old news: a clock that was set
    // back must not hide one.
    const { latest } = known;
    const after = (seconds: number): number => (seconds < latest ? latest + 1 : seconds);
    const record = {
      ...told,
      lastRun: after(told.lastRun),
      lastRcChange: after(told.lastRcChange),
    };
    if (told.status !== OpStatus.PENDING) known.latest = record.lastRcChange;
    const entries = historyEntries(record, this.#node.name);
    this.#failedStops.follow(told);
    if (told.task === "stop" && entries.some(({ id }) => id === failureId(told.resource)))
      this.#failedStops.mark(told.resource, lastResult(known, told.resource), entries);
    markRecovery(known, told.resource, entries);
    for (const entry of entries) {
      this.#erasures.delete(entry.id);
      if (this.#inherited.delete(entry.id)) entry.set("cancelled", "");
      const last = known.entries.get(entry.id);
      // The CIB merges an entry into the last one.
      for (const mark of FAILURE_MARKS)
        if (last?.has(mark) && !entry.has(mark)) entry.set(mark, "");
      if (!isPending(entry)) known.before.delete(entry.id);
      else if (last !== undefined && !isPending(last)) known.before.set(entry.id, last);
      known.entries.set(entry.id, entry.clone());
    }
    known.container = record.parameters["CRM_meta_container"] ?? known.container;
    const resource = { id: record.resource, ...known.agent, container: known.container };
    return { record, input: historyUpdate(this.#node, resource, entries, record.origin) };
  }

  /** `marks` belong to the erasure, and are repeated with it. */
  erase(resource: string, marks: CibChange[]): CibChange[] {
    if (this.#known.delete(resource)) remember(this.#forgotten, resource, null);
    this.#begunAnew.delete(resource);
    const changes = [this.#deletion(resource), ...marks];
    remember(this.#erasures, resource, changes);
    return changes;
  }

  eraseMonitor(resource: string, key: string): CibChange[] {
    this.#known.get(resource)?.entries.delete(key);
    const changes = [this.#deletion(resource, key), ...this.markCancelled(resource, key)];
    remember(this.#erasures, key, changes);
    return changes;
  }

  /**
   * Takes over the mark that any driver has put on a monitor in the CIB's `history`: its next record ends it.
   * True if that monitor still runs.
   */
  adoptMark(history: Element | undefined, key: string): boolean {
    const entry = history?.child("lrm_rsc_op", key);
    if (history === undefined || entry?.get("cancelled") !== "true") return false;
    this.#inherited.add(key);
    return !isUnderWay(history) && callIdOf(entry) > callIdOf(lastOperation(history));
  }

  /** Monitors that were confirmed ahead of their first run, and are called off: they would show as pending for good. */
  eraseUnbegun(resource: string, awaited: ReadonlySet<string>): CibChange[] {
    return [...(this.#known.get(resource)?.entries.values() ?? [])]
      .filter(isUnbegun)
      .filter((entry) => !awaited.has(entry.get("transition-key") ?? ""))
      .flatMap(({ id }) => this.eraseMonitor(resource, id));
  }

  eraseFailure(order: {
    resource: string;
    operation: string | null;
    intervalMs?: number | null;
  }): CibChange[] {
    const { resource, operation, intervalMs } = order;
    const known = this.#known.get(resource)?.entries.get(failureId(resource));
    const ofAnother =
      operation !== null &&
      known !== undefined &&
      known.get("operation_key") !== operationKey(resource, operation, intervalMs ?? 0);
    if (ofAnother) return [];
    this.dropFailure(resource);
    return [this.#deletion(resource, failureId(resource))];
  }

  /** From this copy only. */
  dropFailure(resource: string): void {
    this.#known.get(resource)?.entries.delete(failureId(resource));
  }

  /** Cancellations and refreshes that another partition's history of this node lacks. Both end monitors. */
  missedErasures(state: Element): CibChange[] {
    const recorded = [...state.descendants("lrm_rsc_op"), ...state.descendants("lrm_resource")];
    return recorded.flatMap((each) => this.#erasures.get(each.id) ?? this.#eraseIfEnded(each));
  }

  /** The scheduler takes a monitor from before a probe for one that still runs. */
  #eraseIfEnded(entry: Element): CibChange[] {
    const resource = entry.parent!.id;
    if (!this.#begunAnew.has(resource) || !(Number(entry.get("interval")) > 0)) return [];
    return this.#known.get(resource)?.entries.has(entry.id)
      ? []
      : [this.#deletion(resource, entry.id)];
  }

  /** A monitor's failure stays on record, where it would pass for the monitor itself. */
  markCancelled(resource: string, key: string, others: Element[] = []): CibChange[] {
    const known = this.#known.get(resource);
    const failure = known?.entries.get(failureId(resource));
    if (known === undefined || failure?.get("operation_key") !== key) return [];
    for (const entry of others) known.entries.set(entry.id, entry);
    const marked = [failure, ...others].map((entry) => entry.set("cancelled", "true").clone());
    const input = historyUpdate(this.#node, { id: resource, ...known.agent }, marked, ORIGIN);
    return [{ operation: "modify", scope: "status", input, allowCreate: true }];
  }

  /** The same for a monitor of the CIB's history, with its adopted failure if it has one. */
  markInherited(monitor: Element): CibChange[] {
    const history = monitor.parent!;
    const besideFailure = this.markCancelled(history.id, monitor.id, [monitor.clone()]);
    if (besideFailure.length > 0) return besideFailure;
    this.#inherited.add(monitor.id);
    const marked = monitor.clone().set("cancelled", "true");
    const resource = { id: history.id, ...recordedAgent(history) };
    const input = historyUpdate(this.#node, resource, [marked], ORIGIN);
    return [{ operation: "modify", scope: "status", input, allowCreate: true }];
  }

  /**
   * Whether a monitor was sent before the DC heard that the history went. Only one transition can be:
   * where probes are turned off, the next begins with a monitor too.
   */
  overtaken(resource: string, transitionKey: string): boolean {
    const key = parseTransitionKey(transitionKey);
    const transition = `${key?.uuid} ${key?.transition}`;
    if (this.#forgotten.get(resource) === null) this.#forgotten.set(resource, transition);
    return this.#forgotten.get(resource) === transition;
  }

  #deletion(resource: string, entry?: string): CibChange {
    const path = `${nodeStatePath(this.#node)}//lrm_resource[@id=${xpathLiteral(resource)}]`;
    const xpath = entry === undefined ? path : `${path}/lrm_rsc_op[@id=${xpathLiteral(entry)}]`;
    return { operation: "delete", scope: "status", xpath: detached(xpath) };
  }
}

function remember<Note>(notes: Map<string, Note>, id: string, note: Note): void {
  notes.set(detached(id), note);
  if (notes.size > MOST_ERASURES) notes.delete(notes.keys().next().value!);
}

/** What ended last, leaving recurring operations aside. */
function lastResult({ before, entries }: KnownResource, resource: string): Element | undefined {
  const last = operationKey(resource, "last", 0);
  return before.get(last) ?? entries.get(last);
}

/**
 * A start or promotion after a failure shows the scheduler that the failure is over. The next operation takes
 * its entry, so it has to tell that too. Otherwise a planned demotion would look like the recovery's first step.
 */
function markRecovery(known: KnownResource, resource: string, entries: Element[]): void {
  const failure = known.entries.get(failureId(resource));
  const before = lastResult(known, resource);
  const next = entries.find(({ id }) => id === before?.id);
  if (failure === undefined || before === undefined || next === undefined) return;
  const callId = String(callIdOf(failure));
  const hasRecovered =
    ["start", "promote"].includes(before.get("operation") ?? "") &&
    before.get("rc-code") === String(Ocf.ok) &&
    callIdOf(before) > callIdOf(failure);
  if (hasRecovered || before.get(RECOVERED_FROM) === callId) next.set(RECOVERED_FROM, callId);
}

export function failureId(resource: string): string {
  return operationKey(resource, "last_failure", 0);
}
