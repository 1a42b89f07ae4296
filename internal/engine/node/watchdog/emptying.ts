import { assert, isTrue, Ocf } from "../../../foundations/base/mod.ts";
import { lastOperation, OWN_PROBE, propertiesOf, statesOf } from "../../../foundations/cib/mod.ts";
import { type Element, parseXml } from "../../../foundations/xml/mod.ts";
import {
  findNodeState,
  leftRunning,
  mayArrive,
  NOTHING_FOUND,
  readAction,
  recordedAgent,
  showsRunning,
  stopsWithoutQuorum,
} from "../../controller/mod.ts";
import {
  isService,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../../executor/mod.ts";
import type { Look } from "../../scheduler/mod.ts";
import { isActive } from "../history/running-parameters.ts";
import type { Parts } from "../parts.ts";
import { bringsUp } from "../stray-copies.ts";
import { wasLeftRunning } from "./disarmed.ts";

/**
 * A probe that has found something is repeated after this pause, and so often. The reset comes
 * before that ends.
 */
const AGAIN = { afterMs: 1_000, times: 20 };
/**
 * The news that it has been fenced can reach a node just after its return. It then has to know that
 * it is empty.
 */
const KEPT_MS = 30_000;

/** What the probe of one resource has found. */
interface Finding {
  /** Null if nothing of it is here. */
  doubt: string | null;
  atMs: number;
  tries: number;
}

/** One period in which this node does not hold its lease. */
interface Round {
  number: number;
  /** The scheduler's answer; null until it is there. */
  look: { probes: OperationRequest[]; migrants: string[] } | null;
  findings: Map<string, Finding>;
}

/**
 * Step 3 of the argument in internal/safety.md. A node that does not hold its lease has all its services
 * stopped, and then looks whether they are gone. Only what it has seen since then makes it empty.
 */
export class Emptying {
  readonly #parts: Parts;
  #round: Round | null = null;
  #rounds = 0;
  /** Null while the lease is not held. */
  #heldSinceMs: number | null = null;
  /**
   * The stops since the lease was last held. A resource can run where the scheduler never probes
   * it.
   */
  readonly #stops = new Map<string, OperationRequest>();

  /** This engine has started a service, or has found one or the sign of one. */
  #hasHadServices = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Nothing has run here since a boot, or since an orderly stop of all services. */
  get #isUntouched(): boolean {
    return !this.#hasHadServices && !this.#parts.options.lastEngineLeftServices;
  }

  /**
   * The DC is to stop everything on this side: the watchdog would spare no frozen or demoted
   * service.
   */
  get stopsAll(): boolean {
    const { lease, membership } = this.#parts;
    if (!lease.isInEffect || membership.quorum?.quorate === true) return false;
    return stopsWithoutQuorum(propertiesOf(this.#parts).get("no-quorum-policy"));
  }

  /** Whether this side has to stop everything, and some member has yet to stop a service. */
  get isUrgent(): boolean {
    const { cib, executor, group } = this.#parts;
    if (!this.stopsAll) return false;
    return (
      executor.local.services.length > 0 ||
      group.members.some(({ nodeId }) => leftRunning(findNodeState(cib, String(nodeId))))
    );
  }

  /** Why something may run on this node; null if it is certain that nothing does. */
  doubt(): string | null {
    const { cib, executor, lease, options } = this.#parts;
    const work = this.#work();
    if (work !== null) return work;
    if (options.usesDlm?.()) return "it uses DLM";
    const primitives = cib.first("configuration")?.first("resources")?.descendants("primitive");
    const forced = primitives?.find(({ id }) => options.forcedStarts?.has(id));
    if (forced !== undefined) return `${forced.id} was started by hand`;
    const round = this.#round;
    if (round?.look == null)
      return this.#isUntouched && !allowsMigration(cib)
        ? null
        : "its resources have not been probed";
    const mayRun = this.#mayRun();
    const stops = executor.busy().filter(({ action }) => action === "stop");
    for (const { resource } of this.#probes(round)) {
      const finding = round.findings.get(resource);
      if (finding?.doubt) return finding.doubt;
      // A next DC may repeat a stop that has succeeded, and the probe has to wait for that.
      const isAwaited = finding === undefined && mayRun(resource);
      if (isAwaited && !stops.some((stop) => stop.resource === resource))
        return `the state of ${resource} is not known`;
    }
    const others = [...statesOf(cib), ...lease.livingOn.forgotten.values()].filter(
      ({ id }) => id !== String(options.nodeId),
    );
    const [migrant] = mayArrive(round.look.migrants, others);
    return migrant === undefined ? null : `${migrant} may be migrating to it`;
  }

  /** What this node knows to be running, or on its way. */
  #work(): string | null {
    const { executor } = this.#parts;
    const running = executor.local.services[0] ?? this.#recordedAsRunning()[0];
    if (running !== undefined) return `${running} has not stopped`;
    const busy = executor.busy().find(bringsUp);
    return busy === undefined ? null : `an operation on ${busy.resource} is under way`;
  }

  /** A probe that is under way, or has failed, is no sign of a service where none was started. */
  #recordedAsRunning(): string[] {
    return (this.#isUntouched ? [] : this.#histories())
      .filter((history) => isService(recordedAgent(history)) && showsRunning(history))
      .map(({ id }) => id);
  }

  #histories(): Element[] {
    return this.#parts.executor.local.history().descendants("lrm_resource");
  }

  /**
   * Of which resources only a probe can show that they are not here: those that ran here when the lease ended,
   * and those that have no history. The cluster has counted all others as stopped here before, and would have
   * started them elsewhere. So a disabled resource whose probe hangs costs no reset.
   */
  #mayRun(): (resource: string) => boolean {
    if (this.#isUntouched) return () => false;
    const known = new Set(
      this.#histories()
        .filter(lastOperation)
        .map(({ id }) => id),
    );
    return (resource) => this.#stops.has(resource) || !known.has(resource);
  }

  /** To be called each time that the watchdog is due to be fed. */
  tick(): void {
    const { cib, effects, executor, lease, membership, now, options } = this.#parts;
    if (executor.local.services.length > 0 || wasLeftRunning(this.#parts))
      this.#hasHadServices = true;
    if (!lease.isInEffect || lease.isHeld) {
      this.#heldSinceMs ??= now.monotonicMs;
      this.#stops.clear();
      if (now.monotonicMs - this.#heldSinceMs > KEPT_MS) this.#round = null;
      return;
    }
    if (this.#heldSinceMs !== null) this.#round = null;
    this.#heldSinceMs = null;
    if (this.#round !== null) return this.#probe();
    if (!membership.hasJoined && !options.lastEngineLeftServices) return;
    // While a ring only stands still, nobody stops these services.
    if (membership.quorum?.quorate === true && executor.local.services.length > 0) return;
    this.#round = { number: ++this.#rounds, look: null, findings: new Map() };
    effects.emit({ type: "plan-look", round: this.#rounds, cib, node: options.nodeName });
  }

  /**
   * Takes the scheduler's list of what to probe. Null means that the scheduler has failed, and the
   * node then does not count as empty.
   */
  planned(round: number, look: Look | null): void {
    if (look === null || this.#round?.number !== round) return;
    this.#round.look = { probes: look.probes.map(requestOf), migrants: look.migrants };
    this.#probe();
  }

  /**
   * Discards the probes when an operation begins that can bring a service up, since what they have
   * seen proves nothing any more.
   */
  operationBegins(request: OperationRequest): void {
    if (this.#parts.executor.local.services.length > 0) this.#hasHadServices = true;
    if (!bringsUp(request)) return;
    this.#hasHadServices = true;
    const { isHeld, isInEffect } = this.#parts.lease;
    assert(
      request.action !== "start" || isHeld || !isInEffect,
      "a start has begun without the lease",
    );
    this.#round = null;
  }

  /** To be called when the history has the result. */
  operationEnded({ request }: OperationResult): void {
    if (this.#heldSinceMs !== null && this.#parts.lease.isHeld) return;
    if (request.action === "stop" && isService(request.agent))
      this.#stops.set(request.resource, request);
    this.#probe();
  }

  /** Takes the result of a probe in the background. */
  probed(result: OperationResult): void {
    const { resource, userData, seeksLeftovers } = result.request;
    const round = this.#round;
    if (!seeksLeftovers || round === null || userData !== round.number + OWN_PROBE) return;
    const tries = (round.findings.get(resource)?.tries ?? 0) + 1;
    round.findings.set(resource, {
      doubt: this.#mayRun()(resource) || isActive(result) ? doubtIn(result) : null,
      atMs: this.#parts.now.monotonicMs,
      tries,
    });
    if (this.doubt() === null) this.#parts.watchdog?.due();
  }

  #probes({ look }: Round): OperationRequest[] {
    const all = [...this.#stops.values(), ...(look?.probes ?? [])];
    return [...new Map(all.map((request) => [request.resource, request])).values()];
  }

  /**
   * Stops and probes both have to fit into the watchdog's timeout, so an OCF agent's probe does not wait for other services' stops.
   * A unit's probe does, because a socket or a timer can start it again until then.
   */
  #probe(): void {
    const { effects, executor, now } = this.#parts;
    const round = this.#round;
    // A start can bring up more than its own resource, as with a unit that wants another.
    if (round?.look == null || this.#heldSinceMs !== null || executor.busy().some(bringsUp)) return;
    const later = new Set([
      ...executor.busy().map(({ resource }) => resource),
      ...executor.local.services,
      ...this.#recordedAsRunning(),
    ]);
    const isStopping = this.#work() !== null;
    const isDue = ({ doubt, atMs, tries }: Finding): boolean =>
      doubt !== null && tries < AGAIN.times && now.monotonicMs - atMs >= AGAIN.afterMs;
    // The others could only find a copy that somebody has started by hand, and must not take the needed probes' turn.
    const isNeeded = this.doubt() === null ? () => true : this.#mayRun();
    for (const probe of this.#probes(round)) {
      if (isStopping && probe.agent.class !== "ocf") continue;
      const finding = round.findings.get(probe.resource);
      if (finding === undefined && !isNeeded(probe.resource)) continue;
      if (later.has(probe.resource) || (finding !== undefined && !isDue(finding))) continue;
      const own = {
        userData: round.number + OWN_PROBE,
        inBackground: true,
        seeksLeftovers: true,
      } as const;
      effects.toExecutor({ type: "execute", request: { ...probe, ...PROBE, ...own } });
    }
  }
}

const PROBE = { action: "monitor", intervalMs: 0, startDelayMs: 0, callId: 0 };

function requestOf(xml: string): OperationRequest {
  const parsed = parseXml(xml);
  if (!parsed.ok) throw new Error(`the scheduler's probe cannot be read: ${parsed.error.message}`);
  const { resource, timeoutMs, parameters } = readAction(parsed.value);
  const { id, longId: _, ...agent } = resource!;
  return { ...PROBE, resource: id, agent, timeoutMs, parameters, userData: "" };
}

function allowsMigration(cib: Element): boolean {
  const pairs = cib.first("configuration")?.descendants("nvpair") ?? [];
  return pairs.some((pair) => pair.get("name") === "allow-migrate" && isTrue(pair.get("value")));
}

function doubtIn({ request, status, rc, errno, exitReason }: OperationResult): string | null {
  const hasAnswered = status === OpStatus.DONE || status === OpStatus.NOT_INSTALLED;
  if (hasAnswered && NOTHING_FOUND.has(rc)) return null;
  // As for the scheduler, a node that lacks a secret, or cannot execute the agent, has not started the service.
  if (status === OpStatus.NO_SECRETS || errno !== undefined) return null;
  if (rc === Ocf.ok || rc === Ocf.promoted) return `${request.resource} is running`;
  return `the probe of ${request.resource} has failed${exitReason === "" ? "" : `: ${exitReason}`}`;
}
