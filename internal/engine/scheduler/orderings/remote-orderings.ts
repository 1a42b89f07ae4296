import { isRecurring } from "../actions/actions.ts";
import { fenceNode } from "../actions/fence-node.ts";
import type { Action, Link } from "../model/action.ts";
import { O, Role } from "../model/constants.ts";
import { isLeaving, isProbe, isProbedFirst, remoteState } from "../model/remote-state.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { newOrdering, orderBeforeTask } from "./orderings.ts";

/** Orders what happens on remote and guest nodes against their connections. */
export function orderRemoteActions(ws: WorkingSet): void {
  if (!ws.haveRemoteNodes) return;
  const actions = ws.actions.slice();
  for (let i = actions.length - 1; i >= 0; i--) {
    const action = actions[i]!;
    const resource = action.resource;
    if (resource === null) continue;
    if (resource.isConnection && action.task === "clear_failcount") {
      newOrdering(ws, {
        firstResource: resource,
        first: action,
        thenResource: resource,
        thenTask: resource.key("start"),
        flags: O.ordered,
      });
      continue;
    }
    const node = action.node;
    if (node === null || !node.isRemote || action.pseudo) continue;
    const connection = node.connection;
    if (connection === null) continue;
    // The DC ends a shutdown lock by itself. In the original that waits for a node that may never come back.
    const endsLock = action.task === "lrm_delete" && !resource.activeOn.includes(node);
    if (ws.corrects.remoteShutdownLock && endsLock && !node.online) continue;
    if (action.task === "start" && !ws.concessions.fewerOrders)
      orderStopsElsewhere(ws, connection, action);
    if (isProbedFirst(ws, action)) thenMove(ws, action, connection);
    else if (connection.launcher !== null) onGuest(ws, connection, connection.launcher, action);
    else onRemote(ws, connection, action);
  }
}

/** If the connection cannot be made the resource had better stay where it was. */
function orderStopsElsewhere(ws: WorkingSet, connection: Resource, start: Action): void {
  const actions = start.resource!.actions;
  for (let i = actions.length - 1; i >= 0; i--) {
    const other = actions[i]!;
    if (other.node === start.node || other.task !== "stop") continue;
    if (ws.corrects.abandonedMigration && endsMigration(other, start)) continue;
    newOrdering(ws, {
      firstResource: connection,
      firstTask: connection.key("start"),
      thenResource: start.resource,
      then: other,
      flags: O.ordered,
    });
  }
}

/**
 * The stop on the source of a migration that has arrived, or on the target of one that is given up.
 * Nothing could stay there, and the connection may have to wait for it.
 */
function endsMigration(stop: Action, { resource, node }: Action): boolean {
  const isStopThere = ({ action }: Link): boolean =>
    action.resource === resource && action.task === "stop" && action.node === node;
  return resource!.dangling.includes(stop.node!) || stop.after.some(isStopThere);
}

function startThen(ws: WorkingSet, first: Resource, action: Action, flags: number): void {
  if (ws.concessions.pinned.has(first.id)) return;
  newOrdering(ws, {
    firstResource: first,
    firstTask: first.key("start"),
    thenResource: action.resource,
    then: action,
    flags: flags | O.unrunnableFirstBlocks | O.guestAllowed,
  });
}

function thenStop(ws: WorkingSet, action: Action, connection: Resource, flags: number): void {
  newOrdering(ws, {
    firstResource: action.resource,
    first: action,
    thenResource: connection,
    thenTask: connection.key("stop"),
    flags: flags | O.guestAllowed,
  });
}

function thenMove(ws: WorkingSet, action: Action, connection: Resource): void {
  for (const task of ["migrate_to", "stop"])
    orderBeforeTask(ws, action, connection, connection.key(task), O.ordered);
}

function onRemote(ws: WorkingSet, connection: Resource, action: Action): void {
  const node = action.node!;
  const state = remoteState(node);
  switch (action.task) {
    case "start":
    case "promote":
      startThen(ws, connection, action, state === "failed" ? O.firstImpliesThen : O.none);
      return;
    case "stop":
    case "migrate_to":
    case "migrate_from":
      if (state === "alive") {
        thenStop(ws, action, connection, O.thenImpliesFirst);
      } else if (state === "failed") {
        const reason = { kind: "connection-lost", resources: "active" } as const;
        fenceNode(ws, node, reason, false);
      } else if (connection.nextRole === Role.stopped) {
        thenStop(ws, action, connection, O.thenImpliesFirst);
      } else {
        startThen(ws, connection, action, O.none);
      }
      return;
    case "demote":
      if (state === "resting" || state === "unknown") startThen(ws, connection, action, O.none);
      return;
    case "cancel":
      // A demotion waits for it. The original blocks both if the connection has to stop for want of a start.
      if (!ws.corrects.cancelBeforeDemotion || state !== "alive") break;
      if (action.resource!.currentRole !== Role.promoted) break;
      newOrdering(ws, {
        firstResource: connection,
        firstTask: connection.key("start"),
        thenResource: action.resource,
        then: action,
        flags: O.ordered,
      });
      return;
    default:
      break;
  }
  if (isRecurring(action)) return startThen(ws, connection, action, O.firstImpliesThen);
  // While its lost driver is not fenced, the original fences it again with each decision.
  const fenced = ws.corrects.fenceRemoteOnce && node.reach === "fenced";
  if (action.task === "monitor" && state === "failed" && !fenced) {
    const reason = { kind: "connection-lost", resources: "unknown" } as const;
    fenceNode(ws, node, reason, false);
  }
  if (isLeaving(node)) {
    thenStop(ws, action, connection, O.unrunnableFirstBlocks);
  } else {
    startThen(ws, connection, action, O.none);
  }
}

function onGuest(ws: WorkingSet, connection: Resource, container: Resource, action: Action): void {
  if (container.failed) {
    const reason = { kind: "container-failed", container: container.id } as const;
    fenceNode(ws, action.node!, reason, false);
  }
  switch (action.task) {
    case "start":
    case "promote":
      startThen(ws, container, action, O.firstImpliesThen);
      startThen(ws, connection, action, O.none);
      return;
    case "stop":
    case "demote":
    case "migrate_to":
    case "migrate_from":
      // With a failed container they are implied by its stop.
      if (!container.failed) thenStop(ws, action, connection, O.none);
      return;
    case "cancel":
      // Nothing to wait for: what is not monitored any more when the connection is lost.
      return;
    default:
      // The original never runs this probe, and starts elsewhere what may run on in the guest.
      if (ws.corrects.probeBeforeGuestMoves && isProbe(action) && isLeaving(action.node!))
        thenStop(ws, action, connection, O.none);
      else startThen(ws, connection, action, isRecurring(action) ? O.firstImpliesThen : O.none);
  }
}
