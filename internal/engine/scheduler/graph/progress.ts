/** How far a graph gets if every action succeeds. */
import type { Action } from "../model/action.ts";
import type { Synapse } from "./graph.ts";

/** The actions that run, in an order in which they can. Lazy: most callers need only the first few. */
export function* runOrder(synapses: readonly Synapse[]): Generator<Action> {
  const ready = synapses.filter(({ inputs }) => inputs.length === 0).map(({ action }) => action);
  yield* ready;
  const free = ready.length;
  const missing = new Map(synapses.map(({ action, inputs }) => [action, inputs.length]));
  const waiting = waitersOf(synapses);
  for (const done of ready) {
    for (const { action } of waiting.get(done) ?? []) {
      const left = missing.get(action)! - 1;
      missing.set(action, left);
      if (left === 0) ready.push(action);
    }
  }
  yield* ready.slice(free);
}

function waitersOf(synapses: readonly Synapse[]): Map<Action, { action: Action }[]> {
  return Map.groupBy(
    synapses.flatMap(({ action, inputs }) => inputs.map((input) => ({ input, action }))),
    ({ input }) => input,
  );
}

/** Tells whether one action of a graph has ended before another begins. */
export function orderIn(synapses: readonly Synapse[]): (first: Action, then: Action) => boolean {
  const waiting = waitersOf(synapses);
  const followers = new Map<Action, Set<Action>>();
  return (first, then) => {
    let found = followers.get(first);
    if (found === undefined) {
      found = new Set(waiting.get(first)?.map(({ action }) => action));
      // A stop and its start: the whole graph need not be walked for each of them.
      if (first.resource === then.resource && found.has(then)) return true;
      // The set grows while it is walked.
      for (const each of found) for (const { action } of waiting.get(each) ?? []) found.add(action);
      followers.set(first, found);
    }
    return found.has(then);
  };
}

/** Those whose action never runs. */
export function stuckOf(synapses: readonly Synapse[]): Synapse[] {
  const run = new Set(runOrder(synapses));
  return synapses.filter(({ action }) => !run.has(action));
}

/** Those that others wait for and that wait for others, or for an action that is not in the graph. */
export function causesOf(stuck: readonly Synapse[], all: readonly Synapse[]): Action[] {
  const present = new Set(all.map(({ action }) => action));
  const inputs = new Map(stuck.map(({ action, inputs }) => [action, inputs]));
  const followers = new Map<Action, number>();
  for (const input of stuck.flatMap((each) => each.inputs))
    followers.set(input, (followers.get(input) ?? 0) + 1);
  const lacksInput = (action: Action): boolean =>
    inputs.get(action)!.some((input) => !present.has(input));
  const last = [...inputs.keys()].filter((action) => !followers.has(action));
  for (const action of last) {
    if (!inputs.has(action) || lacksInput(action)) continue;
    for (const input of inputs.get(action)!) {
      const left = followers.get(input)! - 1;
      followers.set(input, left);
      if (left === 0) last.push(input);
    }
    inputs.delete(action);
  }
  return [...inputs.keys()];
}
