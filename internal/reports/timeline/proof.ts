/** Which parts of a change took services away: they are undone on a copy, and the scheduler is asked. */

import { primitivesOf, type Resource, Role, type WorkingSet } from "../../engine/scheduler/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { plannedChanges } from "../crm-output/mod.ts";
import type { Change } from "./changes.ts";
import { cibOf, type Decision, scheduleAt } from "./decisions.ts";
import type { Gap } from "./gaps.ts";
import { type Edit, isLink, keyOf } from "./settings.ts";
import { idOf } from "./snapshot.ts";

/** Runs of the scheduler. All of them together may read so many characters of its inputs. */
const MOST = { triesEach: 32, tries: 200, characters: 32 * 1024 ** 2 };

/** Whether an instance gives the service, in the promoted role if that is asked for. */
type Test = (instance: Resource, promoted: boolean) => boolean;

export class Prover {
  readonly #decisions: Decision[];
  readonly #left = { tries: MOST.tries, characters: MOST.characters };

  constructor(decisions: Decision[]) {
    this.#decisions = decisions;
  }

  /** The edits without which the services would have run, none to spare. Empty: there is no proof. */
  guilty({ atMs, edits, before }: Change, gaps: Gap[]): Edit[] {
    const decision = this.#decisions.find(
      (each) =>
        each.atMs >= atMs &&
        gaps.some(
          ({ resource, fromMs }) => each.atMs <= fromMs && each.disturbed.includes(resource),
        ),
    );
    const parts = edits.filter(({ key }) => /^(nvpair|rsc_\w+) /.test(key));
    if (decision === undefined || before === undefined || parts.length === 0) return [];
    if (this.#left.tries <= 0 || this.#left.characters <= 0) return [];
    try {
      const without = this.#trials(decision, cibOf(before));
      const decided = without([]);
      const missing = (test: Test): Gap[] => gaps.filter((gap) => !holds(test, gap, decided));
      // What only moves or restarts a service is innocent beside what keeps one away.
      const test = missing(runs).length > 0 ? runs : stays;
      const wanted = missing(test);
      const helps = (undone: Edit[]): boolean => {
        const working = without(undone);
        return wanted.every((gap) => holds(test, gap, working));
      };
      if (wanted.length === 0 || !helps(parts)) return [];
      // A tie only hands on the trouble of another, so ties are the first to be spared.
      const order = parts.toReversed().sort((a, b) => +isLink(b) - +isLink(a));
      const needed = fewest(order, helps);
      return parts.filter((part) => needed.includes(part));
    } catch {
      // The tries are used up, or the copy is no valid input any more.
      return [];
    }
  }

  /** Decides again with some edits undone. */
  #trials({ input, byFirstRelease }: Decision, before: Element): (undone: Edit[]) => WorkingSet {
    const [cib, size, earlier] = [cibOf(input), input.xml.length, elementsOf(before)];
    let tries = 0;
    return (undone) => {
      this.#left.characters -= size;
      if (++tries > MOST.triesEach || --this.#left.tries < 0 || this.#left.characters < 0)
        throw new Error("no try is left");
      const copy = cib.clone();
      const present = elementsOf(copy);
      for (const { key } of undone) undo(earlier.get(key), present.get(key), present);
      return scheduleAt(copy, input, byFirstRelease).working;
    };
  }
}

/** Of edits that help together, spares the earliest that it can, by halves. */
function fewest(all: Edit[], helps: (undone: Edit[]) => boolean): Edit[] {
  let needed = all;
  const spare = (some: Edit[]): void => {
    const rest = [...new Set(needed).difference(new Set(some))];
    if (rest.length > 0 && helps(rest)) needed = rest;
    else if (some.length > 1) {
      spare(some.slice(0, some.length >> 1));
      spare(some.slice(some.length >> 1));
    }
  };
  spare(all);
  // One may have done harm only while another was undone.
  for (const edit of needed) spare([edit]);
  return needed;
}

function elementsOf(cib: Element): Map<string, Element> {
  return new Map([...cib.first("configuration")!.walk()].map((each) => [keyOf(each), each]));
}

function undo(old: Element | undefined, now: Element | undefined, all: Map<string, Element>): void {
  if (old === undefined) now?.remove();
  else if (now !== undefined) now.replaceWith(old.clone());
  else (all.get(keyOf(old.parent!)) ?? restoreSet(old.parent!, all))?.append(old.clone());
}

/** Without its pairs, which are edits of their own. What was deleted with its holder stays away. */
function restoreSet(old: Element, all: Map<string, Element>): Element | undefined {
  const set = all.get(keyOf(old.parent!))?.append(old.clone());
  if (set === undefined) return undefined;
  for (const pair of set.elements("nvpair")) pair.remove();
  all.set(keyOf(set), set);
  return set;
}

function holds(test: Test, { resource, promoted }: Gap, { resources }: WorkingSet): boolean {
  return resources
    .flatMap(primitivesOf)
    .some((instance) => idOf(instance) === resource && test(instance, promoted));
}

/** After the transition. */
function runs(instance: Resource, promoted: boolean): boolean {
  const { assignedTo, nextRole, actions } = instance;
  if (assignedTo === null || nextRole <= Role.stopped) return false;
  if (promoted && nextRole !== Role.promoted) return false;
  const needed = promoted ? ["start", "promote"] : ["start"];
  return (
    actions.every(
      ({ task, optional, runnable }) => !needed.includes(task) || optional || runnable,
    ) && plannedChanges(instance).every(({ change }) => change !== "Stop")
  );
}

/** All through the transition. */
function stays(instance: Resource, promoted: boolean): boolean {
  const harmless = ["Reload", "Migrate", ...(promoted ? [] : ["Promote", "Demote", "Re-promote"])];
  return (
    instance.activeOn.length > 0 &&
    (!promoted || instance.currentRole === Role.promoted) &&
    plannedChanges(instance).every(({ change }) => harmless.includes(change))
  );
}
