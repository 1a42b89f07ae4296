/** With `shutdown-lock`, a resource's history on a node says since when it waits for that node. */

import { Element } from "../xml/mod.ts";
import type { GraphAction } from "./graph.ts";
import type { OperationRecord } from "./history.ts";
import { findNodeState } from "./node-state.ts";

const LOCK = "shutdown-lock";
const PENDING = -1;
const NOT_RUNNING = 7;

export function endsLock({ operation, element }: GraphAction): boolean {
  return operation === "start" && element.has(LOCK);
}

/** Carries locks from the scheduler's actions to the records of their results. */
export class ShutdownLocks {
  readonly #since = new Map<string, string>();

  note(resource: string, { element }: GraphAction): void {
    const since = element.get(LOCK);
    if (since === null) this.#since.delete(resource);
    else this.#since.set(resource, since);
  }

  /** A result that leaves the resource stopped keeps its lock; any other ends it. */
  mark(update: Element, { resource, task, intervalMs, status, rc }: OperationRecord): void {
    const since = this.#since.get(resource);
    if (since === undefined || status === PENDING || intervalMs > 0) return;
    this.#since.delete(resource);
    const stopped = task === "stop" ? rc === 0 : task === "monitor" && rc === NOT_RUNNING;
    for (const entry of update.descendants("lrm_resource")) entry.set(LOCK, stopped ? since : "0");
  }
}

/** Adds the locks of a node's recorded state to the `<lrm>` that is to replace its history. */
export function keepLocks(history: Element, cib: Element): void {
  const state = findNodeState(cib, history.id);
  const list = history.ensure("lrm_resources");
  for (const recorded of state?.first("lrm")?.first("lrm_resources")?.elements() ?? []) {
    const since = recorded.get(LOCK) ?? "0";
    if (since === "0") continue;
    const known = list.child("lrm_resource", recorded.id);
    if (known !== null) known.set(LOCK, since);
    else list.append(new Element("lrm_resource", Object.fromEntries(recorded.entries())));
  }
}
