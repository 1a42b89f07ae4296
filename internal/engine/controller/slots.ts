import { type GraphAction, isMigration, isOfConnection, nodesOf } from "./graph.ts";

/** How many operations a cluster node may be given at a time. */
export type JobLimit = (node: string) => number;

/** After so many ticks an action is slow: it mostly waits, as for a copy, and adds little load. */
const SLOW_TICKS = 10;

/** The actions in flight of all transitions, counted for the limits. Their age is counted in ticks. */
export class Slots {
  readonly #throttledLimit: JobLimit;
  readonly #fullLimit: JobLimit;
  readonly #inFlight = new Set<GraphAction>();
  /** Those that are not slow yet, each with the tick at which it began. */
  readonly #recent = new Map<GraphAction, number>();
  #ticks = 0;
  /** By node. */
  readonly #jobs = new Map<string, number>();
  readonly #slowJobs = new Map<string, number>();
  readonly #migrations = new Map<string, number>();

  constructor(
    throttledLimit: JobLimit = () => Number.POSITIVE_INFINITY,
    fullLimit: JobLimit = throttledLimit,
  ) {
    this.#throttledLimit = throttledLimit;
    this.#fullLimit = fullLimit;
  }

  get inFlight(): number {
    return this.#inFlight.size;
  }

  /** Some action in flight has begun since the last tick. */
  get hasNew(): boolean {
    return this.#recent.values().some((tick) => tick === this.#ticks);
  }

  get needsTicks(): boolean {
    return this.#recent.size > 0;
  }

  migrationsOn(node: string): number {
    return this.#migrations.get(node) ?? 0;
  }

  /** A loaded node may have one slot only. A slow action must not keep it from an unrelated recovery. */
  hasRoom(node: string): boolean {
    const jobs = this.#jobs.get(node) ?? 0;
    const limit = Math.max(1, this.#throttledLimit(node));
    if (jobs < limit) return true;
    return jobs - (this.#slowJobs.get(node) ?? 0) < limit && jobs < this.#fullLimit(node);
  }

  occupy(action: GraphAction): void {
    if (action.kind === "pseudo_event") return;
    this.#inFlight.add(action);
    this.#recent.set(action, this.#ticks);
    count(this.#jobs, action, 1);
    if (isMigration(action)) count(this.#migrations, action, 1);
  }

  release(action: GraphAction): void {
    if (!this.#inFlight.delete(action)) return;
    if (!this.#recent.delete(action)) count(this.#slowJobs, action, -1);
    count(this.#jobs, action, -1);
    if (isMigration(action)) count(this.#migrations, action, -1);
  }

  tick(): void {
    this.#ticks += 1;
    for (const [action, tick] of this.#recent) {
      if (this.#ticks - tick < SLOW_TICKS) continue;
      this.#recent.delete(action);
      count(this.#slowJobs, action, 1);
    }
  }
}

function count(counts: Map<string, number>, action: GraphAction, by: number): void {
  for (const node of occupiedNodes(action)) counts.set(node, (counts.get(node) ?? 0) + by);
}

/** A connection is no work, and may wait a minute for a remote node that is off. */
export function occupiedNodes(action: GraphAction): string[] {
  return action.kind !== "rsc_op" || isOfConnection(action) || action.isTakeover
    ? []
    : nodesOf(action);
}
