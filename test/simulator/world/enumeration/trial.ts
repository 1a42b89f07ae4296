/**
 * Plays one sequence. Beside what the checkers watch all the time, three things have to hold:
 * a stop of the engine ends; the services serve while no more than one machine is harmed; and in the end all is whole.
 */
import { timelineOf } from "../../../unit/resource-agents/postgresql/world/postgres.ts";
import { POSTGRES } from "../database.ts";
import { type Outcome, outcomeOf } from "../outcome.ts";
import { machines } from "../stage.ts";
import { EVENTS } from "./events.ts";
import { type Occurrence, partsOf, type Sequence } from "./sequences.ts";
import { Site } from "./site.ts";

/** Longer than a hung database takes to be noticed and killed, with a fencing after that. */
const PATIENCE_MS = 300_000;
/** A reset may still be due, or a standby not be vouched for yet, when the cluster first looks whole. */
const CALM_MS = 12_000;
const LOOK_MS = 1_000;
const UNFIT_WINNER = "L95: a node with a full disk has won a split";

/** `cib` is that of the sequence's cluster. */
export function trySequence(sequence: Sequence, cib: string): Outcome {
  const site = new Site(sequence, cib);
  try {
    new Trial(site).play(sequence.events);
  } catch (error) {
    if (!(error instanceof TwoSides)) throw error;
  }
  return outcomeOf(site.cluster, site.checkers);
}

/** Ends a sequence that has met the known limit L140, which is counted. */
class TwoSides extends Error {}

class Trial {
  readonly #site: Site;
  readonly #ends = new Map<Occurrence, () => void>();
  /** Whom the events have harmed since all was last whole. */
  readonly #harmed = new Set<string>();
  #primary: string | undefined;
  #promotion = { timeline: 0, atMs: 0 };

  constructor(site: Site) {
    this.#site = site;
  }

  play(events: Occurrence[]): void {
    const moments = events
      .flatMap((event) => [
        { at: event.from, act: () => this.#begin(event) },
        ...(event.until === null ? [] : [{ at: event.until, act: () => this.#end(event) }]),
      ])
      .sort((a, b) => a.at - b.at);
    this.#becomeWhole("at its start");
    let last = 0;
    for (const { at, act } of moments) {
      this.#pass(1000 * (at - last));
      last = at;
      act();
      this.#site.checkers.lookClosely();
    }
    this.#becomeWhole("after the last event");
  }

  #begin(event: Occurrence): void {
    const { cluster } = this.#site;
    const { name, node } = partsOf(event.what);
    const { begin, harms = node } = EVENTS[name]!;
    cluster.note("-", "fault", event.what);
    const standbys = cluster.machines.flatMap((each) =>
      each.name === this.#primary ? [] : each.name,
    );
    // An earlier event can have harmed a node that it did not strike: that which has lost the arbitrator's vote, or the only
    // standby of a primary that was just promoted again, and does not vouch for it yet.
    for (const { name: other, engine } of cluster.machines)
      if (engine?.quorum?.quorate === false) this.#harmed.add(other);
    if (standbys.length === 1 && cluster.elapsedMs - this.#promotion.atMs < CALM_MS)
      this.#harmed.add(standbys[0]!);
    for (const party of harms === "standby" ? standbys : [harms]) this.#harmed.add(party);
    const end = begin(this.#site, node);
    if (event.until !== null) this.#ends.set(event, end);
  }

  /** The judging comes first, so that the end of a fault does not hide what the cluster has failed to do. */
  #end(event: Occurrence): void {
    const site = this.#site;
    const { name, node } = partsOf(event.what);
    if (EVENTS[name]!.stops) {
      const isOver = (): boolean => machines(site, [node]).every(({ engine }) => !engine?.stopping);
      if (!this.#await(isOver)) site.checkers.lesser(`${event.what} hangs`);
    }
    if (!this.#await(() => !this.#mustServe || site.down.length === 0) && !this.#hasUnfitWinner())
      site.checkers.lesser(
        `${site.down.join(" and ")} stays down, although only ${[...this.#harmed]} is harmed`,
      );
    site.cluster.note("-", "mended", event.what);
    this.#ends.get(event)!();
    this.#ends.delete(event);
  }

  get #mustServe(): boolean {
    return this.#harmed.size <= 1 && !this.#harmed.has("everybody") && !this.#harmed.has("all");
  }

  /** The arbitrator knows nothing of disks, so it may give the vote to a node that cannot record a promotion. */
  #hasUnfitWinner(): boolean {
    const { cluster, down } = this.#site;
    const [winner, ...others] = cluster.machines.filter(({ engine }) => engine?.quorum?.quorate);
    return (
      winner?.disk.full === true &&
      winner.name !== this.#primary &&
      others.length === 0 &&
      cluster.machines.every(({ engine }) => engine !== null) &&
      down.every((service) => service === POSTGRES) &&
      cluster.excuse(UNFIT_WINNER)
    );
  }

  #pass(ms: number): void {
    for (let left = ms; left > 0; left -= LOOK_MS) {
      this.#site.cluster.run(Math.min(left, LOOK_MS));
      if (this.#site.cluster.hasTwoSides) throw new TwoSides();
      const primary = this.#site.database.primary?.name ?? this.#primary;
      // A former primary has to catch up before it can take over again.
      if (this.#primary !== undefined && primary !== this.#primary) this.#harmed.add(this.#primary);
      this.#primary = primary;
      const data = this.#site.database.primary?.data;
      const timeline = data ? timelineOf(data) : 0;
      if (timeline > this.#promotion.timeline)
        this.#promotion = { timeline, atMs: this.#site.cluster.elapsedMs };
    }
  }

  #await(isSo: () => boolean): boolean {
    for (let passed = 0; passed < PATIENCE_MS && !isSo(); passed += LOOK_MS) this.#pass(LOOK_MS);
    return isSo();
  }

  #becomeWhole(when: string): void {
    const site = this.#site;
    let sinceMs = Infinity;
    const isCalm = (): boolean => {
      // An engine that was told of its own fencing waits for an administrator.
      for (const machine of site.cluster.machines) machine.startAgain();
      sinceMs = site.isWhole ? Math.min(sinceMs, site.cluster.elapsedMs) : Infinity;
      return site.cluster.elapsedMs - sinceMs >= CALM_MS;
    };
    // After failed promotions, the loser's unacknowledged commits are kept until the administrator decides.
    const awaitsOrder = (): boolean =>
      site.cluster.excuses.has(UNFIT_WINNER) &&
      site.down.length === 0 &&
      site.database.hasDivergedStandby;
    if (!this.#await(isCalm) && !awaitsOrder())
      site.checkers.lesser(
        `the cluster is not whole ${when}; down: ${site.down.join(", ") || "nothing"}; ${site.database.published}`,
      );
  }
}
