import type { AttributeRequest } from "../../attributes/mod.ts";
import { Ocf, withoutInstance } from "../../base/mod.ts";
import {
  avoidAttribute,
  type CheckKind,
  followedAddressOf,
  healthCheckOf,
  parseAvoidMark,
  parseCheckAttribute,
  printAvoidMark,
  reportAttribute,
} from "../../cib/mod.ts";
import { missMessage } from "../../events/mod.ts";
import {
  changesState,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../../executor/mod.ts";
import {
  type Circumstances,
  NetworkJudge,
  parseReport,
  printReport,
  type Report,
  ServiceJudge,
  type Watch,
} from "../../health/mod.ts";
import { english, say } from "../../messages/mod.ts";
import type { Element } from "../../xml/mod.ts";
import { isActive } from "../history/running-parameters.ts";
import type { Parts } from "../parts.ts";
import { isManaged } from "../watched-services.ts";

const MOST_CHECKS = 500;
const REVIEW_MS = 2_000;

interface Check {
  resource: string;
  watch: Watch;
  /** Its settings as text, to notice a change. */
  settings: string;
  judge: ServiceJudge | NetworkJudge;
  /** What the host is checking, as text. Each order has a new id, so that late results of the last one are ignored. */
  order: { id: number; text: string } | null;
}

/** The health checks within a node: the host runs them, and their results become node attributes and failed monitors. */
export class HealthAdapter {
  readonly #parts: Parts;
  /** By the name of the report's attribute. */
  #checks = new Map<string, Check>();
  /** What runs here, with or without a check: from the configured id to that of the instance. */
  readonly #running = new Map<string, string>();
  /** The values that are on their way round the ring. */
  readonly #sent = new Map<string, string | null>();
  #orders = 0;
  #dueMs = Infinity;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Is also called whenever members have joined. */
  configure(): void {
    const { attributes, cib, options } = this.#parts;
    const before = this.#checks;
    const primitives =
      cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
    const wanted = primitives.flatMap((each) =>
      watchesOf(each).map((watch) => [each, watch] as const),
    );
    this.#checks = new Map();
    for (const [primitive, watch] of wanted.slice(0, MOST_CHECKS)) {
      const name = reportAttribute(watch.kind, primitive.id);
      this.#checks.set(name, this.#checkOf(primitive, watch, before.get(name)));
    }
    for (const [name, check] of before) {
      if (this.#checks.get(name) === check) continue;
      this.#order(check, null);
      this.#tellExecutor(check, null);
    }
    const names = [
      ...this.#sent.keys(),
      ...attributes.query({ name: null, node: options.nodeName }).map(({ name }) => name),
    ];
    for (const name of new Set(names)) {
      const of = parseCheckAttribute(name);
      if (of === null || this.#checks.has(reportAttribute(of.kind, of.resource))) continue;
      attributes.set(name, null);
    }
    // A message can be lost with the ring, so the values are compared anew with those that have arrived.
    this.#sent.clear();
    this.review();
  }

  #checkOf(primitive: Element, watch: Watch, before: Check | undefined): Check {
    const resource = primitive.id;
    const isCloned = (primitive.ancestor("clone") ?? primitive.ancestor("master")) !== null;
    const settings = JSON.stringify([watch, isCloned]);
    if (before?.settings === settings) return before;
    const self = this.#parts.options.nodeName;
    const check = { resource, watch, settings, order: null };
    if (watch.kind === "network") return { ...check, judge: new NetworkJudge(self) };
    const judge = new ServiceJudge(
      self,
      isCloned,
      before?.judge instanceof ServiceJudge ? before.judge : null,
    );
    if (this.#running.has(resource)) judge.started(null);
    return { ...check, judge };
  }

  /** A service is not checked while it is started, stopped, reloaded or given another role. */
  operationBegins(request: OperationRequest): void {
    if (changesState(request)) this.#stopped(withoutInstance(request.resource));
  }

  operationEnded(result: OperationResult): void {
    const { request, status, rc, execTimeMs } = result;
    const resource = withoutInstance(request.resource);
    if (status !== OpStatus.DONE || ["notify", "stop", "migrate_to"].includes(request.action))
      return;
    if (rc === Ocf.notRunning) return this.#stopped(resource);
    if (!isActive(result) || (this.#running.has(resource) && !changesState(request))) return;
    this.#running.set(resource, request.resource);
    const beganMs = this.#parts.now.monotonicMs - execTimeMs;
    const start = changesState(request)
      ? { beganMs, timeoutMs: execTimeMs + request.timeoutMs }
      : null;
    this.#withService(resource, (judge) => judge.started(start));
  }

  #stopped(resource: string): void {
    if (this.#running.delete(resource)) this.#withService(resource, (judge) => judge.stopped());
  }

  #withService(resource: string, change: (judge: ServiceJudge) => void): void {
    const check = this.#checks.get(reportAttribute("service", resource));
    if (!(check?.judge instanceof ServiceJudge)) return;
    change(check.judge);
    this.#order(check, null);
    this.#judge(check);
  }

  sampled(id: number, report: Report): void {
    const check = this.#checks.values().find(({ order }) => order?.id === id);
    if (check === undefined) return;
    check.judge.sampled(report, this.#parts.now.monotonicMs);
    if (report.state === "passing") this.#tellExecutor(check, null);
    this.#judge(check);
  }

  /** A change of a node attribute has come round the ring. */
  attributeChanged({ task, name, value, nodes, resource }: AttributeRequest): void {
    const isHere = nodes.length === 0 || nodes.includes(this.#parts.options.nodeName);
    const of = parseCheckAttribute(name);
    if (of !== null) {
      if (isHere && this.#sent.get(name) === value) this.#sent.delete(name);
      const check = this.#checks.get(reportAttribute(of.kind, of.resource));
      if (check !== undefined) this.#judge(check);
    } else if (task === "clear-failure") {
      for (const { judge, resource: id } of this.#checks.values())
        if (judge instanceof ServiceJudge && id === (resource || id)) judge.cleared(isHere);
      this.review();
    }
  }

  review(): void {
    this.#dueMs = Infinity;
    for (const check of this.#checks.values()) this.#judge(check);
  }

  #judge(check: Check): void {
    const { resource, watch, judge } = check;
    if (this.#parts.leaving.exited) return;
    const { report, avoid, fails, dueMs } = judge.judge(this.#circumstances(watch.kind, resource));
    this.#publish(reportAttribute(watch.kind, resource), printReport(report));
    this.#publish(avoidAttribute(watch.kind, resource), avoid && printAvoidMark(avoid));
    if (fails) this.#tellExecutor(check, report);
    if (judge instanceof ServiceJudge) this.#order(check, judge.isRunning ? watch : null);
    else if (watch.kind === "network") this.#order(check, { ...watch, peers: judge.peers });
    // Nothing tells of the return of quorum, or of a maintenance that a rule ends.
    const againMs = report.state === "failing" ? this.#parts.now.monotonicMs + REVIEW_MS : Infinity;
    this.#reviewAt(Math.min(dueMs, againMs));
  }

  #reviewAt(dueMs: number): void {
    if (dueMs >= this.#dueMs) return;
    this.#dueMs = dueMs;
    this.#parts.effects.setTimer("node:health", Math.ceil(dueMs - this.#parts.now.monotonicMs));
  }

  #circumstances(kind: CheckKind, resource: string): Circumstances {
    const { attributes, group, leaving, membership, now, options } = this.#parts;
    const reports = attributes.query({ name: reportAttribute(kind, resource), node: null });
    const avoided = attributes.query({ name: avoidAttribute(kind, resource), node: null });
    const isActing = group.synced && !leaving.stopping && membership.quorum?.quorate === true;
    return {
      nowMs: now.monotonicMs,
      reports: new Map(reports.map(({ node, value }) => [node, parseReport(value ?? "")])),
      avoided: new Map(avoided.map(({ node, value }) => [node, parseAvoidMark(value ?? "")])),
      mayCure: isActing && isManaged(this.#parts, options.nodeName, resource),
    };
  }

  #publish(name: string, value: string | null): void {
    const { attributes, options } = this.#parts;
    const held = attributes.query({ name, node: options.nodeName })[0]?.value ?? null;
    if (value === (this.#sent.has(name) ? this.#sent.get(name) : held)) return;
    this.#sent.set(name, value);
    attributes.set(name, value);
  }

  #order(check: Check, watch: Watch | null): void {
    const text = JSON.stringify(watch);
    if (text === (check.order?.text ?? "null")) return;
    const id = check.order?.id ?? ++this.#orders;
    check.order = watch && { id, text };
    this.#parts.effects.emit({ type: "health-watch", id, watch });
  }

  /** Makes the monitor fail, or with null lets the agent decide alone again. */
  #tellExecutor({ resource: id, watch }: Check, failing: Report | null): void {
    const resource = this.#running.get(id);
    if (resource === undefined || watch.kind !== "service") return;
    const failure = failing && {
      reason: english(say("health-check-failed", { why: missMessage(failing.miss) })),
    };
    this.#parts.effects.toExecutor({ type: "health", resource, failure });
  }
}

function watchesOf(primitive: Element): Watch[] {
  const [check, address] = [healthCheckOf(primitive), followedAddressOf(primitive)];
  const watches: Watch[] = address === null ? [] : [{ kind: "network", peers: [], ...address }];
  if (check?.ok) watches.push({ kind: "service", resource: primitive.id, ...check.value });
  return watches;
}
