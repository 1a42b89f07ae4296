import type { CibChange, HistoryResult } from "../../controller/mod.ts";
import type { ExecutorOrder } from "../remote/messages.ts";

/** What is to be done after an action, an order or a result. */
export interface LocalOutcome {
  executor: ExecutorOrder[];
  changes: CibChange[];
  /** With `changes`: the result that they record. */
  result: HistoryResult | null;
  /** No result is to be awaited for the action of this key; the DC is told that it is done. */
  acknowledge: { transitionKey: string; ok: boolean } | null;
}

export function acknowledged(transitionKey: string, ok: boolean): LocalOutcome {
  return { ...nothing(), acknowledge: { transitionKey, ok } };
}

export function nothing(): LocalOutcome {
  return { executor: [], changes: [], result: null, acknowledge: null };
}
