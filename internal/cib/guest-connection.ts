import type { Element } from "../xml/mod.ts";

const CONNECTING = /^(start|migrate_from|monitor)$/;

/**
 * Whether `node` holds this connection to a guest or replica, with no failure since it was made. Its
 * history must outlast a cleanup: without it the scheduler takes the guest for lost, and restarts it.
 */
export function holdsGuestConnection(cib: Element, node: string, resource: string): boolean {
  const state = cib
    .first("status")
    ?.elements("node_state")
    .find((each) => each.get("uname") === node);
  const history = state?.first("lrm")?.first("lrm_resources")?.child("lrm_resource", resource);
  if (history?.get("provider") !== "pacemaker" || history.get("type") !== "remote") return false;
  // Only a remote node's connection stands in the configuration.
  if (cib.first("configuration")?.first("resources")?.byId(resource)) return false;
  const last = history.child("lrm_rsc_op", `${resource}_last_0`);
  const failure = history.child("lrm_rsc_op", `${resource}_last_failure_0`);
  if (last?.get("rc-code") !== "0" || !CONNECTING.test(last.get("operation") ?? "")) return false;
  return Number(failure?.get("call-id") ?? 0) <= Number(last.get("call-id"));
}
