import { type GraphAction, readGraph } from "../../engine/controller/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

/** An action with the ids of those that it waits for. */
export interface OrderedAction {
  action: GraphAction;
  inputs: number[];
}

/**
 * The actions of a graph that get done, each after all that it waits for. Left out are those that
 * do not succeed, those that wait for each other, and all behind them.
 */
export function walkGraph(
  graph: Element,
  succeeds: (action: GraphAction) => boolean,
): OrderedAction[] {
  const all = readGraph(graph).synapses.flatMap(({ actions, inputs }) =>
    actions.map((action) => ({ action, inputs, missing: new Set(inputs) })),
  );
  const links = all.flatMap((waiter) => [...waiter.missing].map((input) => ({ waiter, input })));
  const linksFrom = Map.groupBy(links, ({ input }) => input);
  const ready = all.filter(({ missing }) => missing.size === 0);
  const done: OrderedAction[] = [];
  // The list grows while it is walked.
  for (const next of ready) {
    if (!succeeds(next.action)) continue;
    done.push(next);
    for (const { waiter, input } of linksFrom.get(next.action.id) ?? []) {
      waiter.missing.delete(input);
      if (waiter.missing.size === 0) ready.push(waiter);
    }
  }
  return done;
}

/**
 * What has begun when the first action that `aborts` the transition ends, if all operations take
 * equally long. The rest is left to the next decision.
 */
export function upToAbort(
  actions: OrderedAction[],
  aborts: (action: GraphAction) => boolean,
): OrderedAction[] {
  const ends = new Map<number, number>();
  const beginOf = ({ inputs }: OrderedAction) => Math.max(0, ...inputs.map((id) => ends.get(id)!));
  for (const each of actions) {
    const { id, kind, operation } = each.action;
    // A copy cannot record half a migration.
    const instant = kind === "pseudo_event" || operation.startsWith("migrate_");
    ends.set(id, beginOf(each) + (instant ? 0 : 1));
  }
  const last = Math.min(...actions.filter(({ action }) => aborts(action)).map(beginOf));
  return actions.filter((each) => beginOf(each) <= last);
}

/** The task of an action, with fencing told apart from unfencing. */
export function taskOf({ operation, parameters }: GraphAction): string {
  if (operation !== "stonith") return operation;
  return parameters["CRM_meta_stonith_action"] === "on" ? "unfence" : "fence";
}
