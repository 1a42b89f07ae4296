import { readableInterval } from "../../../foundations/base/mod.ts";
import { isUnbegun } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { compareOpDigest, needsRemoteName, onlyPrivateChanged } from "../digests/digests.ts";
import type { Action } from "../model/action.ts";
import { opKey, setReason } from "../model/action.ts";
import type { DeviceChange, FencingReason } from "../model/action-reason.ts";
import { configuredOp } from "../model/configured-ops.ts";
import { A, O, Role, Variant } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import { leadsToRecovery } from "../model/operation-meta.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { linkActions } from "../orderings/links.ts";
import { newOrdering, orderResourceActions } from "../orderings/orderings.ts";
import { isLostReplica, isPresumedRunning } from "../unpack/dropped-replicas.ts";
import { clearFailCount, failCount } from "../unpack/fail-count.ts";
import { activeRange, isOwnInstance } from "../unpack/history.ts";
import { sortByAge } from "../unpack/op-age.ts";
import { intervalOf } from "../unpack/op-interval.ts";
import { action, resourceAction, taskActions } from "./actions.ts";
import { fencingAction } from "./fence-node.ts";

/** Compares the configuration with what history says was done. */
export function handleConfigChanges(ws: WorkingSet): void {
  const byId = primitivesById(ws.resources, new Map());
  const states = new Map<string, Element>();
  for (const state of ws.cib.first("status")?.elements("node_state") ?? []) {
    const name = state.get("uname");
    if (name !== null && !states.has(name)) states.set(name, state);
  }
  for (const node of ws.nodes) {
    if (!node.maintenance && !node.available) continue;
    const state = states.get(node.name);
    const entries = state?.first("lrm")?.first("lrm_resources")?.elements("lrm_resource") ?? [];
    for (const entry of entries) {
      if (entry.children.length === 0 && !isPresumedRunning(ws, node, entry)) continue;
      const matching = byId.get(entry.id);
      if (matching === undefined) continue;
      for (let i = matching.length - 1; i >= 0; i--) checkHistory(ws, entry, matching[i]!, node);
    }
  }
}

/** Primitives by their own ids and by those that they have in the history. */
export function primitivesById(
  resources: readonly Resource[],
  into: Map<string, Resource[]>,
): Map<string, Resource[]> {
  for (const resource of resources) {
    if (resource.isPrimitive) {
      const ids = new Set([resource.id, resource.nameInHistory]);
      for (const id of ids) {
        const list = into.get(id);
        if (list === undefined) into.set(id, [resource]);
        else list.push(resource);
      }
    }
    primitivesById(resource.children, into);
  }
  return into;
}

/**
 * Only its connection's history tells that a removed node was a guest. Without it, a service that is
 * still recorded there would wait for a fencing that no device can do.
 */
function tiesLostGuest(ws: WorkingSet, { connectionOf: guest }: Resource): boolean {
  if (!ws.corrects.removedGuests || !guest?.isGuest) return false;
  return guest.remoteReset && guest.active.length > 0;
}

function checkHistory(ws: WorkingSet, entry: Element, resource: Resource, node: Node): void {
  if (resource.orphan) {
    const top = resource.top();
    if ((top.variant === Variant.clone && !top.unique) || isOwnInstance(ws, node, resource.id))
      return;
    if (isLostReplica(ws, node, resource.id)) return;
    if (!tiesLostGuest(ws, resource)) scheduleCleanup(ws, resource, node);
    return;
  }
  if (!resource.activeOn.includes(node)) {
    if (agentChanged(ws, resource, node, entry, false)) scheduleCleanup(ws, resource, node);
    return;
  }
  if (agentChanged(ws, resource, node, entry, true)) scheduleCleanup(ws, resource, node);
  const ops = sortByAge(ws, entry.elements("lrm_rsc_op"));
  const { start, stop } = activeRange(ops);
  if (start < stop) return;
  for (const op of ops.slice(Math.max(0, start)))
    if (!isAskedAnyway(ws, op, resource, node)) checkOp(ws, op, resource, node);
}

/** An unbegun monitor is sent again if its role is due. If not, its digest is stale, and would clear each fail count. */
function isAskedAnyway(ws: WorkingSet, op: Element, resource: Resource, node: Node): boolean {
  if (!isUnbegun(op) || !ws.corrects.pendingMonitors || resource.maintenance || node.maintenance)
    return false;
  return configuredOp(resource, op.get("operation") ?? "", intervalOf(op), false) !== null;
}

const CHECKED = new Set(["monitor", "start", "promote", "migrate_from"]);

function checkOp(ws: WorkingSet, op: Element, resource: Resource, node: Node): void {
  const task = op.get("operation") ?? "";
  const intervalMs = intervalOf(op);
  if (intervalMs > 0 && (resource.maintenance || node.maintenance)) {
    // Nobody could send it, and each try would count as one more failure of the connection.
    if (ws.corrects.unmanagedGuestMachine && node.isGuest && !node.online) return;
    scheduleCancel(ws, resource, op.get("call-id"), task, intervalMs, node);
  } else if (intervalMs > 0 || CHECKED.has(task)) {
    if (ws.corrects.failureExpiry && ws.expiredRecurring.has(op))
      repeatExpired(ws, resource, node, op);
    if (needsRemoteName(ws, resource)) {
      ws.deferredChecks.unshift({ kind: "active", xml: op, resource, node });
    } else {
      checkDefinition(ws, resource, node, op);
    }
  }
}

/**
 * A monitor tells of a failure once, and this one has expired before anything was done about it. The original's
 * digests miss that behind an earlier success, and the service stays down.
 */
function repeatExpired(ws: WorkingSet, resource: Resource, node: Node, op: Element): void {
  const [task, intervalMs] = [op.get("operation") ?? "", intervalOf(op)];
  const key = opKey(resource.id, task, intervalMs);
  const monitor = resourceAction(ws, resource, key, task, node, true, intervalMs);
  // Nothing would come of it but the same again, and all else waits for a monitor that hangs.
  if (!resource.managed || !leadsToRecovery(monitor.onFail)) return;
  monitor.flags |= A.reschedule;
  // A connection's start waits for the clearing, and the failure of a lost one is not erased.
  if (resource.isConnection) return;
  // The clearing erases the failure and ends the transition.
  for (const clear of taskActions(resource, node, "clear_failcount", true))
    linkActions(monitor, clear, O.ordered);
}

/** Clears the fail count where the definition of an operation changed. */
export function checkDefinition(ws: WorkingSet, resource: Resource, node: Node, op: Element): void {
  if (!definitionChanged(ws, resource, node, op)) return;
  // One that awaits its renewal keeps its old digest until its next result, whose failure has to count.
  if (op.get("cancelled") === "true" && !op.id.endsWith("_last_failure_0")) return;
  if (failCount(ws, node, resource, { effective: true }, null).count === 0) return;
  clearFailCount(ws, resource, node);
}

function definitionChanged(ws: WorkingSet, resource: Resource, node: Node, op: Element): boolean {
  const task = op.get("operation") ?? "";
  const intervalMs = intervalOf(op);
  if (intervalMs > 0 && configuredOp(resource, task, intervalMs, false) === null) {
    if (ws.config.stopOrphanActions) {
      scheduleCancel(ws, resource, op.get("call-id"), task, intervalMs, node);
    }
    return true;
  }
  const verdict = compareOpDigest(ws, resource, node, op);
  if (verdict === "match") return false;
  if (ws.options.sanitized && onlyPrivateChanged(ws, resource, node, op)) {
    ws.notice(
      `Only 'private' parameters to ${readableInterval(intervalMs)}-interval ` +
        `${taskForDigest(task, intervalMs)} for ${resource.id} on ${node.name} changed: ` +
        (op.get("transition-magic") ?? "<null>"),
    );
    return false;
  }
  if (verdict === "restart") forceRestart(ws, resource, task, intervalMs, node);
  else if (intervalMs > 0) reschedule(ws, resource, task, intervalMs, node);
  else if (op.has("op-restart-digest")) {
    triggerUnfencing(ws, resource, node, deviceChanged(resource, "reload"), null);
    scheduleReload(ws, resource, node);
  } else forceRestart(ws, resource, task, intervalMs, node);
  return true;
}

/** Probes, promotions and migrations are given what a start is given. */
function taskForDigest(task: string, intervalMs: number): string {
  const asStart = task === "monitor" || task === "promote" || task === "migrate_from";
  return intervalMs === 0 && asStart ? "start" : task;
}

function forceRestart(
  ws: WorkingSet,
  resource: Resource,
  task: string,
  intervalMs: number,
  node: Node,
): void {
  const restarted = taskForDigest(task, intervalMs);
  const key = opKey(resource.id, restarted, intervalMs);
  const required = resourceAction(ws, resource, key, restarted, null, false, intervalMs);
  setReason(required, { kind: "definition-changed" }, true);
  triggerUnfencing(ws, resource, node, deviceChanged(resource, "parameters"), null);
}

function reschedule(
  ws: WorkingSet,
  resource: Resource,
  task: string,
  intervalMs: number,
  node: Node,
): void {
  triggerUnfencing(ws, resource, node, deviceChanged(resource, "reschedule"), null);
  const key = opKey(resource.id, task, intervalMs);
  const op = resourceAction(ws, resource, key, task, node, true, intervalMs);
  op.flags |= A.reschedule;
}

function scheduleReload(ws: WorkingSet, resource: Resource, node: Node): void {
  if (!resource.managed || resource.failed) return;
  if (resource.startPending) {
    action(ws, resource, "stop", node, false);
    return;
  }
  resource.reload = true;
  const reload = action(ws, resource, "reload-agent", node, false);
  setReason(reload, { kind: "definition-changed" }, false);
  for (const task of ["stop", "demote"]) {
    newOrdering(ws, {
      first: reload,
      thenResource: resource,
      thenTask: resource.key(task),
      flags: O.ordered | O.thenCancelsFirst,
    });
  }
  if (!ws.corrects.reloadKeepsRole) return;
  // Its record replaces that of the last promotion, so it has to know the role.
  if (resource.currentRole === Role.promoted) reload.meta.set("reload_role", "Promoted");
  const promote = { thenResource: resource, thenTask: resource.key("promote") };
  newOrdering(ws, { first: reload, ...promote, flags: O.ordered });
}

function agentChanged(
  ws: WorkingSet,
  resource: Resource,
  node: Node,
  entry: Element,
  active: boolean,
): boolean {
  const same = (name: string) => entry.get(name) === resource.xml.get(name);
  if (same("type") && same("class") && same("provider")) return false;
  triggerUnfencing(ws, resource, node, deviceChanged(resource, "definition"), null);
  if (active) {
    action(ws, resource, "stop", node, false);
    resource.startPending = true;
  }
  return true;
}

/** Erases the history of a resource on a node, between its stop and start. */
export function scheduleCleanup(ws: WorkingSet, resource: Resource, node: Node): void {
  if (resource.failed || node.unclean || !node.online) return;
  action(ws, resource, "delete", node, false);
  orderResourceActions(ws, resource, "stop", resource, "delete", O.ordered);
  orderResourceActions(ws, resource, "delete", resource, "start", O.ordered);
}

/** An action that stops a recurring operation. */
export function cancelAction(
  ws: WorkingSet,
  resource: Resource,
  task: string,
  intervalMs: number,
  node: Node,
): Action {
  const key = opKey(resource.id, task, intervalMs);
  const cancel = resourceAction(ws, resource, key, "cancel", node, false, intervalMs);
  cancel.task = "cancel";
  cancel.cancelTask = task;
  cancel.meta.set("operation", task);
  cancel.meta.set("interval", String(intervalMs));
  return cancel;
}

function scheduleCancel(
  ws: WorkingSet,
  resource: Resource,
  callId: string | null,
  task: string,
  intervalMs: number,
  node: Node,
): void {
  const cancel = cancelAction(ws, resource, task, intervalMs, node);
  if (callId !== null) cancel.meta.set("call-id", callId);
  newOrdering(ws, {
    firstResource: resource,
    firstTask: resource.key("stop"),
    thenResource: resource,
    then: cancel,
    flags: O.ordered,
  });
}

function deviceChanged(device: Resource, how: DeviceChange): FencingReason {
  return { kind: "device-changed", device: device.id, how };
}

/** Has a node unfenced (again), for a fence device or (null) for anyone. */
export function triggerUnfencing(
  ws: WorkingSet,
  resource: Resource | null,
  node: Node | null,
  reason: FencingReason,
  dependency: Action | null,
): void {
  if (!ws.unfencingEnabled) return;
  if (resource !== null && !resource.fenceDevice) return;
  const ready = (n: Node) => n.online && !n.unclean && !n.shutdown;
  if (node !== null && ready(node)) {
    const unfence = fencingAction(ws, node, "on", false, reason, false);
    if (dependency !== null) linkActions(unfence, dependency, O.ordered);
  } else if (resource !== null) {
    for (const other of ws.nodes) {
      if (resource.allowed.has(other) && ready(other)) {
        triggerUnfencing(ws, resource, other, reason, dependency);
      }
    }
  }
}

/** Comparisons that needed to know where a bundle's container is to be. */
export function checkDeferred(ws: WorkingSet): void {
  for (const { kind, xml, resource, node } of ws.deferredChecks) {
    if (kind === "active") {
      checkDefinition(ws, resource, node, xml);
      continue;
    }
    const verdict = compareOpDigest(ws, resource, node, xml);
    if (verdict === "mismatch" || verdict === "restart") {
      clearFailCount(ws, resource, node);
    }
  }
}
