import { Ocf } from "../../foundations/base/mod.ts";
import { historiesOf, isPending, lastOperation } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

/** As for the scheduler, any other result of a probe may be that of a service which runs. */
export const NOTHING_FOUND = new Set<number>([
  Ocf.notRunning,
  Ocf.notInstalled,
  Ocf.invalidParam,
  Ocf.none,
]);

/** Whether the last that a node's history tells of some service leaves it running. */
export function leftRunning(state: Element | null): boolean {
  const resources = state?.first("lrm")?.descendants("lrm_resource") ?? [];
  return resources.some(
    (resource) => resource.get("class") !== "stonith" && showsRunning(resource),
  );
}

/** The same of one resource's history. */
export function showsRunning(history: Element): boolean {
  const last = lastOperation(history);
  return last !== undefined && !showsStopped(last);
}

/** Whether it may be promoted, as after a demotion that has failed. */
export function showsPromoted(history: Element): boolean {
  const last = lastOperation(history);
  const [operation, rc] = [last?.get("operation"), Number(last?.get("rc-code"))];
  return operation === "demote" ? rc !== Ocf.ok : operation === "promote" || rc === Ocf.promoted;
}

/** Whether a member runs some service, or one has migrated to it, of which only the source's history tells so far. */
export function memberLeftRunning(state: Element): boolean {
  const wasSentHere = (history: Element): boolean => {
    const last = lastOperation(history);
    if (last?.get("operation") !== "migrate_to" || !showsStopped(last)) return false;
    return (
      last.get("migrate_target") === state.get("uname") && historiesOf(state, history.id).length > 0
    );
  };
  return leftRunning(state) || (state.parent?.descendants("lrm_resource") ?? []).some(wasSentHere);
}

/** An operation other than a recurring one has not ended. */
export function isUnderWay(history: Element): boolean {
  return history.elements("lrm_rsc_op").some(isPendingOnce);
}

export function isPendingOnce(op: Element): boolean {
  return isPending(op) && !(Number(op.get("interval")) > 0);
}

export function showsStopped(op: Element): boolean {
  const operation = op.get("operation");
  const code = op.get("rc-code");
  if (operation === "stop" || operation === "migrate_to") return code === "0";
  // With an errno its agent could not be started, and nothing was known to run.
  return operation === "monitor" && (Boolean(op.get("errno")) || NOTHING_FOUND.has(Number(code)));
}
