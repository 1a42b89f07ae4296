/** Carries out the plan of a drill. */

import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { type Result, shell } from "../../foundations/base/mod.ts";
import {
  DRILL_CONSTRAINT,
  jobBansIn,
  propertiesOf,
  setJobBans,
} from "../../foundations/cib/mod.ts";
import type { Message } from "../../foundations/messages/mod.ts";
import { placementOf, stoppedSince } from "../../reports/forecast/mod.ts";
import {
  firstOf,
  healthOf,
  isUp,
  type Lock,
  lostSince,
  objections,
  type Runner,
  type Site,
  type Snapshot,
  type Step,
  type Store,
  troubleSince,
  until,
  untilChecked,
  WATCH_MS,
  Watch,
} from "../work/mod.ts";
import { type FencingPlan, fencingAction, stepOfFencing } from "./fencing.ts";
import { nameOf, nodeOf } from "./movers.ts";
import { DRILL, type Move, moveText, orderMove, stepOfMove, whyNotMove } from "./moves.ts";

/** How long a replica may take to catch up after the last switchover. */
const REPLICA_MS = 120_000;
/** How long a fenced node may take to boot, rejoin and catch up. */
const REJOIN_MS = 900_000;
/** How long an agent may take to offer an instance for promotion that has just started. */
const PROMOTION_MS = 60_000;
/** How long the cluster may take to notice that a fenced node is gone. */
const NOTICE_MS = 120_000;

/** Ends a drill. The message says what went wrong. */
export class DrillFailure extends Error {}

export interface DrillSite extends Site, Runner {
  store: Store;
  /** Null, or why the fencing has failed. */
  fence(request: {
    node: string;
    action: "off" | "reboot";
    timeoutS: number;
  }): Promise<string | null>;
  print(line: string): void;
  printOutages(begunMs: number, fenced?: string): Promise<void>;
  showingProgress<T>(waiting: Promise<T>): Promise<T>;
}

type Lacks = (now: Snapshot) => string | null;

export class Drill {
  readonly #site: DrillSite;
  readonly #before: Snapshot;
  readonly #lock: Lock;
  /** The node whose loss is intended. */
  #fenced: string | undefined;
  /**
   * The target of a move that must be finished. Letting go earlier would turn a half-made
   * switchover back.
   */
  #target: string | null = null;
  /** What was last printed about a check that has not passed. */
  #unhealthy: string | null = null;

  constructor(site: DrillSite, before: Snapshot, lock: Lock) {
    this.#site = site;
    this.#before = before;
    this.#lock = lock;
  }

  async move(moves: Move[], recoveryMs: number = REPLICA_MS): Promise<void> {
    const [site, lock] = [this.#site, this.#lock];
    const letGo = (): Promise<Result<null>> => lock.edit((cib) => setJobBans(cib, DRILL, [], 0));
    await lock.keep((cib) => jobBansIn(cib, DRILL));
    try {
      for (const [index, move] of moves.entries()) {
        const start = await this.#clearance(stepOfMove(move), recoveryMs, (now) =>
          whyNotMove(now, move),
        );
        site.print(`[${index + 1}/${moves.length}] Moving ${moveText(move)}`);
        await this.#moveOne(move, start, recoveryMs).catch(async (failure: unknown) => {
          throw (await this.#turnBack(move, start)) ?? failure;
        });
        if (moves[index + 1]?.mover !== move.mover) await letGo();
      }
      await this.#recovery(recoveryMs);
    } finally {
      // The DC may delete it at the same moment, which fails the first attempt.
      if (!(await letGo()).ok && !(await letGo()).ok)
        site.print(
          `The constraint ${DRILL_CONSTRAINT} could not be removed now. It expires within ${Math.round((lock.leaseEndMs() - site.nowMs()) / 1000)} s, and the cluster then deletes it.`,
        );
    }
  }

  async #moveOne(move: Move, start: Snapshot, recoveryMs: number): Promise<void> {
    const begunMs = this.#site.nowMs();
    const written = await this.#lock.edit((cib) => orderMove(cib, move, this.#lock.leaseEndMs()));
    if (!written.ok)
      throw new DrillFailure(
        `the constraint ${DRILL_CONSTRAINT} could not be written: ${written.error.trim()}`,
      );
    this.#target = move.to;
    const movers = [move.mover, ...move.followers];
    const promotes = movers.some(({ promoted }) => promoted);
    const missing: Lacks = ({ working, cib }) => {
      if (jobBansIn(cib, DRILL).length === 0)
        throw new DrillFailure(
          `the constraint ${DRILL_CONSTRAINT} was deleted, as happens when ${move.to} has a fault or the drill stalls; see 'muster status'`,
        );
      const late = movers.find((each) => nodeOf(each, placementOf(working)) !== move.to);
      return late === undefined
        ? lostService(this.#before.working, working)
        : `${nameOf(late)} did not arrive on ${move.to}; see '${shell`pcs resource explain ${late.id}`}'`;
    };
    await this.#wait(missing, promotes ? PROMOTION_MS : 0).finally(() =>
      this.#site.printOutages(begunMs),
    );
    // After a promotion, the agents need a while to give the new primary the best score.
    if (!promotes) this.#target = null;
    // The constraint keeps the service from all other nodes, so it must not outlast the service's stay.
    const stays: Lacks = (now) => {
      if (missing(now) === null) return null;
      throw new DrillFailure(
        lostService(start.working, now.working) ?? `not all services stayed on ${move.to}`,
      );
    };
    await this.#proof(start, stays, recoveryMs);
    this.#target = null;
  }

  /**
   * The cluster moves nothing on a guess, but the drill knows where a service that now misses its
   * check has worked.
   */
  async #turnBack({ mover, followers, from }: Move, start: Snapshot): Promise<DrillFailure | null> {
    const [site, lock] = [this.#site, this.#lock];
    const now = await site.look();
    if (now === null || mover.promoted) return null;
    const ids = new Set([mover, ...followers].flatMap(({ primitives }) => primitives));
    const unproved = new Watch(start.working).unproved(now.working, site.elapsedMs(), ids);
    const miss = firstOf(unproved.filter(isMiss));
    const isBack = ({ working }: Snapshot): boolean => nodeOf(mover, placementOf(working)) === from;
    if (miss === null || isBack(now)) return null;
    // After a failed start, the service has only just come to a third node.
    const why = troubleSince(start.facts, now.facts) ?? miss;
    const written = await lock.edit((cib) =>
      orderMove(cib, { mover, to: from }, lock.leaseEndMs()),
    );
    if (!written.ok) return null;
    const lacks: Lacks = (later) => (later.idle && isBack(later) ? null : "it has not arrived");
    const back = await site.showingProgress(until(site, lacks, { withinMs: 0 }));
    return new DrillFailure(
      `${why}; ${nameOf(mover)} ${back.ok ? "was" : "could not be"} moved back to ${from}`,
    );
  }

  /** With `recoveryMs` null, it ends after the failover and does not wait for the node. */
  async fence(plan: FencingPlan, recoveryMs: number | null = REJOIN_MS): Promise<void> {
    const [site, { node, stranded, staysOff }] = [this.#site, plan];
    const start = await this.#clearance(stepOfFencing(plan), 0);
    const begunMs = site.nowMs();
    // As in a real failure: the action and the timeout are the cluster's own.
    const action = fencingAction(start.working);
    const timeoutS = Math.ceil(
      propertiesOf({ cib: start.cib, nowMs: begunMs }).get("stonith-timeout") / 1000,
    );
    site.print(`Fencing ${node} (${action})`);
    this.#fenced = node;
    const failure = await site.showingProgress(site.fence({ node, action, timeoutS }));
    if (failure !== null) throw new DrillFailure(`${node} could not be fenced: ${failure}`);
    site.print(`  the fencing succeeded after ${((site.nowMs() - begunMs) / 1000).toFixed(1)} s`);
    const stays: Lacks = ({ working }) =>
      sessionOf(working, node) !== sessionOf(start.working, node)
        ? null
        : `${node} is still in the cluster, although its fence device reported success; check which machine the device controls`;
    await this.#wait(stays, NOTICE_MS);
    const missing: Lacks = ({ working }) => lostService(start.working, working, stranded);
    const after = await this.#wait(missing, PROMOTION_MS).finally(() =>
      site.printOutages(begunMs, node),
    );
    if (recoveryMs !== null && !isUp(after.facts, node))
      site.print(
        `Waiting up to ${recoveryMs / 1000} s for ${node} to rejoin.${staysOff ? " Power it on now." : ""} If the cluster does not start when it boots, start it there.`,
      );
    const proved = await this.#proof(start, missing, recoveryMs ?? REPLICA_MS);
    if (recoveryMs !== null) await this.#recovery(recoveryMs, proved);
  }

  /**
   * Waits until the gate allows the step. Replicas get time to catch up, but a finding of the check
   * ends the wait, since it does not pass by itself.
   */
  async #clearance(step: Step, withinMs: number, more: Lacks = () => null): Promise<Snapshot> {
    const lacks: Lacks = (now) =>
      firstOf(objections(now, { ...step, job: this.#lock })) ?? more(now);
    await this.#wait(lacks, withinMs);
    return this.#wait(lacks, 0, untilChecked);
  }

  /**
   * What a step still lacks. That includes the proof that the services which have started since
   * `start` do work.
   */
  #proof(
    start: Snapshot,
    lacks: Lacks,
    withinMs: number,
    loop?: typeof untilChecked,
  ): Promise<Snapshot> {
    const watch = new Watch(start.working);
    const begunMs = this.#site.elapsedMs();
    const unproved: Lacks = ({ working }) => {
      const all = watch.unproved(working, this.#site.elapsedMs());
      const unhealthy = firstOf(all.filter(isMiss));
      const seconds = Math.round((this.#site.elapsedMs() - begunMs) / 1000);
      // The outage that was printed has ended with the start, but clients may have to wait longer.
      if (unhealthy !== this.#unhealthy)
        this.#site.print(`  ${unhealthy ?? `the check passed after another ${seconds} s`}`);
      this.#unhealthy = unhealthy;
      return unhealthy ?? firstOf(all);
    };
    const both: Lacks = (now) => {
      const lacking = lacks(now);
      return unproved(now) ?? lacking;
    };
    return this.#wait(both, withinMs + WATCH_MS, loop);
  }

  async #recovery(withinMs: number, start: Snapshot = this.#before): Promise<void> {
    const lacks: Lacks = (now) => {
      const why = firstOf(lostSince(healthOf(this.#before), now, this.#fenced));
      return why && `after ${withinMs / 1000} s, the cluster is not as healthy as before: ${why}`;
    };
    await this.#proof(start, lacks, withinMs, untilChecked);
  }

  /**
   * Waits until the cluster is idle and lacks nothing. Throws at the first failure or an
   * interruption.
   */
  async #wait(
    lacks: Lacks,
    withinMs: number,
    loop: typeof untilChecked = until,
  ): Promise<Snapshot> {
    const [site, target] = [this.#site, this.#target];
    const guarded: Lacks = (now) => {
      if (target === null && site.isInterrupted()) throw new DrillFailure("it was interrupted");
      const trouble = troubleSince(this.#before.facts, now.facts, (node) =>
        target === null || now.idle ? node !== this.#fenced : node === target,
      );
      if (trouble !== null) throw new DrillFailure(trouble);
      return now.idle ? lacks(now) : "the cluster is still busy";
    };
    const met = await site.showingProgress(loop(site, guarded, { withinMs }));
    if (!met.ok) throw new DrillFailure(met.error);
    return met.value;
  }
}

function isMiss({ code }: Message): boolean {
  return code === "work.not-healthy" || code === "work.unreached";
}

/** Changes when a node leaves the cluster, also if it is back already. A remote node has only the number of its connection. */
function sessionOf({ cib, nodesByName }: WorkingSet, node: string): string {
  const state = cib
    .first("status")
    ?.elements("node_state")
    .find((each) => each.get("uname") === node);
  return `${nodesByName.get(node)?.online} ${state?.get("crmd")} ${state?.get("connection_serial")}`;
}

function lostService(before: WorkingSet, after: WorkingSet, excused: string[] = []): string | null {
  const lost = stoppedSince(placementOf(before).values(), placementOf(after));
  const name = lost.find((each) => !excused.includes(each));
  return name === undefined
    ? null
    : `${name} no longer runs; see '${shell`pcs resource explain ${name.split(" ")[0]!}`}'`;
}
