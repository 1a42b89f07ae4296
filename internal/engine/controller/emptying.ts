/** How a side without quorum stops its services before the watchdogs act. The engine and the forecast both use this. */
import { withoutInstance } from "../../foundations/base/mod.ts";
import { historiesOf, lastOperation, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { showsPromoted, showsRunning } from "./left-running.ts";
import { isZero } from "./presence.ts";
import { markInstance } from "./unannounced.ts";

/** With the other values of `no-quorum-policy`, the loss of quorum is meant to be ignored, or to fence. */
export function stopsWithoutQuorum(policy: string): boolean {
  return ["stop", "demote", "freeze"].includes(policy);
}

/**
 * The CIB without what ran on lost nodes, and on the remote nodes that only those reached. Nothing can
 * be stopped there, so with `order A then B` the stop of A would wait for ever for that of B. The instances
 * of clones are still told of their lost peers.
 */
export function withoutLostServices(cib: Element): Element {
  const copy = cib.clone();
  const reached = new Set(
    statesOf(copy).filter((state) => !isRemote(state) && !isZero(state.get("crmd"))),
  );
  // The loop also visits what it adds: a guest can run on a remote node.
  for (const state of reached)
    for (const history of historiesOf(state).filter(showsRunning))
      for (const remote of statesOf(copy, history.id).filter(isRemote)) reached.add(remote);
  for (const state of statesOf(copy).filter((each) => !reached.has(each))) {
    for (const history of historiesOf(state).filter(showsRunning))
      markInstance(state, showsPromoted(history) ? "promoted" : "running", history.id);
    state.first("lrm")?.remove();
  }
  return copy;
}

function isRemote(state: Element): boolean {
  return state.get("remote_node") === "true";
}

/**
 * The `migrants` that one of these other nodes last ran, or has just sent away. The order for a
 * migration goes to its source, so no probe on the target rules out that one begins a moment later.
 */
export function mayArrive(migrants: readonly string[], others: readonly Element[]): string[] {
  const sources = (migrants.length === 0 ? [] : others)
    .flatMap((state) => historiesOf(state))
    .filter((each) => showsRunning(each) || lastOperation(each)?.get("operation") === "migrate_to");
  return [...new Set(migrants).intersection(new Set(sources.map(({ id }) => withoutInstance(id))))];
}
