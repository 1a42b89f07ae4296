/** What one run has found, and the sum of many. */
import type { Checkers } from "./checkers.ts";
import type { SimulatedCluster } from "./cluster.ts";

export interface Outcome {
  /** Of both classes. */
  violations: string[];
  /** Those of the first class: a second copy, a lost change, the fencing of a healthy node, or a crash of our code. */
  grave: string[];
  knownLimits: string[];
  excuses: ReadonlyMap<string, number>;
  log: string[];
  simulatedMs: number;
  events: number;
}

export function outcomeOf(cluster: SimulatedCluster, checkers: Checkers): Outcome {
  const { knownLimits, excuses, log, elapsedMs, queue } = cluster;
  const { all, grave } = checkers;
  return {
    violations: all,
    grave,
    knownLimits,
    excuses,
    log,
    simulatedMs: elapsedMs,
    events: queue.events,
  };
}

/** Of random runs, so many may fail a lesser check. */
const PERMITTED_SHARE = 0.05;

export class Tally {
  runs = 0;
  hours = 0;
  grave = 0;
  lesser = 0;
  readonly #excuses = new Map<string, number>();

  add({ excuses, grave, knownLimits, simulatedMs, violations }: Outcome): void {
    this.runs += 1;
    this.hours += simulatedMs / 3_600_000;
    if (grave.length > 0) this.grave += 1;
    else if (violations.length > 0) this.lesser += 1;
    const limits = knownLimits.map((text): [string, number] => [
      `known limit ${text.split(",")[0]}`,
      1,
    ]);
    for (const [reason, count] of [...excuses, ...limits])
      this.#excuses.set(reason, (this.#excuses.get(reason) ?? 0) + count);
  }

  /** Whether random runs have passed. One lesser failure is always permitted, since a few runs show no rate. */
  get isPermitted(): boolean {
    return this.grave === 0 && this.lesser <= Math.ceil(PERMITTED_SHARE * this.runs);
  }

  get failures(): string {
    return `${this.grave} failed in the first class, and ${this.lesser} only in lesser checks`;
  }

  printExcuses(): void {
    if (this.#excuses.size > 0) console.log("What the checkers have excused:");
    for (const reason of [...this.#excuses.keys()].sort())
      console.log(`${String(this.#excuses.get(reason)).padStart(8)}  ${reason}`);
  }
}
