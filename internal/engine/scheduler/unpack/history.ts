import {
  INFINITY_SCORE,
  isTrue,
  timeoutSeconds,
  withoutInstance,
} from "../../../foundations/base/mod.ts";
import {
  connectsToRemote,
  historiesOf,
  lastOperation,
  statesOf,
} from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import { action, resourceAction } from "../actions/actions.ts";
import { opKey } from "../model/action.ts";
import { OnFail, Role, Variant } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import { currentNode, locationNodes } from "../model/resource-state.ts";
import { resourceLocation } from "../model/score-tables.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { addDoubt, isMarkedRunning, isStray, readReach, readStray } from "../safety/facts.ts";
import { createInstance } from "./clones.ts";
import { historiesOfLostReplicas, isPresumedRunning } from "./dropped-replicas.ts";
import type { HistoryState } from "./history-op.ts";
import { nodeOf } from "./node-of.ts";
import { createNode } from "./nodes.ts";
import { compareAge, compareAgeFailureLast, sortByAge } from "./op-age.ts";
import { intervalOf } from "./op-interval.ts";
import { applyOperation } from "./operation.ts";
import { determineRemoteStatus, unpackRemoteAttributes } from "./remote-status.ts";
import { targetRole, unpackResource } from "./resources.ts";
import { processState } from "./resulting-state.ts";

/** Reads every node's history once, remote nodes' after that of their connections. */
export function unpackHistories(ws: WorkingSet, states: Element[]): void {
  // With shutdown locks a remote node does not wait for its connection. Read before its driver, it is taken for lost.
  if (ws.corrects.remoteShutdownLock && ws.config.shutdownLock)
    historyPass(
      ws,
      states.filter((state) => nodeOf(ws, state)?.isRemote === false),
      false,
    );
  while (historyPass(ws, states, false));
  historyPass(
    ws,
    ws.corrects.replicaOnRemoteHost ? hostsFirst(ws, states) : states,
    ws.config.fencingEnabled,
  );
  // Without fencing the original takes even these for empty, and starts their services a second time.
  const leftAlone = (): Element[] => states.filter((state) => isLeftAlone(nodeOf(ws, state)));
  if (ws.corrects.historyOfUnmanagedRemote) while (historyPass(ws, leftAlone(), true));
  for (const container of ws.stopNeeded) {
    const node = currentNode(container);
    if (node !== null) action(ws, container, "stop", node, false);
  }
  ws.stopNeeded.length = 0;
}

/** Read before its remote host, a replica that is connected has no container, and is restarted. */
function hostsFirst(ws: WorkingSet, states: Element[]): Element[] {
  const isReplica = (state: Element): number => Number(nodeOf(ws, state)?.isBundle === true);
  return states.toSorted((a, b) => isReplica(a) - isReplica(b));
}

/** A remote node or guest that has been unmanaged or in maintenance ever since its history was last read, or is blocked. */
function isLeftAlone(node: Node | null): boolean {
  if (node?.connection == null) return false;
  const { managed, launcher } = node.connection;
  if (launcher?.activeOn.length === 0) return false;
  if (!node.remoteMaintenance) return launcher?.blocked === true;
  return !managed || launcher?.managed === false || isTrue(node.attributes.get("maintenance"));
}

function historyPass(ws: WorkingSet, states: Element[], all: boolean): boolean {
  let again = false;
  for (const state of states) {
    const node = nodeOf(ws, state);
    if (node === null || node.historyUnpacked) continue;
    if (!all && !historyIsDue(ws, node)) continue;
    if (node.isRemote) {
      determineRemoteStatus(node);
      unpackRemoteAttributes(ws, node, state);
    }
    node.historyUnpacked = true;
    unpackNodeHistory(ws, node, state);
    again = true;
  }
  return again;
}

function historyIsDue(ws: WorkingSet, node: Node): boolean {
  const connection = node.connection;
  if (node.isGuest) {
    return (
      connection!.currentRole === Role.started && connection!.launcher!.currentRole === Role.started
    );
  }
  if (node.isRemote) {
    return (
      connection !== null && (ws.config.shutdownLock || connection.currentRole === Role.started)
    );
  }
  return ws.config.fencingEnabled || ws.config.shutdownLock || node.online;
}

function unpackNodeHistory(ws: WorkingSet, node: Node, state: Element): void {
  const entries = historiesOf(state);
  entries.push(...historiesOfLostReplicas(ws, node, entries));
  let orphanedFillers = false;
  for (const entry of entries) {
    const resource = unpackEntry(ws, node, entry);
    if (resource?.orphan && entry.has("container")) orphanedFillers = true;
  }
  if (orphanedFillers) linkOrphanedFillers(ws, entries);
  // The connections into a remote node's containers are the members'. The original leaves them untied.
  if (ws.corrects.removedGuests && node.isBareRemote && node.active.some(({ orphan }) => orphan))
    for (const each of statesOf(ws.cib)) linkOrphanedFillers(ws, historiesOf(each));
}

/** A connection whose container left the configuration with it still belongs to the container. */
function linkOrphanedFillers(ws: WorkingSet, entries: Element[]): void {
  for (const entry of entries) {
    const containerId = entry.get("container");
    if (containerId === null) continue;
    const container = ws.resourcesById.get(containerId);
    const resource = ws.resourcesById.get(entry.id);
    if (container === undefined || resource === undefined) continue;
    if (!resource.orphan || resource.launcher !== null || !resource.isConnection) continue;
    resource.launcher = container;
    container.launched.push(resource);
  }
}

function unpackEntry(ws: WorkingSet, node: Node, entry: Element): Resource | null {
  const id = entry.get("id");
  if (id === null || id === "") {
    ws.messages.push({ level: "error", text: "Ignoring invalid lrm_resource entry: No id" });
    return null;
  }
  let ops: Element[] = [];
  for (const child of entry.children) {
    if (child instanceof Element && child.name === "lrm_rsc_op") ops.push(child);
  }
  if (ops.length === 0 && isMarkedRunning(ws, entry)) addDoubt(ws, node, id, "result-missing");
  const presumed = isPresumedRunning(ws, node, entry);
  const empty = ops.length === 0 && !presumed;
  if (!ws.config.shutdownLock && empty) return null;
  let resource = findResource(ws, node, entry);
  if (resource === null) {
    if (empty) return null;
    resource = createOrphan(ws, entry, id);
    if (resource === null) return null;
  }
  if (ws.config.shutdownLock) unpackShutdownLock(ws, entry, resource, node);
  const before = resource.currentRole;
  resource.currentRole = Role.unknown;
  if (ops.length > 1) {
    warnOfDuplicates(ws, ops);
    ops = sortByAge(ws, ops, ws.corrects.failureInSameSecond ? compareAgeFailureLast : compareAge);
  }
  const state: HistoryState = { lastFailure: null, onFail: OnFail.ignore };
  for (const op of ops) applyOperation(ws, resource, node, op, state);
  if (presumed && resource.currentRole === Role.unknown) resource.currentRole = Role.started;
  if (resource.orphan && showsUnpromoted(resource, state))
    node.unpromotedOrphans.add(withoutInstance(id));
  makeRecurring(ws, resource, node, ops);
  processState(ws, resource, node, state.onFail);
  readStray(ws, resource, node, ops.at(-1));
  const wanted = targetRole(resource);
  if (wanted !== null && (resource.nextRole === Role.unknown || wanted < resource.nextRole)) {
    resource.nextRole = wanted;
  }
  if (before > resource.currentRole) resource.currentRole = before;
  return resource;
}

/** A failed demotion or stop leaves a lower role on record than the service may have. */
function showsUnpromoted({ currentRole }: Resource, { onFail }: HistoryState): boolean {
  return onFail === OnFail.ignore && currentRole !== Role.unknown && currentRole !== Role.promoted;
}

function warnOfDuplicates(ws: WorkingSet, ops: readonly Element[]): void {
  // Two to five as a rule, for each resource on each node: compared without making a list of them.
  for (let i = 1; i < ops.length; i++) {
    const id = ops[i]!.get("id");
    for (let j = 0; id !== null && j < i; j++) {
      if (ops[j]!.get("id") !== id) continue;
      ws.messages.push({ level: "error", text: `Duplicate lrm_rsc_op entries named ${id}` });
      break;
    }
  }
}

function unpackShutdownLock(ws: WorkingSet, entry: Element, resource: Resource, node: Node): void {
  const text = entry.get("shutdown-lock");
  if (text === null) return;
  const time = Number.parseInt(text, 10);
  if (!(time > 0)) return;
  const limit = timeoutSeconds(ws.config.shutdownLockMs);
  if (ws.config.shutdownLockMs > 0 && ws.nowSeconds > time + limit) {
    action(ws, resource, "lrm_delete", node, false);
    return;
  }
  resource.lockNode = node;
  resource.lockTime = time;
}

/** In a replica, this id is its own service. The original may take that for the orphan of a dropped replica. */
export function isOwnInstance(ws: WorkingSet, node: Node, id: string): boolean {
  return ws.corrects.droppedReplicas && node.isBundle && ws.resourcesById.has(`${id}:0`);
}

/** The resource a history entry speaks of; orphan instances are made as needed. */
function findResource(ws: WorkingSet, node: Node, entry: Element): Resource | null {
  const { id } = entry;
  let resource = ws.resourcesById.get(id) ?? null;
  // An orphan stands behind all that is configured: an instance that goes by its id is met first.
  if (resource === null || resource.orphan) {
    resource = ws.resourcesByHistoryId.get(id) ?? resource;
  }
  if (resource?.orphan && isOwnInstance(ws, node, id)) resource = null;
  let parent: Resource;
  if (resource === null) {
    const zero = ws.resourcesById.get(`${withoutInstance(id)}:0`);
    if (zero === undefined || zero.unique) return null;
    resource = zero;
    parent = zero.top();
  } else {
    if (resource.variant !== Variant.primitive) return null;
    parent = resource.top();
  }
  if (parent.variant === Variant.clone && !parent.unique) {
    const bundle = parent.parent;
    if (bundle !== null && bundle.variant === Variant.bundle) {
      const replica = bundle.bundleData!.replicas.find((r) => r.node === node);
      resource = replica?.child ?? null;
    } else {
      resource = findAnonymous(ws, node, parent, entry);
    }
  }
  if (resource !== null && id !== resource.id && id !== resource.historyId) {
    resource.historyId = id;
    ws.resourcesByHistoryId.set(id, resource);
  }
  return resource;
}

/** The resource of that configured id in an instance (which may be a group). */
function member(instance: Resource, id: string): Resource | null {
  if (instance.id === id || instance.configId === id) return instance;
  for (const child of instance.children) {
    if (child.id === id || child.configId === id) return child;
  }
  return null;
}

function findAnonymous(
  ws: WorkingSet,
  node: Node,
  clone: Resource,
  entry: Element,
): Resource | null {
  const id = withoutInstance(entry.id);
  let inactive: Resource | null = null;
  let found: Resource | null = null;
  // Where instances are scarce, a stray copy must not take that of a healthy copy which is read later.
  let skipInactive = clone.clone!.max < ws.nodes.length && isStray(ws, entry);
  for (const instance of clone.children) {
    const locations = locationNodes(instance, "pending");
    if (locations.length > 0) {
      if (locations[0] !== node) continue;
      found = member(instance, id);
      if (found !== null && found.activeOn.length > 0) {
        // A second entry for this node: what is beyond the first is an orphan.
        skipInactive = true;
        found = null;
      }
      if (found !== null) break;
    } else if (!skipInactive && inactive === null && !instance.blocked) {
      inactive = member(instance, id);
      if (inactive?.pendingNode != null && inactive.pendingNode !== node) inactive = null;
    }
  }
  if (found === null && !skipInactive) found = inactive;
  const universal = clone.clone!.max === ws.nodes.length;
  if (
    found !== null &&
    !found.needsFencing &&
    (!node.online || node.unclean) &&
    !node.isGuest &&
    !universal
  ) {
    found = null;
  }
  if (found !== null) return found;
  const orphan = createInstance(ws, unpackResource, clone);
  return orphan === null ? null : member(orphan, id);
}

/** The node of a removed connection is made after the states are read: it learns here of its fencing or leave. */
function recallRemoved(ws: WorkingSet, node: Node, connection: Element): void {
  const state = ws.cib.first("status")?.child("node_state", connection.id);
  if (state != null) readReach(ws, node, state);
  else if (wasDown(connection)) {
    // It was down, and its state has been removed too.
    node.unclean = false;
    node.reach = "left";
  }
}

function wasDown(connection: Element): boolean {
  const last = lastOperation(connection);
  return last?.get("operation") === "stop" || last?.get("rc-code") !== "0";
}

/**
 * A stopped member keeps the history of a deleted connection. The original ties that to whichever node has
 * the name by now, and shuts it down.
 */
function isOfFormerNode(ws: WorkingSet, entry: Element, id: string): boolean {
  const node = ws.corrects.reusedNodeName && connectsToRemote(entry) ? ws.findNode(id) : null;
  if (node === null || !wasDown(entry)) return false;
  return !node.isRemote || node.connection?.orphan === false;
}

/** A resource that history knows and the configuration does not. */
function createOrphan(ws: WorkingSet, entry: Element, id: string): Resource | null {
  if (isOfFormerNode(ws, entry, id)) return null;
  const xml = new Element("primitive", entry.attributes.slice());
  xml.set("id", id);
  const orphan = unpackResource(ws, xml, null, null);
  if (orphan === null) return null;
  if (orphan.isConnection) {
    const node = ws.findNode(id) ?? createNode(ws, id, id, "remote", 0);
    node.connection = orphan;
    orphan.connectionOf = node;
    node.shutdown = true;
    node.unclean = ws.config.startupFencing;
    node.unseen = true;
    if (ws.corrects.removedGuests) recallRemoved(ws, node, entry);
  }
  orphan.orphan = true;
  orphan.hadContainer = entry.has("container");
  ws.resources.push(orphan);
  if (!ws.config.stopOrphanResources) orphan.managed = false;
  else resourceLocation(ws, orphan, null, -INFINITY_SCORE, { kind: "orphan" });
  return orphan;
}

/** Recurring operations since the last start exist already: they become optional actions. */
function makeRecurring(ws: WorkingSet, resource: Resource, node: Node, ops: Element[]): void {
  if (!node.online) return;
  // Where a resource does not run there is but the probe that found it so.
  if (ops.length === 1 && intervalOf(ops[0]!) <= 0) return;
  const { start, stop } = activeRange(ops);
  for (let i = 0; i < ops.length; i++) {
    if (start < stop && i <= stop) continue;
    if (i < start) continue;
    const op = ops[i]!;
    const intervalMs = intervalOf(op);
    if (intervalMs <= 0 || op.get("op-status") === "-1") continue;
    if (op.get("cancelled") === "true") continue;
    const task = op.get("operation") ?? "";
    const key = opKey(resource.id, task, intervalMs);
    resourceAction(ws, resource, key, task, node, true, intervalMs);
  }
}

/** Positions of the last start and the last stop; -1 for none. */
export function activeRange(ops: readonly Element[]): { start: number; stop: number } {
  let start = -1;
  let stop = -1;
  let impliedByMonitor = -1;
  let impliedByRole = -1;
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i]!;
    const task = op.get("operation");
    if (task === "stop" && op.get("op-status") === "0") stop = i;
    else if (task === "start" || task === "migrate_from") start = i;
    else if (task === "monitor" && impliedByMonitor <= stop) {
      const rc = op.get("rc-code");
      if (rc === "0" || rc === "8") impliedByMonitor = i;
    } else if (task === "promote" || task === "demote") impliedByRole = i;
  }
  if (start === -1) start = impliedByRole !== -1 ? impliedByRole : impliedByMonitor;
  return { start, stop };
}
