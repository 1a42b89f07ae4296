import { type GraphAction, readGraph } from "../../controller/mod.ts";
import type { Element } from "../../xml/mod.ts";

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
 * A fail count that is cleared at the start of a transition aborts it before any agent has answered:
 * what waits for an agent is left to the next decision.
 */
export function upToClearing(actions: OrderedAction[]): OrderedAction[] {
  const endedAtOnce = new Set<number>();
  const begun: OrderedAction[] = [];
  for (const each of actions) {
    if (!each.inputs.every((id) => endedAtOnce.has(id))) continue;
    begun.push(each);
    if (each.action.kind === "pseudo_event") endedAtOnce.add(each.action.id);
  }
  const begins = (task: string) => begun.some(({ action }) => action.operation === task);
  // A copy cannot record half a migration.
  return begins("clear_failcount") && !begins("migrate_to") ? begun : actions;
}

/** The task of an action, with fencing told apart from unfencing. */
export function taskOf({ operation, parameters }: GraphAction): string {
  if (operation !== "stonith") return operation;
  return parameters["CRM_meta_stonith_action"] === "on" ? "unfence" : "fence";
}
