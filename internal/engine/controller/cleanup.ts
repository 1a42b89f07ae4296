/**
 * What a cleanup or refresh erases of one resource's history on one node. The node, the dry run and the
 * advice of `explain` all ask here. A node carries it out in node/history/local-resources.ts, and the fail
 * counts that go with it are chosen by `failurePattern` in attributes/table.ts.
 */
import {
  historiesOf,
  isLiveGuestConnection,
  lastOperation,
  statesOf,
} from "../../foundations/cib/mod.ts";
import { Element, xpathLiteral } from "../../foundations/xml/mod.ts";
import type { CibChange } from "./dc-types.ts";
import { operationKey } from "./history.ts";
import { showsStopped } from "./left-running.ts";
import { nodeStatePath } from "./node-state.ts";
import { isZero } from "./presence.ts";
import { hasLock, LOCK } from "./shutdown-lock.ts";

export interface Cleanup {
  /** `history`: all of it, so that the resource is probed again. `failure`: the last failure and a shutdown lock. */
  erases: "history" | "failure";
  /** For a node that is down: the changes that any member may make. Null if the node itself has to do it. */
  offline: CibChange[] | null;
}

export function cleanupOf(cib: Element, node: string, resource: string): Cleanup {
  const [state] = statesOf(cib, node);
  if (state !== undefined && mayCleanOffline(state, resource))
    return {
      erases: offlineErasure(state),
      offline: offlineChanges(state, state.get("uname")!, resource),
    };
  // Without its connection's history, a guest would count as lost and be restarted.
  return {
    erases: isLiveGuestConnection(cib, node, resource) ? "failure" : "history",
    offline: null,
  };
}

/**
 * The failed operations that a cleanup can erase on a node that is shut down. No status shows them, but they
 * can keep a resource off all nodes. A shutdown lock ends only by a refresh that names its node.
 */
export function offlineFailures(cib: Element, node: string): Element[] {
  return statesOf(cib, node).flatMap((state) =>
    historiesOf(state).flatMap((history) => {
      const failure = history.child("lrm_rsc_op", operationKey(history.id, "last_failure", 0));
      return failure !== null && !hasLock(history) && mayCleanOffline(state, history.id)
        ? failure
        : [];
    }),
  );
}

/**
 * True for a resource that is locked to this node while it is down, or that did not run there when the node
 * left in order: a failure in that history can bar all nodes. Nobody can probe there, so what may still run stays.
 */
function mayCleanOffline(state: Element, resource: string): boolean {
  if (!isZero(state.get("crmd") ?? state.get("in_ccm"))) return false;
  const [history] = historiesOf(state, resource);
  // Of a remote node, nothing is recorded as expected.
  const hasLeft = state.get("expected") === "down" || state.get("node_left") === "1";
  if (history === undefined) return hasLeft;
  const last = lastOperation(history);
  return hasLock(history) || (hasLeft && last !== undefined && showsStopped(last));
}

/** A node whose ring runs without an engine cannot be probed, and a missing history there would delay each start. */
export function offlineErasure(state: Element | null): Cleanup["erases"] {
  const inRing = state !== null && !isZero(state.get("in_ccm"));
  return inRing && state.has("crmd") && isZero(state.get("crmd")) ? "failure" : "history";
}

export function offlineChanges(state: Element | null, name: string, resource: string): CibChange[] {
  const xpath = `${nodeStatePath({ name })}//lrm_resource[@id=${xpathLiteral(resource)}]`;
  if (offlineErasure(state) === "history") return [{ operation: "delete", scope: "status", xpath }];
  const failure = `/lrm_rsc_op[@id=${xpathLiteral(operationKey(resource, "last_failure", 0))}]`;
  const forget: CibChange = { operation: "delete", scope: "status", xpath: xpath + failure };
  if (!historiesOf(state!, resource).some(hasLock)) return [forget];
  const input = new Element("lrm_resource", { id: resource, [LOCK]: "0" });
  return [forget, { operation: "modify", scope: "status", xpath, input }];
}
