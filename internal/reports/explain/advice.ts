import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { joined, type Message, say } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import {
  ClusterCopy,
  costsData,
  doubledBy,
  type ForecastStep,
  forgottenResources,
  isLost,
  type MissingQuorum,
  membersCanFence,
  replicationWarnings,
} from "../forecast/mod.ts";
import { commandOf, expectVotes, type Remedy } from "./remedies.ts";
import { interruptions } from "./side-effects.ts";

const COMMANDS_MAX = 6;
/** A trial costs by the size of the CIB: all of them together may go through so many elements. */
const ELEMENTS_MAX = 60_000;
/** A resource's score on a node costs about this much of an element. */
const ELEMENTS_PER_SCORE = 0.1;
const PLAIN: readonly Remedy["code"][] = ["reset-meta", "set-property", "clear-move"];
const TRIALS = { least: 4, most: 150 };

/** What the user is after, and what might bring it about, in any state of the cluster. */
export interface Goal {
  reached(state: WorkingSet): boolean;
  candidates(state: WorkingSet): Iterable<Remedy>;
}

/** Finds commands that reach a goal, by trying them on copies of the cluster. */
export class Adviser {
  /** Some advice was not looked for, because the trials were used up. */
  hasLeftOut = false;
  readonly #working: WorkingSet;
  readonly #missing: MissingQuorum | null;
  readonly #outcomes = new Map<string, WorkingSet>();
  /** For each command of a plan: what it risks, beside what was due before it. */
  readonly #cautions = new Map<string, Message[][]>();
  /** For each command of a plan: what it interrupts. */
  readonly #interruptions = new Map<string, Message[][]>();
  /** The plans that would promote a replica which is not in sync. */
  readonly #harmful = new Set<string>();
  /** How many trials the size of the cluster allows. Those for the question itself are made in any case. */
  readonly #affordable: number;
  readonly #isIdle: boolean;
  /** The CIB as each copy would read it. */
  #unpacked: WorkingSet | undefined;

  /** `isIdle`: the cluster has nothing to do and waits for nothing, so `working` shows it at rest. */
  constructor(working: WorkingSet, missing: MissingQuorum | null, isIdle: boolean) {
    this.#working = working;
    this.#missing = missing;
    this.#isIdle = isIdle;
    const scores = working.resourcesById.size * working.nodes.length;
    const size = [...working.cib.walk()].length + scores * ELEMENTS_PER_SCORE;
    this.#affordable = Math.min(TRIALS.most, ELEMENTS_MAX / size);
    if (isIdle) this.#outcomes.set(keyOf([]), working);
  }

  /** Whether trials are left for advice that was not asked for by name. */
  canAffordMore(): boolean {
    const canAfford = Math.max(1, this.#outcomes.size) + 1 <= this.#affordable;
    this.hasLeftOut ||= !canAfford;
    return canAfford;
  }

  /** Commands that reach the goal together and of which none can be spared; else none. */
  plan(goal: Goal): Remedy[] {
    const fewer = this.#missing?.fewer;
    // No CIB shows this hindrance. Where the goal needs no quorum, it is pruned.
    const plan: Remedy[] = fewer === undefined ? [] : [expectVotes(fewer)];
    const isNew = (remedy: Remedy) => plan.every((each) => commandOf(each) !== commandOf(remedy));
    for (let state = this.after(plan); state !== null; state = this.after(plan)) {
      if (goal.reached(state)) {
        const needed = this.#pruned(plan, goal);
        return this.#harmful.has(keyOf(needed)) ? [] : this.#cautioned(needed);
      }
      const next = [...goal.candidates(state)].find(isNew);
      if (next === undefined || plan.length === COMMANDS_MAX) break;
      plan.push(next);
    }
    return [];
  }

  /** Where no plan reaches the goal: the commands that only undo a setting or a move which also stands in the way. */
  firstSteps(goal: Goal): Remedy[] {
    const state = this.after([]);
    if (state === null || goal.reached(state)) return [];
    const plain = [...goal.candidates(state)].filter(
      ({ code, first }) => PLAIN.includes(code) && !first,
    );
    const steps = [...new Map(plain.map((each) => [commandOf(each), each])).values()].slice(
      0,
      COMMANDS_MAX,
    );
    return this.after(steps) === null || this.#harmful.has(keyOf(steps))
      ? []
      : this.#cautioned(steps);
  }

  /** A line for each command of a plan that was tried, with what it would interrupt. */
  lines(plan: readonly Remedy[]): Message[] {
    return plan.map((remedy, i) => {
      const notes = (this.#interruptions.get(keyOf(plan))?.[i] ?? []).concat(remedy.first ?? []);
      const command = say("explain.command", { command: commandOf(remedy) });
      const step = notes.length === 0 ? command : say("because", { what: notes, why: command });
      return i === 0 ? step : say("explain.and-then", { step });
    });
  }

  /** The cluster at rest after these commands; null when no trial is left. */
  after(plan: readonly Remedy[]): WorkingSet | null {
    const key = keyOf(plan);
    const known = this.#outcomes.get(key);
    if (known !== undefined) return known;
    if (this.#outcomes.size >= Math.max(TRIALS.least, this.#affordable)) {
      this.hasLeftOut = true;
      return null;
    }
    const { cib, options, nodesByName } = this.#working;
    const { haveQuorum, properties } = this.#working;
    const hasTried = haveQuorum || properties.get("no-quorum-policy")?.toLowerCase() === "ignore";
    const targets = new Set<string>();
    const canFence = (current: Element, node: string) => {
      targets.add(node);
      if (!isLost(nodesByName.get(node))) return true;
      // Without quorum, the devices have not been asked yet.
      if (!hasTried) return membersCanFence(current, node, options);
      // Who has the time to ask about a lost node has found that the present devices do not fence it.
      return !membersCanFence(cib, node, options) && membersCanFence(current, node, options);
    };
    const votes = this.#missing?.votes ?? null;
    const copy = new ClusterCopy(cib, { ...options, canFence, votes }, this.#unpacked);
    this.#unpacked = copy.original;
    // The cluster is quicker than whoever types the next command.
    let state = this.#isIdle ? this.#working : copy.settle();
    const cautions: Message[][] = [];
    const interrupted: Message[][] = [];
    for (const remedy of plan) {
      const before = state;
      const [due, taken] = [targets.size, copy.journal.steps.length];
      remedy.apply(copy);
      state = copy.settle();
      const steps = copy.journal.steps.slice(taken);
      cautions.push([...cautionsOf(state, [...targets].slice(due), steps)]);
      interrupted.push(interruptions(before, state, steps));
      if ([...replicationWarnings(copy.original, steps)].some(costsData)) this.#harmful.add(key);
    }
    this.#interruptions.set(key, interrupted);
    this.#cautions.set(key, cautions);
    this.#outcomes.set(key, state);
    return state;
  }

  #cautioned(plan: Remedy[]): Remedy[] {
    return plan.map((remedy, i) => {
      const cautions = this.#cautions.get(keyOf(plan))?.[i] ?? [];
      const first = joined("comma-and", [remedy.first ?? [], cautions].flat());
      return first === null ? remedy : { ...remedy, first };
    });
  }

  #pruned(plan: Remedy[], goal: Goal): Remedy[] {
    for (const spared of plan) {
      const rest = plan.filter((each) => each !== spared);
      const state = this.after(rest);
      if (state === null) return [];
      if (goal.reached(state) && this.#risks(rest) <= this.#risks(plan))
        return this.#pruned(rest, goal);
    }
    return plan;
  }

  #risks(plan: readonly Remedy[]): number {
    return this.#cautions.get(keyOf(plan))?.flat().length ?? 0;
  }
}

function* cautionsOf(
  state: WorkingSet,
  victims: string[],
  steps: ForecastStep[],
): Iterable<Message> {
  if (victims.length > 0) yield say("explain.if-fencing-accepted", { nodes: victims });
  const doubled = doubledBy(forgottenResources(state), steps);
  for (const [node, left] of Map.groupBy(doubled, (each) => each.node))
    yield say("explain.once-not-running", { node, resources: left.map(({ service }) => service) });
}

function keyOf(plan: readonly Remedy[]): string {
  return plan.map(commandOf).join("\n");
}
