import { Ocf, withoutInstance } from "../../../foundations/base/mod.ts";
import {
  AVOID_MARK,
  addressOf,
  avoidAttribute,
  type CheckKind,
  companionsOf,
  followedAddressOf,
  healthCheckOf,
  parseCheckAttribute,
  parseReachAttribute,
  reportAttribute,
} from "../../../foundations/cib/mod.ts";
import { missMessage } from "../../../foundations/events/mod.ts";
import { english, say } from "../../../foundations/messages/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { AttributeRequest } from "../../attributes/mod.ts";
import {
  changesState,
  type HealthFailure,
  killAfterMsOf,
  type OperationRequest,
  type OperationResult,
  OpStatus,
  restartsOnFailure,
} from "../../executor/mod.ts";
import {
  type Circumstances,
  NetworkJudge,
  parseReport,
  printReport,
  type Report,
  ServiceJudge,
  type Vacancy,
  type Watch,
} from "../../health/mod.ts";
import { isActive } from "../history/running-parameters.ts";
import type { Parts } from "../parts.ts";
import { isManaged } from "../watched-services.ts";
import { ReachChecks } from "./reach.ts";

const MOST_CHECKS = 500;
const REVIEW_MS = 2_000;
/** Before a new `follow-check` is called failing, its address gets this time to find a node that passes. */
const FIRST_MOVE_MS = 15_000;

type OwnWatch = Exclude<Watch, { kind: "reach" }>;

interface Check {
  resource: string;
  watch: OwnWatch;
  /** As it was last judged. */
  state?: Report["state"];
  /** Its settings as text, to notice a change. */
  settings: string;
  judge: ServiceJudge | NetworkJudge;
  /** The ids of what runs together with the resource. */
  companions: string[];
  /** What the host is checking, as text. Each order has a new id, so that late results of the last one are ignored. */
  order: { id: number; text: string } | null;
  announcements: number;
}

/** A remote node, which makes its checks for this node to judge. */
export interface RemotePlace {
  name: string;
  watch(id: number, watch: Vacancy | Watch | null): void;
  fail(resource: string, failure: HealthFailure | null): void;
  /** The resource has a monitor there whose failure means a restart. */
  isMonitored(resource: string): boolean;
}

/** The health checks of one node: its host runs them, and their results become node attributes and failed monitors. */
export class HealthAdapter {
  readonly #parts: Parts;
  /** By the name of the report's attribute. */
  #checks = new Map<string, Check>();
  /** What runs here, with or without a check: from the configured id to that of the instance. */
  readonly #running = new Map<string, string>();
  /** The values that are on their way round the ring. */
  readonly #sent = new Map<string, string | null>();
  /** The resources whose monitor their check has made fail, until they pass or have stopped. */
  readonly #failed = new Set<string>();
  /** The checks that have passed on some node, as they are stored. */
  #stored: string[] | undefined;
  #orders = 0;
  #dueMs = Infinity;
  /** Only cluster nodes try each other's addresses. */
  readonly #reach: ReachChecks | undefined;
  readonly #remote: RemotePlace | undefined;
  /** What has a result on the remote node. With `resource-discovery=never`, nothing is checked there. */
  readonly #probed = new Set<string>();

  constructor(parts: Parts, remote?: RemotePlace) {
    this.#parts = parts;
    this.#remote = remote;
    if (remote !== undefined) return;
    const stateOf = (kind: CheckKind, resource: string): string =>
      this.#checks.get(reportAttribute(kind, resource))?.state ?? "";
    const hasNetwork = (address: string): boolean => stateOf("network", address) !== "failing";
    this.#reach = new ReachChecks(parts, {
      runs: (resource) => this.#running.has(resource),
      works: (resource) =>
        this.#running.has(resource) &&
        hasNetwork(resource) &&
        !["failing", "starting"].includes(stateOf("service", resource)),
      hasNetwork,
      watch: (watch) => this.watch(watch),
      publish: (name, value) => this.#publish(name, value),
      hasPassed: (question) => this.#proven.includes(question),
      remember: (question) => this.#remember(question),
    });
  }

  get #node(): string {
    return this.#remote?.name ?? this.#parts.options.nodeName;
  }

  get #proven(): string[] {
    if (this.#remote !== undefined) return this.#parts.health.#proven;
    return this.#stored ?? this.#parts.options.passedChecks ?? [];
  }

  /** Is also called whenever members have joined. */
  configure(): void {
    const { attributes, cib } = this.#parts;
    const before = this.#checks;
    const primitives =
      cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
    const isChecked = ({ id }: Element): boolean => !this.#remote || this.#probed.has(id);
    const wanted = primitives
      .filter(isChecked)
      .flatMap((each) => watchesOf(each).map((watch) => [each, watch] as const));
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
      ...attributes.query({ name: null, node: this.#node }).map(({ name }) => name),
    ];
    this.#reach?.configure();
    for (const name of new Set(names)) {
      const address = parseReachAttribute(name);
      if (address !== null && !this.#reach?.has(address)) this.#set(name, null);
      const of = parseCheckAttribute(name);
      if (of === null || this.#checks.has(reportAttribute(of.kind, of.resource))) continue;
      this.#set(name, null);
    }
    // A message can be lost with the ring, so the values are compared anew with those that have arrived.
    this.#sent.clear();
    this.review();
  }

  #checkOf(primitive: Element, watch: OwnWatch, before: Check | undefined): Check {
    const resource = primitive.id;
    const isCloned = (primitive.ancestor("clone") ?? primitive.ancestor("master")) !== null;
    const companions = companionsOf(primitive).map(({ id }) => id);
    // A new address changes nothing about what is known of the service.
    const settings = JSON.stringify([{ ...watch, addresses: [] }, isCloned]);
    if (before?.settings === settings) return Object.assign(before, { watch, companions });
    const self = this.#node;
    const check = { resource, watch, settings, companions, order: null, announcements: 0 };
    if (watch.kind === "network") return { ...check, judge: new NetworkJudge(self) };
    const judge = new ServiceJudge(self, watch, isCloned, this.#proven.includes(questionOf(watch)));
    if (watch.isFollowed) judge.started(this.#parts.now.monotonicMs + FIRST_MOVE_MS);
    else if (this.#running.has(resource)) judge.started();
    return { ...check, judge };
  }

  /** Takes over what the former connection host knew of a remote node's resources. */
  inherit(probed: string[], running: string[]): void {
    for (const id of probed) this.#probed.add(withoutInstance(id));
    for (const id of running) this.#running.set(withoutInstance(id), id);
  }

  #noteProbed(resource: string): void {
    if (this.#remote === undefined || this.#probed.has(resource)) return;
    const primitive = this.#parts.cib.first("configuration")?.byId(resource, "primitive");
    if (!primitive) return;
    this.#probed.add(resource);
    if (watchesOf(primitive).length > 0) this.configure();
  }

  /** A service is not checked while it is started, stopped, reloaded or given another role. */
  operationBegins(request: OperationRequest): void {
    if (changesState(request)) this.#stopped(withoutInstance(request.resource));
  }

  operationEnded(result: OperationResult): void {
    const { request, status, rc } = result;
    const resource = withoutInstance(request.resource);
    this.#noteProbed(resource);
    if (request.action === "stop" && this.#failed.delete(resource)) this.#recordKill(result);
    if (["start", "stop"].includes(request.action))
      this.#addressMoved(resource, request.action === "start");
    if (status !== OpStatus.DONE || ["notify", "stop", "migrate_to"].includes(request.action))
      return;
    if (rc === Ocf.notRunning) return this.#stopped(resource);
    if (!isActive(result) || (this.#running.has(resource) && !changesState(request))) return;
    this.#running.set(resource, request.resource);
    const untilMs = changesState(request)
      ? this.#parts.now.monotonicMs + request.timeoutMs
      : undefined;
    this.#withService(resource, (judge) => judge.started(untilMs));
    this.#reach?.review(resource);
  }

  /** Tells the checks of a service that one of its addresses has come to this node, or has left. */
  #addressMoved(address: string, hasCome: boolean): void {
    for (const { judge, companions, resource, watch } of this.#checks.values()) {
      const isAddress = resource === address ? isFollowed(watch) : companions.includes(address);
      if (isAddress && judge instanceof ServiceJudge)
        judge.addressMoved(hasCome, this.#parts.now.monotonicMs);
    }
  }

  /** If another node has had an address that this one keeps, some neighbours still send its packets there. */
  announce(resource: string): void {
    const check = this.#checks.get(reportAttribute("network", resource));
    if (!check || !this.#running.has(resource)) return;
    check.announcements += 1;
    this.#judge(check);
  }

  /** Has the host ask for an address, and gives the id under which it will report. */
  watch(watch: Vacancy | Watch): number {
    const id = ++this.#orders;
    this.setWatch(id, watch);
    return id;
  }

  /** Null ends it. */
  setWatch(id: number, watch: Vacancy | Watch | null): void {
    if (this.#remote !== undefined) this.#remote.watch(id, watch);
    else this.#parts.effects.emit({ type: "health-watch", id, watch });
  }

  #recordKill({ request, execTimeMs }: OperationResult): void {
    const { effects } = this.#parts;
    const [resource, afterMs] = [withoutInstance(request.resource), killAfterMsOf(request)];
    if (execTimeMs >= afterMs)
      effects.record({ kind: "service-killed", resource, node: this.#node, afterMs });
  }

  #stopped(resource: string): void {
    if (!this.#running.delete(resource)) return;
    this.#withService(resource, (judge) => judge.stopped());
    this.#reach?.review(resource);
  }

  #withService(resource: string, change: (judge: ServiceJudge) => void): void {
    const check = this.#checks.get(reportAttribute("service", resource));
    if (!(check?.judge instanceof ServiceJudge) || isFollowed(check.watch)) return;
    change(check.judge);
    this.#order(check, null);
    this.#judge(check);
  }

  sampled(id: number, report: Report): void {
    if (this.#reach?.sampled(id, report)) return;
    const check = this.#checks.values().find(({ order }) => order?.id === id);
    if (check === undefined) return this.#parts.takeovers.answered(this.#node, id, report);
    check.judge.sampled(report, this.#parts.now);
    if (report.state === "passing") this.#tellExecutor(check, null);
    this.#judge(check);
  }

  /** A change of a node attribute has come round the ring. */
  attributeChanged({ task, name, value, nodes, resource }: AttributeRequest): void {
    const isHere = nodes.length === 0 || nodes.includes(this.#node);
    const [of, address] = [parseCheckAttribute(name), parseReachAttribute(name)];
    if (isHere && this.#sent.get(name) === value) this.#sent.delete(name);
    if (address !== null) this.#reach?.review(address);
    else if (of !== null) {
      const check = this.#checks.get(reportAttribute(of.kind, of.resource));
      if (check !== undefined) this.#judge(check);
    } else if (task === "clear-failure") {
      for (const { judge, companions } of this.#checks.values())
        if (judge instanceof ServiceJudge && isHere && (!resource || companions.includes(resource)))
          judge.cleared();
      this.review();
    }
  }

  review(): void {
    this.#dueMs = Infinity;
    for (const check of this.#checks.values()) this.#judge(check);
    this.#reach?.review();
  }

  #judge(check: Check): void {
    const { resource, watch, judge } = check;
    if (this.#parts.leaving.exited) return;
    const { report, avoid, fails, dueMs } = judge.judge(this.#circumstances(check));
    this.#publish(reportAttribute(watch.kind, resource), printReport(report));
    this.#publish(avoidAttribute(watch.kind, resource), avoid ? AVOID_MARK : null);
    if (judge instanceof ServiceJudge && judge.isProven && watch.kind === "service")
      this.#remember(questionOf(watch));
    const before = check.state;
    check.state = report.state;
    if (before !== report.state) this.#reach?.review(resource);
    if (fails) this.#tellExecutor(check, report);
    if (judge instanceof ServiceJudge) this.#order(check, judge.isRunning ? watch : null);
    else if (watch.kind === "network")
      this.#order(check, { ...watch, peers: judge.peers, announcements: check.announcements });
    // Nothing tells of the return of quorum, or of a maintenance that a rule ends.
    const againMs =
      report.state === "failing" || report.spared
        ? this.#parts.now.monotonicMs + REVIEW_MS
        : Infinity;
    this.#reviewAt(Math.min(dueMs, againMs));
  }

  #reviewAt(dueMs: number): void {
    if (dueMs >= this.#dueMs) return;
    this.#dueMs = dueMs;
    const timer = this.#remote ? `remote-health:${this.#node}` : "node:health";
    this.#parts.effects.setTimer(timer, Math.ceil(dueMs - this.#parts.now.monotonicMs));
  }

  #circumstances({ watch, resource }: Check): Circumstances {
    const { attributes, executor, group, leaving, membership, now } = this.#parts;
    const instance = this.#running.get(resource) ?? "";
    const reports = attributes.query({ name: reportAttribute(watch.kind, resource), node: null });
    const isActing = group.synced && !leaving.stopping && membership.quorum?.quorate === true;
    return {
      now,
      reports: new Map(reports.map(({ node, value }) => [node, parseReport(value ?? "")])),
      mayRestart:
        isActing &&
        (this.#remote?.isMonitored(instance) ??
          executor.isMonitored(instance, restartsOnFailure)) &&
        isManaged(this.#parts, this.#node, resource),
    };
  }

  /** What has been deleted or changed meanwhile is dropped from the list. */
  #remember(question: string): void {
    if (this.#remote !== undefined) return this.#parts.health.#remember(question);
    if (this.#proven.includes(question)) return;
    const all = [...this.#checks.values()]
      .flatMap(({ watch }) => (watch.kind === "service" ? questionOf(watch) : []))
      .concat(this.#reach?.questions ?? []);
    this.#stored = [...this.#proven.filter((each) => all.includes(each)), question];
    this.#parts.effects.emit({ type: "store-passed-checks", checks: this.#proven });
  }

  #publish(name: string, value: string | null): void {
    const held = this.#parts.attributes.query({ name, node: this.#node })[0]?.value ?? null;
    if (value === (this.#sent.has(name) ? this.#sent.get(name) : held)) return;
    this.#sent.set(name, value);
    this.#set(name, value);
  }

  #set(name: string, value: string | null): void {
    const of = this.#remote && { nodes: [this.#node], remote: true };
    this.#parts.attributes.request({ name, value, ...of });
  }

  #order(check: Check, watch: OwnWatch | null): void {
    const text = JSON.stringify(watch);
    if (text === (check.order?.text ?? "null")) return;
    const id = check.order?.id ?? ++this.#orders;
    check.order = watch && { id, text };
    this.setWatch(id, watch);
  }

  /** Makes the monitor fail, or with null lets the agent decide alone again. */
  #tellExecutor({ resource: id, watch }: Check, failing: Report | null): void {
    const resource = this.#running.get(id);
    if (resource === undefined || watch.kind !== "service") return;
    if (failing === null) this.#failed.delete(id);
    else this.#failed.add(id);
    const failure = failing && {
      reason: english(say("health-check-failed", { why: missMessage(failing.miss) })),
    };
    if (this.#remote !== undefined) this.#remote.fail(resource, failure);
    else this.#parts.effects.toExecutor({ type: "health", resource, failure });
  }
}

function watchesOf(primitive: Element): OwnWatch[] {
  const [check, address] = [healthCheckOf(primitive), followedAddressOf(primitive)];
  const watches: OwnWatch[] = address === null ? [] : [{ kind: "network", peers: [], ...address }];
  if (!check?.ok) return watches;
  const addresses = companionsOf(primitive).flatMap((each) => addressOf(each)?.ip ?? []);
  return [...watches, { kind: "service", resource: primitive.id, addresses, ...check.value }];
}

function isFollowed(watch: Watch): boolean {
  return watch.kind === "service" && watch.isFollowed;
}

/** That a check has passed still holds when only its times are changed. */
function questionOf({ resource, target }: Extract<Watch, { kind: "service" }>): string {
  return JSON.stringify([resource, target]);
}
