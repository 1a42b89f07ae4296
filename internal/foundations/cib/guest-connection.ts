import type { Element } from "../xml/mod.ts";
import { callIdOf, historiesOf, isPending, lastOperation, statesOf } from "./node-states.ts";
import { isGuest } from "./remote-connection.ts";

const CONNECTING = /^(start|migrate_from|monitor)$/;

/**
 * Whether this is a connection to a guest or replica whose history on `node` must outlast a cleanup: it is
 * active there, with no failure since it was made, or is on its way. Without that history the scheduler takes
 * the guest for lost, and restarts it.
 */
export function isLiveGuestConnection(cib: Element, node: string, resource: string): boolean {
  const [history] = statesOf(cib, node).flatMap((state) => historiesOf(state, resource));
  if (history?.get("provider") !== "pacemaker" || history.get("type") !== "remote") return false;
  if (!isGuest(cib, resource)) return false;
  const last = lastOperation(history);
  if (last === undefined) return false;
  const [operation, rc] = [last.get("operation") ?? "", last.get("rc-code")];
  if (isPending(last)) return operation.startsWith("migrate_");
  const failure = history.child("lrm_rsc_op", `${resource}_last_failure_0`);
  if (callIdOf(failure) > callIdOf(last)) return false;
  if (rc === "0" && CONNECTING.test(operation)) return true;
  // On its target too: a probe there would end the migration.
  return (rc === "0" || (rc === "7" && operation === "monitor")) && isHandedOver(cib, resource);
}

function isHandedOver(cib: Element, resource: string): boolean {
  return statesOf(cib)
    .flatMap((state) => historiesOf(state, resource).map(lastOperation))
    .some((last) => last?.get("operation") === "migrate_to" && last.get("rc-code") === "0");
}
