/**
 * A stray copy is a service that somebody else has started on a node where the cluster keeps it stopped.
 * This node looks for them with probes of its own. Only a probe that finds a copy is recorded, and the
 * scheduler then decides what to stop (scheduler/safety/strays.ts).
 */
import { canonicalAddress, isTrue, localTime } from "../../foundations/base/mod.ts";
import {
  holdersOf,
  inherited,
  localDate,
  memberRuleInput,
  OWN_PROBE,
  type RuleInput,
} from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import {
  changesState,
  isAddedByCluster,
  isConnection,
  isService,
  type OperationRequest,
  type OperationResult,
  OpStatus,
  unitName,
} from "../executor/mod.ts";
import { wentAsHoped } from "./history/operation-records.ts";
import { isActive, isProbe } from "./history/running-parameters.ts";
import type { Parts } from "./parts.ts";
import { isWatched } from "./watched-services.ts";

/** After a failure, the probes begin with the shortest pause, and become rarer until they end. */
const AFTER_FAILURE = { leastPauseMs: 2_000, mostPauseMs: 60_000, forMs: 3_600_000 };
/** The machine may report what an operation has started this long after the operation has ended. */
const LATE_NEWS_MS = 250;

interface Known {
  /** The DC's last probe. A resource that the DC does not probe on this node is not probed unasked either. */
  probe: OperationRequest;
  /** A monitor has failed since the last start. */
  failed: boolean;
  /** When it was stopped after that failure, on the monotonic clock. */
  stoppedMs: number;
}

export class StrayCopies {
  readonly #parts: Parts;
  readonly #known = new Map<string, Known>();
  #lastStartMs = -Infinity;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Forgets the resources that are no longer configured. */
  configure(): void {
    const configured = new Set(this.#primitives().map(({ id }) => id));
    for (const id of this.#known.keys()) if (!configured.has(id)) this.#known.delete(id);
  }

  /** To be called with the result of each operation that the DC has asked for. */
  follow(result: OperationResult): void {
    const { request, status } = result;
    const { resource, agent, action } = request;
    const { effects, now, options } = this.#parts;
    if (status === OpStatus.CANCELLED || agent.class === "stonith" || isConnection(agent)) return;
    // The cluster knows the state of the resource again, whatever was started by hand before.
    if (isProbe(request) || changesState(request)) options.forcedStarts?.delete(resource);
    if (bringsUp(request)) this.#lastStartMs = now.monotonicMs;
    const known = this.#known.get(resource);
    if (isProbe(request)) {
      this.#known.set(resource, { failed: false, stoppedMs: 0, ...known, probe: request });
    } else if (known === undefined) return;
    else if (action === "monitor") known.failed ||= !wentAsHoped(result);
    else if (action === "start") known.failed = false;
    else if (action === "stop" && known.failed) {
      known.stoppedMs = now.monotonicMs;
      effects.setTimer(`stray:${resource}`, AFTER_FAILURE.leastPauseMs);
    }
  }

  /** The monitor may have fallen into the pause of a job that is going to start the service again. */
  timer(resource: string): void {
    const known = this.#known.get(resource);
    if (known?.failed !== true) return;
    const { leastPauseMs, mostPauseMs, forMs } = AFTER_FAILURE;
    const sinceMs = this.#parts.now.monotonicMs - known.stoppedMs;
    const pauseMs = Math.round(Math.min(mostPauseMs, Math.max(leastPauseMs, sinceMs / 4)));
    if (sinceMs < forMs) this.#parts.effects.setTimer(`stray:${resource}`, pauseMs);
    // The last probe may still be running.
    if (this.#parts.executor.busy().some((request) => request.resource === resource)) return;
    this.#probeWhere(
      () => true,
      this.#primitives().filter(({ id }) => id === resource),
    );
  }

  unitStarted(unit: string): void {
    if (this.#isOwnWork()) return;
    const isUnit = ({ agent }: OperationRequest): boolean =>
      agent.class !== "ocf" && unitName(agent.type) === unit;
    this.#probeWhere(isUnit);
  }

  addressAdded(address: string): void {
    if (this.#isOwnWork()) return;
    this.#probeWhere(({ parameters }) =>
      Object.values(parameters).some((value) => canonicalAddress(value) === address),
    );
  }

  /** Takes the result of one of this node's own probes. */
  probed(result: OperationResult): void {
    const { effects, executor } = this.#parts;
    const { resource } = result.request;
    if (!isActive(result) || !this.#shouldBeStopped(resource)) return;
    effects.log(
      "warning",
      `${resource} is running on this node, although the cluster has not started it here`,
    );
    executor.apply(executor.local.recordStray(result));
  }

  /** One of the cluster's own starts may bring up a unit that it depends on. Stopping that would undo the start. */
  #isOwnWork(): boolean {
    const { executor, now } = this.#parts;
    return now.monotonicMs - this.#lastStartMs < LATE_NEWS_MS || executor.busy().some(bringsUp);
  }

  #shouldBeStopped(resource: string): boolean {
    const { executor, group, leaving, options } = this.#parts;
    if (!group.synced || leaving.stopping || !executor.local.isStopped(resource)) return false;
    if (options.forcedStarts?.has(resource)) return false;
    // A monitor with role=Stopped does this work already, and a probe would take its place in the history.
    return !executor.isMonitored(resource) && isWatched(this.#parts, options.nodeName, resource);
  }

  #probeWhere(
    isMeant: (probe: OperationRequest) => boolean,
    primitives: Element[] = this.#primitives(),
  ): void {
    const { cib, effects, nowMs, options, timeZone } = this.#parts;
    const date = localDate(localTime(nowMs, timeZone));
    const input = memberRuleInput(cib, options.nodeName, date, { transient: true });
    for (const primitive of primitives) {
      const last = this.#known.get(primitive.id)?.probe;
      const request = last === undefined ? null : currentProbe(last, primitive, input);
      if (request !== null && isMeant(request) && this.#shouldBeStopped(primitive.id))
        effects.toExecutor({ type: "execute", request });
    }
  }

  #primitives(): Element[] {
    return (
      this.#parts.cib.first("configuration")?.first("resources")?.descendants("primitive") ?? []
    );
  }
}

/** A stop is none of these, and may be repeated by a next DC after it has succeeded. */
export function bringsUp(request: OperationRequest): boolean {
  return changesState(request) && request.action !== "stop" && isService(request.agent);
}

/**
 * The DC's last probe, with the parameters as they are configured now. Null for a resource that migrates
 * live, because that arrives on a node before the DC has sent the node any operation.
 */
function currentProbe(
  last: OperationRequest,
  primitive: Element,
  input: RuleInput,
): OperationRequest | null {
  const holders = holdersOf(primitive);
  const defaults = primitive.ancestor("configuration")?.elements("rsc_defaults") ?? [];
  if (isTrue(inherited([...holders, ...defaults], "meta_attributes", input).get("allow-migrate")))
    return null;
  const parameters = Object.fromEntries([
    ...inherited(holders, "instance_attributes", input),
    ...Object.entries(last.parameters).filter(([name]) => isAddedByCluster(name)),
  ]);
  return { ...last, parameters, startDelayMs: 0, userData: `0${OWN_PROBE}`, inBackground: true };
}
