/** What monitors and probes find. */

import { type Resource, Role } from "../../engine/scheduler/mod.ts";
import { Ocf } from "../../foundations/base/mod.ts";
import { historiesOf, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { StatusWriter } from "../crm-output/mod.ts";

export function healthyCode(resource: Resource): number {
  return resource.currentRole === Role.promoted ? Ocf.promoted : Ocf.ok;
}

/** Whether a probe finds it running once its history is gone. A fence device ends with its history. */
export function isFoundAgain(active: Resource, history: Element): boolean {
  return active.cls !== "stonith" && !(active.failed && wasFoundDead(history));
}

function wasFoundDead(history: Element): boolean {
  const failure = lastFailure(history);
  return (
    failure?.get("operation") === "start" || Number(failure?.get("rc-code")) === Ocf.notRunning
  );
}

/** Has a resource's monitor on a node find it dead; false when none runs there. */
export function recordDeath(writer: StatusWriter, state: Element, resource: Resource): boolean {
  const [history] = historiesOf(state, resource.nameInHistory);
  const entry = history?.elements().findLast((each) => Number(each.get("interval")) > 0);
  if (history === undefined || entry === undefined) return false;
  const monitor = {
    resource: history.id,
    task: "monitor",
    intervalMs: Number(entry.get("interval")),
  };
  const result = {
    rc: Ocf.notRunning,
    targetRc: healthyCode(resource),
    exitReason: "",
    parameters: null,
  };
  writer.countFailure(state, monitor, result.rc, false);
  writer.addResult(history, state.get("uname") ?? "", { ...monitor, ...result });
  // With another digest the scheduler would take the resource for reconfigured, and forgive it.
  lastFailure(history)?.set("op-digest", entry.get("op-digest") ?? "");
  return true;
}

/** No DC looks for a deleted resource: its node does, and begins a new history with what it finds. */
export function recordOwnProbe(
  writer: StatusWriter,
  history: Element,
  node: string,
  orphan: Resource,
): void {
  for (const operation of history.elements()) operation.remove();
  const result = { rc: healthyCode(orphan), targetRc: Ocf.notRunning, exitReason: "" };
  writer.addResult(history, node, { task: "monitor", intervalMs: 0, ...result, parameters: null });
}

/** Every member tries in vain to connect to a remote node that is off. */
export function recordUnreachable(writer: StatusWriter, cib: Element, remote: string): void {
  const start = { resource: remote, task: "start", intervalMs: 0 };
  for (const state of statesOf(cib).filter((each) => each.get("remote_node") === null))
    writer.countFailure(state, start, Ocf.error, true);
}

export function lastFailure(history: Element): Element | null {
  return history.child("lrm_rsc_op", `${history.id}_last_failure_0`);
}
