import { Ocf } from "../../../foundations/base/mod.ts";
import {
  isOfPromotableBundle,
  jobAttribute,
  printJobReport,
  stopsOrphansNow,
} from "../../../foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../foundations/xml/mod.ts";
import {
  type ChangeReason,
  cleanupOf,
  parseTransitionKey,
  readAction,
  startsAddress,
} from "../../controller/mod.ts";
import {
  Executor,
  type ExecutorEffect,
  type ExecutorEvent,
  FOUND_VACANT,
  type OperationRequest,
  type OperationResult,
  OpStatus,
  type ServiceNews,
} from "../../executor/mod.ts";
import type { LocalOrder } from "../group/messages.ts";
import { CutOffOperations } from "../history/cut-off.ts";
import { DeletedResources } from "../history/deleted-resources.ts";
import type { LocalOutcome } from "../history/local-outcome.ts";
import { LocalResources } from "../history/local-resources.ts";
import { isProbe } from "../history/running-parameters.ts";
import type { Parts } from "../parts.ts";
import { operationRequest } from "../remote/messages.ts";
import { routerOf } from "../remote/takeover.ts";
import { StrayCopies } from "../stray-copies.ts";
import { hasFailedBefore, isWatched } from "../watched-services.ts";

type OrderDone = (error: string | null) => void;

/** The executor within a node: actions go in, and results come out as history. */
export class ExecutorAdapter {
  readonly local: LocalResources;
  readonly deleted: DeletedResources;
  readonly strays: StrayCopies;
  readonly #parts: Parts;
  readonly #executor: Executor;

  constructor(parts: Parts) {
    const { nodeId, nodeName, ocfRoot, runFolder, operationLimit, agentEnv: env } = parts.options;
    this.#parts = parts;
    this.#executor = new Executor({ nodeName, ocfRoot, runFolder, operationLimit, env });
    const running = parts.journal.topic("running", operationRequest);
    const cutOff = new CutOffOperations(parts.journal, parts.options.uptimeMs);
    this.local = new LocalResources({ uuid: String(nodeId), name: nodeName }, running, cutOff);
    this.deleted = new DeletedResources(parts.journal);
    this.strays = new StrayCopies(parts);
    // To notice what was deleted while no engine ran here.
    if (parts.options.lastEngineLeftServices) this.deleted.configure(parts.options.cib);
  }

  configure(): void {
    this.deleted.configure(this.#parts.cib);
    this.strays.configure();
    this.#parts.health.configure();
    this.#parts.remoteHealth.configure();
    this.#probeDeleted();
    this.#parts.remotes.probeDeleted();
  }

  #probeDeleted(letGo = false): void {
    // Forgotten, it would run on beside the replica that is promoted next.
    const kept = (id: string): boolean => isOfPromotableBundle(this.#parts.cib, id);
    this.apply(this.local.probeDeleted((id) => this.deleted.has(id), letGo, kept));
  }

  isMonitored(
    resource: string,
    counts: (monitor: OperationRequest) => boolean = () => true,
  ): boolean {
    return this.#executor.recurring().some((each) => each.resource === resource && counts(each));
  }

  /** The operations that are running or waiting for their turn. */
  busy(): OperationRequest[] {
    return this.#executor.busy();
  }

  noticed(news: ServiceNews): void {
    switch (news.type) {
      case "unit-crashed":
        for (const resource of this.#executor.resourcesOfUnit(news.unit))
          this.#monitorEarly(resource);
        return;
      case "service-changed":
        return this.#monitorEarly(news.resource);
      case "unit-started":
        return this.strays.unitStarted(news.unit);
      case "unit-job":
        return this.#publishJob(jobAttribute(news.unit), news.job && printJobReport(news.job));
      case "address-added":
        return this.strays.addressAdded(news.address);
    }
  }

  /** Each monitor repeats the report, so one that was lost with the ring is made up for. */
  #publishJob(name: string, value: string | null): void {
    const { attributes, options } = this.#parts;
    const held = attributes.query({ name, node: options.nodeName })[0]?.value ?? null;
    if (value !== held) attributes.set(name, value);
  }

  #monitorEarly(resource: string): void {
    const { cib, effects, options } = this.#parts;
    if (!isWatched(this.#parts, options.nodeName, resource)) return;
    effects.toExecutor({
      type: "monitor-early",
      resource,
      hasFailedBefore: hasFailedBefore(cib, resource),
    });
  }

  step(event: ExecutorEvent): void {
    const { effects, now } = this.#parts;
    if (event.type === "execute") {
      this.#parts.health.operationBegins(event.request);
      this.#parts.emptying.operationBegins(event.request);
    }
    for (const effect of this.#executor.step(event, now)) {
      effects.emit({ type: "from-executor", effect });
    }
    if (event.type === "execute" && event.request.action === "migrate_to")
      this.#parts.remotes.aboutToMigrate(event.request.resource);
  }

  translate(effect: ExecutorEffect): void {
    const { effects, remotes } = this.#parts;
    switch (effect.type) {
      case "run":
        return effects.emit({ ...effect, run: `x/${effect.run}` });
      case "kill":
        // The agent of a device's monitor is run by the fencer.
        effects.toFencer({ type: "cancel", run: effect.run });
        return effects.emit({ ...effect, run: `x/${effect.run}` });
      case "unit":
        return effects.emit({ ...effect, type: "run-unit", run: `x/${effect.run}` });
      case "device":
        return effects.toFencer(effect);
      case "remote":
        return remotes.operate(effect);
      case "queued":
        return effects.send({ kind: "queued", transitionKeys: effect.transitionKeys });
      case "result":
        return this.#result(effect.result);
      default:
        return effects.common("x", effect);
    }
  }

  #result(result: OperationResult): void {
    const { request, rc } = result;
    if (request.inBackground) {
      this.strays.probed(result);
      return this.#parts.emptying.probed(result);
    }
    this.strays.follow(result);
    this.#parts.health.operationEnded(result);
    if (isProbe(request)) this.#parts.remotes.probed(request.resource, rc === Ocf.notRunning);
    // A change without a result is a refresh that had to wait.
    this.apply(this.local.result(result, this.deleted.has(result.request.resource)), "client");
    this.#parts.leaving.operationEnded();
    this.#parts.effects.afterwards(() => this.#parts.emptying.operationEnded(result));
    if (result.status !== OpStatus.CANCELLED) this.alert(this.#parts.options.nodeName, result);
  }

  alert(node: string, result: OperationResult): void {
    const targetRc = parseTransitionKey(result.request.userData)?.targetRc ?? 0;
    this.#parts.alerts.resource(node, result, targetRc);
  }

  /** Carries out an action of the DC, here or on a remote node that this node is connected to. */
  executeAction(sent: string, transitionKey: string): void {
    const { effects, options, remotes } = this.#parts;
    const parsed = parseXml(sent);
    const xml = parsed.ok && this.deleted.restoreStop(parsed.value) ? printXml(parsed.value) : sent;
    const target = parsed.ok ? parsed.value.get("on_node") : null;
    const notifies = parsed.ok && parsed.value.get("operation") === "notify";
    if (parsed.ok && this.#parts.lease.refuses(parsed.value, transitionKey)) return;
    if (parsed.ok && this.#migratesOutOfReach(parsed.value)) {
      effects.log(
        "warning",
        `${parsed.value.get("operation_key")} is not started, because the target of the migration is lost`,
      );
      effects.send({ kind: "acknowledge", transitionKey, ok: false });
      return;
    }
    const node = target ?? options.nodeName;
    const carryOut = (isVacant = false): void => {
      const order = isVacant && parsed.ok ? markedVacant(parsed.value) : xml;
      if (node === options.nodeName)
        return this.apply(this.local.execute(order, transitionKey, this.#parts.nowMs));
      if (remotes.execute(node, order, transitionKey, notifies)) return;
      effects.log("warning", `this node has no connection to remote node ${node}`);
      // Notifications cannot fail, and nothing orders them against the move of a connection.
      effects.send({ kind: "acknowledge", transitionKey, ok: notifies });
    };
    const start = parsed.ok && addressStartIn(parsed.value);
    if (!start || !this.#parts.takeovers.holds(start, node, transitionKey, carryOut)) carryOut();
  }

  /** The order has reached only this side of a split: the other would not look for the service. */
  #migratesOutOfReach(action: Element): boolean {
    if (action.get("operation") !== "migrate_to") return false;
    const { cib, membership, names } = this.#parts;
    const target = readAction(action).parameters["CRM_meta_migrate_target"] ?? "";
    const member = routerOf(cib, target) ?? target;
    const isIt = ({ name }: { name: string }): boolean => name === member;
    return names.configured.some(isIt) && !membership.nodes().some(isIt);
  }

  /** Does what a tool asks of this node or of a remote node connected to here. */
  order(order: LocalOrder, done: OrderDone): void {
    const { nowMs, options, remotes } = this.#parts;
    const node = "node" in order ? order.node : undefined;
    if (order.order === "reprobe" && order.withRemotes === true) remotes.reprobe();
    if (node === undefined || node === options.nodeName) {
      // What the DC orders is part of its own transition.
      const reason = order.order === "failure-clear" ? "state" : "client";
      // The CIB may not show a loss yet, and a monitor tells its failure only once.
      const spared = (id: string): boolean => {
        const { erases, offline } = cleanupOf(this.#parts.cib, options.nodeName, id);
        return erases === "failure" && offline === null && !remotes.isLost(id);
      };
      const hidesLoss = order.order === "failure-clear" && remotes.isLost(order.resource);
      // The first join has everything probed anyway. Applied after it, this would erase the connections taken over.
      const isEarly = order.order === "reprobe" && !this.#parts.membership.hasJoined;
      if (hidesLoss || isEarly) done(null);
      else this.apply(this.local.order(order, nowMs, spared), reason, done);
      this.#probeDeleted(!stopsOrphansNow(this.#parts, options.nodeName));
    } else if (!remotes.order(node, order, done))
      done(`this node has no connection to remote node ${node}`);
  }

  /** What came of an action or a result here: history first, then the executor. */
  apply(
    outcome: LocalOutcome,
    reason: ChangeReason = "state",
    done: OrderDone | null = null,
  ): void {
    const { changes, effects } = this.#parts;
    const { acknowledge, result } = outcome;
    if (outcome.changes.length > 0) {
      changes.own(result === null ? reason : "history", outcome.changes, result, (applied) => {
        done?.("failure" in applied ? applied.failure.message : null);
      });
    } else done?.(null);
    for (const event of outcome.executor) effects.toExecutor(event);
    if (acknowledge !== null) effects.send({ kind: "acknowledge", ...acknowledge });
  }
}

function markedVacant(start: Element): string {
  start.first("attributes")?.set(FOUND_VACANT, "true");
  return printXml(start);
}

function addressStartIn(element: Element): { resource: string; timeoutMs: number } | null {
  if (element.get("operation") !== "start") return null;
  const action = readAction(element);
  return startsAddress(action)
    ? { resource: action.resource!.id, timeoutMs: action.timeoutMs }
    : null;
}
