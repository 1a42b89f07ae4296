/** Carries out an order, stage by stage. It may die at any point: its bans and its lock expire. */
import { healthCheckOf, jobBansIn, setJobBans } from "../../foundations/cib/mod.ts";
import { isAtRest } from "../../reports/forecast/mod.ts";
import {
  factsOf,
  failuresOf,
  failuresSince,
  failureText,
  historyOf,
  type Operation,
  partsOf,
  resourcesDown,
} from "../../reports/status/mod.ts";
import {
  amend,
  fencedSince,
  firstOf,
  type Lock,
  ReachWatch,
  type Snapshot,
  troubleSince,
  until,
  WATCH_MS,
  withLock,
} from "../work/mod.ts";
import { type DailySite, NotStarted, type Stage } from "./order.ts";
import { type Ending, judge, type Outcome } from "./outcome.ts";
import { lockScope, type Preview, runCommandOf } from "./preview.ts";
import { AGENT_MS } from "./trial.ts";

/** How long a cluster that seems to be at rest may take to notice a change. */
const NOTICE_MS = 5_000;
/** Three copies are then still done within the usual wait. */
const LONGEST_WATCH_MS = 120_000;

/** The time is up, or the user has interrupted the command. */
class GivenUp extends Error {}

/** Something has failed that ends a stage. */
class Trouble extends Error {}

/** The gate has been asked. Throws `NotStarted` if nothing was changed. */
export function carryOut(
  site: DailySite,
  before: Snapshot,
  preview: Preview,
  options: { waitS: number; force: boolean },
): Promise<Outcome> {
  return new Run(site, before, preview, options.waitS).toItsEnd(options.force);
}

class Run {
  readonly #site: DailySite;
  readonly #before: Snapshot;
  readonly #preview: Preview;
  readonly #endMs: number;
  /** The results from before the order. The status leaves out some failures of a resource in maintenance, but its history has them. */
  readonly #known: readonly Operation[];
  /** A fencing erases its node's failures, so they are collected on the way. */
  readonly #ending: Ending = {
    failures: [],
    caused: [],
    fenced: [],
    isSettled: false,
    isAlone: false,
  };
  #last: Snapshot | null;
  #stage: Stage | undefined;

  constructor(site: DailySite, before: Snapshot, preview: Preview, waitS: number) {
    this.#site = site;
    this.#before = before;
    this.#preview = preview;
    this.#last = before;
    this.#known = [...before.facts.failures, ...historyOf(before.cib)];
    this.#endMs = site.elapsedMs() + 1000 * waitS;
  }

  async toItsEnd(force: boolean): Promise<Outcome> {
    const [site, ending, { order, touched }] = [this.#site, this.#ending, this.#preview];
    try {
      // One write needs no lock, so that a script can end the standby of all nodes at once.
      if (order.stages.some(({ bans, act }) => bans?.length || act)) {
        const request = { store: site.env.cib, runner: site, kind: order.verb, force };
        const ran = await withLock({ ...request, ...lockScope(order, touched) }, (lock) =>
          this.#locked(lock),
        );
        if (!ran.ok)
          throw new NotStarted(`not started: ${ran.error}. To go ahead all the same, add --force`);
      } else await this.#stages();
      await this.#wait((now) => this.#awaitedAgent(now), AGENT_MS);
      if (!ending.failed) await this.#awaitReach();
      ending.isSettled = this.#last !== null;
    } catch (error) {
      if (!(error instanceof GivenUp)) throw error;
      ending.givenUp = { isInterrupted: site.isInterrupted(), isEarly: this.#stage !== undefined };
      ending.isSettled = (await this.#look())?.idle === true;
    }
    return judge(this.#before, this.#last, this.#preview, ending);
  }

  async #locked(lock: Lock): Promise<void> {
    await lock.keep((cib) => jobBansIn(cib, lock));
    try {
      await this.#stages(lock);
      await this.#keepUnmigrated(lock);
    } finally {
      const release = (): ReturnType<Lock["edit"]> =>
        lock.edit((cib) => setJobBans(cib, lock, [], 0));
      // The DC may delete a ban at the same moment, which fails the first attempt.
      if (!(await release()).ok && !(await release()).ok)
        this.#site.print(
          "The command's constraints could not be removed now. They expire by themselves.",
        );
    }
  }

  async #stages(lock?: Lock): Promise<void> {
    const { stages } = this.#preview.order;
    for (const [at, stage] of stages.entries()) {
      this.#stage = stage;
      if (stage.title !== undefined) this.#site.print(stage.title);
      const refusal = await this.#begin(stage, lock);
      if (refusal !== null && at === 0) throw new NotStarted(`not started: ${refusal.trim()}`);
      const why = refusal?.trim() ?? (await stage.act?.(this.#site)) ?? (await this.#prove(stage));
      if (why === null) continue;
      const begun = stages.slice(0, at + 1).map(({ node }) => node);
      const spared = stages.flatMap(({ node }) =>
        node === undefined || begun.includes(node) ? [] : node,
      );
      this.#ending.failed = { stage, why, spared: [...new Set(spared)] };
      await stage.takeBack?.(this.#site);
      break;
    }
    this.#stage = undefined;
  }

  /** Null, or why the cluster has refused the stage's change. */
  async #begin(stage: Stage, lock?: Lock): Promise<string | null> {
    const { env, complain } = this.#site;
    const { bans = [], change, command } = stage;
    const write = lock?.edit ?? ((edit) => amend(env.cib, edit));
    const epoch = async (): Promise<number> => {
      const read = change || command ? await env.cib.read() : null;
      return Number(read?.ok ? read.value.get("epoch") : Number.NaN);
    };
    let earlier = await epoch();
    const edit: Parameters<Lock["edit"]>[0] = (cib) => {
      if (lock) setJobBans(cib, lock, bans, lock.leaseEndMs());
      change?.(cib);
    };
    let written = await write(edit);
    if (!written.ok && lock) written = await write(edit);
    if (!written.ok) return written.error;
    if (command && lock) earlier = await epoch();
    const failure = await runCommandOf(stage, env, complain);
    if (failure === null && stage.done) this.#site.print(stage.done);
    if ((await epoch()) === earlier + 1) this.#ending.change = earlier + 1;
    return failure;
  }

  /** Null, or why the stage has failed. A failed operation ends it only at rest, so that no switch is left half made. */
  async #prove({ lacks, patienceMs = NOTICE_MS, watched }: Stage): Promise<string | null> {
    if (lacks === undefined) return null;
    const trouble = ({ facts, idle }: Snapshot): string | null => {
      const [failure] = idle ? this.#ending.caused : [];
      const ofNodes = troubleSince({ ...this.#before.facts, failures: facts.failures }, facts);
      return failure ? failureText(failure) : ofNodes;
    };
    const why = await this.#wait(lacks, patienceMs, trouble);
    if (why !== null || watched === undefined) return why;
    const watchMs = this.#watchMs();
    this.#site.print(`Watching ${watched} for ${watchMs / 1000} s.`);
    return this.#wait(lacks, patienceMs, trouble, watchMs);
  }

  /** A health check that runs seldom needs longer to fail once. */
  #watchMs(): number {
    const configuration = this.#before.cib.first("configuration");
    const needed = this.#preview.touched.map((id) => {
      const primitive = configuration?.byId(id, "primitive");
      const check = primitive ? healthCheckOf(primitive) : null;
      return check?.ok
        ? 1000 * Math.ceil((check.value.intervalMs + check.value.timeoutMs) / 1000 + 1)
        : 0;
    });
    return Math.min(LONGEST_WATCH_MS, Math.max(WATCH_MS, ...needed));
  }

  /**
   * While a job's ban names it, the cluster leaves a guest alone whose migration has failed, instead of restarting it.
   * New probes then show where it runs: first on the target, so that no second copy is started meanwhile.
   */
  async #keepUnmigrated(lock: Lock): Promise<void> {
    const { failed, caused } = this.#ending;
    const isBlocked = ({ resource }: Operation): boolean =>
      partsOf(this.#last!.facts, [resource]).some(({ managed }) => !managed);
    const stuck = this.#last
      ? caused.filter((each) => each.action === "migrate_to" && isBlocked(each))
      : [];
    if (failed === undefined || stuck.length === 0) return;
    const bans = stuck.map(({ resource, node }) => ({ resource, except: [node] }));
    await lock.edit((cib) => setJobBans(cib, lock, bans, lock.leaseEndMs()));
    const targets = [...new Set(failed.stage.bans?.flatMap(({ except }) => except))];
    for (const nodesOf of [() => targets, ({ node }: Operation) => [node]]) {
      for (const each of stuck)
        for (const node of nodesOf(each)) {
          const command = [
            "crm_resource",
            "--refresh",
            "--resource",
            each.resource,
            "--node",
            node,
          ];
          await runCommandOf({ command }, this.#site.env);
        }
      await this.#wait(() => null, NOTICE_MS, undefined, NOTICE_MS / 2);
    }
  }

  /** It does not move the service back: that would switch a database twice, and a slow provider might then route to the wrong node. */
  async #awaitReach(): Promise<void> {
    const [site, touched] = [this.#site, new Set(this.#preview.touched)];
    const watch = new ReachWatch(this.#before.working);
    let hasTold = false;
    const lacks = ({ working }: Snapshot): string | null => {
      const all = watch.unproved(working, site.elapsedMs(), touched);
      const why = firstOf(all.filter(({ code }) => code === "work.unreached"));
      if (why !== null && !hasTold) site.print(`${why}. Waiting for the network to follow.`);
      hasTold ||= why !== null;
      return firstOf(all);
    };
    if (this.#last !== null && lacks(this.#last) !== null) await this.#wait(lacks, WATCH_MS);
  }

  /** An idle cluster may still wait for an agent's promotion score. */
  #awaitedAgent({ facts, cib, time }: Snapshot): string | null {
    const isIdle = partsOf(facts, this.#preview.touched).some(
      ({ serving, disabled }) => !serving && !disabled,
    );
    const awaits = isIdle && !this.#ending.failed && resourcesDown(cib, time).awaitsAgent;
    return awaits ? "an agent has yet to set a score" : null;
  }

  /** Null once the touched resources are at rest and lack nothing. Otherwise what they lack, or the `trouble`. */
  async #wait(
    lacks: (now: Snapshot) => string | null,
    withinMs: number,
    trouble: (now: Snapshot) => string | null = () => null,
    steadyMs = 0,
  ): Promise<string | null> {
    const site = this.#site;
    const look = async (): Promise<Snapshot | null> => {
      if (site.isInterrupted() || site.elapsedMs() >= this.#endMs) throw new GivenUp();
      const now = await this.#look();
      const why = now && trouble(now);
      if (why !== null) throw new Trouble(why);
      return now;
    };
    // A look at a busy cluster has waited already, and each further pause would prolong an outage.
    const pause = async (ms: number): Promise<void> =>
      this.#last?.idle === false ? undefined : site.pause(ms);
    const lacking = (now: Snapshot): string | null =>
      now.idle ? lacks(now) : "the cluster is still busy";
    try {
      const met = await until({ ...site, look, pause }, lacking, { withinMs, steadyMs });
      return met.ok ? null : met.error;
    } catch (error) {
      if (error instanceof Trouble) return error.message;
      throw error;
    }
  }

  /** `idle` is true as soon as the touched resources are at rest, and their health checks have answered. */
  async #look(): Promise<Snapshot | null> {
    const seen = await this.#site.look();
    this.#last = seen;
    if (seen === null) return null;
    // The facts were read a moment before the CIB, and must not be older than the rest that it shows.
    const { services, resources } = factsOf(seen.working, "");
    const now = {
      ...seen,
      facts: { ...seen.facts, services, resources, failures: failuresOf(seen.working) },
    };
    const { touched, prediction } = this.#preview;
    const { failures, caused, fenced } = this.#ending;
    const fresh = failuresSince([...this.#known, ...failures], now.facts.failures);
    failures.push(...fresh);
    caused.push(...fresh.filter((each) => this.#hasCaused(each)));
    fenced.push(
      ...fencedSince(this.#before.facts, now.facts).filter((node) => !fenced.includes(node)),
    );
    const isStarting = partsOf(now.facts, touched).some(({ checks = [], instances }) =>
      checks.some(
        ({ state, node }) => state === "starting" && instances.some((each) => each.node === node),
      ),
    );
    // The scheduler cannot decide on the part of a CIB that the ACLs leave, and then there is no forecast either.
    const isResting =
      now.idle || (prediction.forecast !== null && isAtRest(now.cib, now.time, touched));
    this.#ending.isAlone = now.idle && now.facts.job === undefined;
    this.#last = { ...now, idle: isResting && !isStarting };
    return this.#last;
  }

  /** A person often moves or restarts a service because it keeps failing. Its monitor's failure there is no news. */
  #hasCaused({ resource, node, action }: Operation): boolean {
    if (!this.#preview.touched.includes(resource)) return false;
    const wasThere = partsOf(this.#before.facts, [resource]).some(({ instances }) =>
      instances.some((each) => each.node === node),
    );
    const isWatched = this.#stage?.watched !== undefined && (this.#stage.node ?? node) === node;
    return action !== "monitor" || !wasThere || isWatched;
  }
}
