/** With `shutdown-lock`, a resource's history on a node says since when it waits for that node. */

import { Ocf } from "../../foundations/base/mod.ts";

import { Element } from "../../foundations/xml/mod.ts";
import type { CibChange } from "./dc-types.ts";
import type { GraphAction } from "./graph.ts";
import type { OperationRecord } from "./history.ts";

import { findNodeState, type NodeName, nodeStatePath, nodeStateUpdate } from "./node-state.ts";

export const LOCK = "shutdown-lock";
const PENDING = -1;

export function endsLock({ operation, element }: GraphAction): boolean {
  return operation === "start" && element.has(LOCK);
}

/** A result that leaves the resource stopped keeps its lock; any other ends it. */
export function keepsLock(task: string, rc: number): boolean {
  return task === "stop" ? rc === 0 : task === "monitor" && rc === Ocf.notRunning;
}

/** Carries locks from the scheduler's actions to the records of their results. */
export class ShutdownLocks {
  readonly #since = new Map<string, string>();

  note(resource: string, { element }: GraphAction): void {
    const since = element.get(LOCK);
    if (since === null) this.#since.delete(resource);
    else this.#since.set(resource, since);
  }

  mark(update: Element, { resource, task, intervalMs, status, rc }: OperationRecord): void {
    const since = this.#since.get(resource);
    if (since === undefined || status === PENDING || intervalMs > 0) return;
    this.#since.delete(resource);
    const lock = keepsLock(task, rc) ? since : "0";
    for (const entry of update.descendants("lrm_resource")) entry.set(LOCK, lock);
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

/** Deletes a node's history, all but its locks while those are in use (`locking`). */
export function forgetUnlocked(cib: Element, node: NodeName, locking: boolean): CibChange[] {
  const forget: CibChange = {
    operation: "delete",
    scope: "status",
    xpath: `${nodeStatePath(node)}/lrm`,
  };
  const locks = new Element("lrm", { id: node.uuid });
  if (locking) keepLocks(locks, cib);
  if (locks.descendants("lrm_resource").length === 0) return [forget];
  const input = nodeStateUpdate(node, {}, "remote_node_up", [locks]);
  return [forget, { operation: "modify", scope: "status", input, allowCreate: true }];
}

export function hasLock(history: Element): boolean {
  return (history.get(LOCK) ?? "0") !== "0";
}
