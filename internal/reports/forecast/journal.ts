import { activeIn, type GraphAction } from "../../engine/controller/mod.ts";
import { SILENCE_MS } from "../../engine/health/mod.ts";
import {
  type Action,
  type Node,
  type Resource,
  Role,
  Ties,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { withoutInstance } from "../../foundations/base/mod.ts";
import { statesOf } from "../../foundations/cib/mod.ts";
import { liveNodes, resourceName } from "./placement.ts";
import type { Duration, ForecastOutage, ForecastStep } from "./types.ts";
import { type OrderedAction, taskOf } from "./walk.ts";

const TOLD = /^(start|stop|promote|demote|reload.*|migrate_.*|(un)?fence)$/;

/** A service, or its promoted role, goes or comes on a node. */
interface Turn extends Pick<ForecastOutage, "resource" | "part"> {
  node: string;
  comes: boolean;
  /** The other nodes of a service that is active on several. */
  beside: string[];
  /** Since the forecast began. */
  at: Duration;
}

/** The steps of a forecast as they are taken, and the outages that they add up to. */
export class Journal {
  readonly steps: ForecastStep[] = [];
  elapsed: Duration = { expectedMs: 0, longestMs: 0 };
  /** When the fencing of each node has ended. */
  readonly fencedAt = new Map<string, Duration>();
  readonly #turns: Turn[] = [];
  readonly #timesTaken: ReadonlyMap<string, number>;
  #transition = 0;
  /** With `independent-recovery`: from when on any set can act, and when each top-level resource has last done so. */
  #freeAt: Duration = this.elapsed;
  readonly #busyUntil = new Map<string, Duration>();
  /** How long a fencing takes. Unless this is set, it is expected to take no time. */
  fencingTime: ((node: string, working: WorkingSet) => Duration) | null = null;

  constructor(timesTaken: ReadonlyMap<string, number>) {
    this.#timesTaken = timesTaken;
  }

  /** What follows is a new cause, which comes when all before it has ended. */
  beginCause(): void {
    this.#freeAt = this.elapsed;
  }

  /** Time in which the cluster does nothing, because it has not noticed a failure yet. */
  wait(time: Duration): void {
    this.elapsed = added(this.elapsed, time);
  }

  /** A resource ends without being stopped, and with a guest's machine all that runs in it. */
  lose(resource: Resource, node: string): void {
    this.#end(resource, node);
    for (const guest of guestsOf(resource))
      for (const inner of guest.active) this.#end(inner, guest.name);
  }

  #operate(task: string, resource: Resource, node: string, start: Duration, end: Duration): void {
    this.#turn(task, resource, node, task === "stop" || task === "demote" ? start : end);
    if (task !== "stop") return;
    // No step stops what is unmanaged in a guest: it ends with the machine.
    for (const guest of guestsOf(resource))
      for (const inner of guest.active) if (!inner.managed) this.#end(inner, guest.name);
  }

  #end(resource: Resource, node: string): void {
    if (resource.currentRole === Role.promoted) this.#turn("demote", resource, node, this.elapsed);
    this.#turn("stop", resource, node, this.elapsed);
  }

  /** Fencing that a user asks for: it is part of no transition. */
  fence(node: string, timeoutMs: number): void {
    this.#transition += 1;
    this.#step("fence", null, node, []);
    this.elapsed = { ...this.elapsed, longestMs: this.elapsed.longestMs + timeoutMs };
  }

  /** `idle`: actions that take nothing away. */
  transition(
    actions: readonly OrderedAction[],
    working: WorkingSet,
    idle: ReadonlySet<number>,
  ): void {
    this.#transition += 1;
    const owners = new Map(working.actions.map((action) => [action.id, action]));
    const beginOf = this.#beginnings(working);
    const done = new Map<number, { end: Duration; steps: number[] }>();
    const migrated = new Set<Resource | null>();
    for (const { action, inputs } of actions) {
      const before = inputs.flatMap((id) => done.get(id) ?? []);
      const owner = owners.get(action.id);
      const begun = delayed(beginOf(owner), working.properties.get("transition-delay"));
      const ready = before.map(({ end }) => end).reduce(later, begun);
      const start = delayed(ready, startDelayMs(action));
      const end = this.#endOf(action, start, working);
      const [task, resource, node] = [taskOf(action), owner?.resource ?? null, action.node ?? ""];
      let steps = [...new Set(before.flatMap((each) => each.steps))];
      if (action.kind !== "pseudo_event" && TOLD.test(task)) {
        steps = [this.#step(task, resource && resourceName(resource), node, steps)];
        if (task === "fence") this.fencedAt.set(node, end);
        if (task === "migrate_from") migrated.add(resource);
        const isService = resource !== null && !resource.isConnection;
        if (isService && !migrated.has(resource) && !idle.has(action.id)) {
          this.#operate(task, resource, node, start, end);
          if (task === "demote" && recoversByDemotion(resource))
            this.#turn("start", resource, node, end);
        }
      }
      done.set(action.id, { end, steps });
      this.elapsed = later(this.elapsed, end);
      const top = resource?.top(true).id;
      if (top === undefined || resource!.isConnection) this.#freeAt = later(this.#freeAt, end);
      else this.#busyUntil.set(top, later(this.#busyUntil.get(top) ?? end, end));
    }
  }

  /** When the earlier transitions let an action of the next one begin. */
  #beginnings(working: WorkingSet): (action: Action | undefined) => Duration {
    const [all, freeAt, busyUntil] = [this.elapsed, this.#freeAt, new Map(this.#busyUntil)];
    if (busyUntil.size === 0 || !working.properties.get("independent-recovery")) return () => all;
    const ties = new Ties(working);
    return (action) => {
      if (!action?.resource) return all;
      const awaited = [action.resource, ...ties.awaitedBy(action).map(({ first }) => first)];
      return awaited
        .flatMap((each) => ties.setOf(each))
        .flatMap(({ id }) => busyUntil.get(id) ?? [])
        .reduce(later, freeAt);
    };
  }

  outages(): ForecastOutage[] {
    const byService = Map.groupBy(this.#turns, ({ resource, part }) => `${resource} ${part}`);
    return [...byService.values()].flatMap(outagesOf);
  }

  #endOf(action: GraphAction, start: Duration, working: WorkingSet): Duration {
    const { config } = working;
    if (action.kind === "pseudo_event") return start;
    if (taskOf(action) === "fence" && this.fencingTime !== null) {
      const priorityMs = 1000 * (Number(action.parameters["CRM_meta_priority_fencing_delay"]) || 0);
      return added(delayed(start, priorityMs), this.fencingTime(action.node ?? "", working));
    }
    const resource = action.isTakeover && working.resourcesById.get(action.resource!.id);
    const isAskedFor =
      resource && !resource.needsFencing && resource.activeOn.some(({ unclean }) => unclean);
    const tookMs =
      (this.#timesTaken.get(`${action.resource?.id} ${action.operation}`) ?? 0) +
      (isAskedFor ? SILENCE_MS : 0);
    const timeoutMs = action.operation === "stonith" ? config.fencingTimeoutMs : action.timeoutMs;
    return {
      expectedMs: start.expectedMs + tookMs,
      longestMs: start.longestMs + Math.max(tookMs, timeoutMs),
    };
  }

  #step(action: string, resource: string | null, node: string, after: number[]): number {
    const transition = this.#transition;
    return this.steps.push({ action, resource, node, transition, after, anyway: false }) - 1;
  }

  #turn(task: string, resource: Resource, node: string, at: Duration): void {
    const ofRole = task === "promote" || task === "demote";
    if (!ofRole && task !== "start" && task !== "stop") return;
    const whole = resource.top().isClone ? "instance" : "service";
    const comes = task === "start" || task === "promote";
    const twins = ofRole || resource.failed ? [] : liveNodes(resource).map(({ name }) => name);
    this.#turns.push({
      resource: resourceName(resource),
      part: ofRole ? "promoted" : whole,
      node,
      comes,
      beside: twins.filter((name) => name !== node),
      at,
    });
  }
}

/**
 * What is active on several nodes has one role for all, so it is demoted on each. These are the
 * demotions on nodes where it is not promoted; they show only until the transition is recorded.
 */
export function idleDemotions({ actions, cib }: WorkingSet): Set<number> {
  const idle = actions.filter(({ task, resource, node }) => {
    if (task !== "demote" || node === null || resource === null || resource.activeOn.length < 2)
      return false;
    const isPromotedOn = ({ name }: Node): boolean =>
      statesOf(cib, name)
        .flatMap(activeIn)
        .includes(`${withoutInstance(resource.id)} (promoted)`);
    return !isPromotedOn(node) && resource.activeOn.some(isPromotedOn);
  });
  return new Set(idle.map(({ id }) => id));
}

/** With on-fail=demote, a failed instance is neither stopped nor started. */
function recoversByDemotion({ failed, actions }: Resource): boolean {
  return failed && actions.every(({ task, optional }) => task !== "stop" || optional);
}

function guestsOf({ launched }: Resource): Node[] {
  return launched.flatMap(({ connectionOf }) => connectionOf ?? []);
}

/** No start or stop waits for a monitor. */
function startDelayMs({ kind, intervalMs, parameters }: GraphAction): number {
  return kind === "rsc_op" && intervalMs === 0
    ? Number(parameters["CRM_meta_start_delay"]) || 0
    : 0;
}

function delayed({ expectedMs, longestMs }: Duration, delayMs: number): Duration {
  return { expectedMs: expectedMs + delayMs, longestMs: longestMs + delayMs };
}

function added(a: Duration, b: Duration): Duration {
  return { expectedMs: a.expectedMs + b.expectedMs, longestMs: a.longestMs + b.longestMs };
}

function later(a: Duration, b: Duration): Duration {
  return {
    expectedMs: Math.max(a.expectedMs, b.expectedMs),
    longestMs: Math.max(a.longestMs, b.longestMs),
  };
}

/** Pairs each going of one service with its coming back, on the same node if it went there. */
function outagesOf(turns: readonly Turn[]): ForecastOutage[] {
  const all: { outage: ForecastOutage; since: Duration }[] = [];
  const gone = new Set<string>();
  for (const { resource, part, node, comes, beside, at } of turns) {
    if (comes) gone.delete(node);
    else gone.add(node);
    const open = all.filter(({ outage }) => outage.to === null);
    const here = open.find(({ outage }) => outage.from === node);
    if (!comes) {
      if (here === undefined && beside.every((other) => gone.has(other)))
        all.push({ outage: { resource, part, from: node, to: null, duration: null }, since: at });
      continue;
    }
    const ended = part === "service" ? open : here === undefined ? open.slice(0, 1) : [here];
    for (const { outage, since } of ended) {
      outage.to = node;
      outage.duration = {
        expectedMs: Math.max(0, at.expectedMs - since.expectedMs),
        longestMs: Math.max(0, at.longestMs - since.longestMs),
      };
    }
  }
  return all.map(({ outage }) => outage);
}
