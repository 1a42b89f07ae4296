import { LEASE_ATTRIBUTE } from "../../sbd/mod.ts";
import { needsOfNodes } from "../assign/guest-prerequisites.ts";
import type { Action } from "../model/action.ts";
import { A, Discovery, Needs, O, Variant } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import { hasDriver } from "../model/remote-state.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { announceAfterFencing } from "../notify/after-fencing.ts";
import { linkActions } from "../orderings/links.ts";
import { newOrdering } from "../orderings/orderings.ts";
import { mayHaveRunningMachine } from "../safety/doubts.ts";
import { fenceAfterProbes, stopAfterFencing } from "../safety/guard.ts";
import { findFirst, taskActions } from "./actions.ts";
import { canFence, fencingAction, hasMajority } from "./fence-node.ts";
import { newNodeAction } from "./node-actions.ts";

/** Fencing and shutdown of nodes, with their order among themselves and against the rest. */
export function scheduleFencingAndShutdowns(ws: WorkingSet): void {
  const managed = ws.resources.some(anyManaged);
  const fencing: Action[] = [];
  const shutdowns: Action[] = [];
  let dcDown: Action | null = null;
  let unsafe = false;
  // Members have leases only where one side of a split can have quorum, as in a pair with an arbitrator.
  const isExclusive = ws.nodes.some((node) => node.isDc && node.attributes.has(LEASE_ATTRIBUTE));
  const contested = ws.corrects.membersFencedFirst && !hasMajority(ws) && !isExclusive;
  const rivals: Action[] = [];
  // Members come first: remote nodes wait for them, also in the chain of serial fencing.
  const nodes = contested ? ws.nodes.toSorted((a, b) => +a.isRemote - +b.isRemote) : ws.nodes;
  for (const node of nodes) {
    if (node.isGuest) {
      const reset = node.remoteReset && managed && canFence(ws, node);
      if (reset && !mayHaveRunningMachine(ws, node)) fenceGuest(ws, node);
      continue;
    }
    if (mayStayUnseen(ws, node)) continue;
    const fenced = node.unclean && managed && canFence(ws, node);
    if (fenced) {
      const text = `Scheduling node ${node.name} for fencing`;
      ws.messages.push({ level: "log", origin: "schedule_fencing", text });
      const fence = fencingAction(ws, node, null, false, { kind: "node-unclean" }, false);
      orderVsFencing(ws, fence);
      // Without a majority, a lost member may be well and have quorum too. The remote nodes belong to the winner.
      if (node.isRemote) for (const rival of rivals) linkActions(rival, fence, O.ordered);
      else if (contested) {
        moveConnectionsAfter(ws.nodes, node, fence);
        if (!node.online && !node.isDc) rivals.push(fence);
      } else if (ws.corrects.membersFencedFirst && node.online) {
        // A guest or replica that is still driven by a DC when that dies would be restarted.
        const remotes = ws.nodes.filter(({ isBareRemote }) => isBareRemote);
        moveConnectionsAfter(remotes, node, fence);
      }
      if (
        ws.corrects.probeBeforeFencing &&
        node.reach === "connected" &&
        node.connection?.activeOn.length === 0
      )
        fenceAfterProbes(ws, node.connection, fence);
      if (node.isDc) {
        dcDown = fence;
      } else {
        const last = fencing[fencing.length - 1];
        if (!ws.config.concurrentFencing && last !== undefined) {
          linkActions(last, fence, O.ordered);
        }
        fencing.push(fence);
      }
    } else if (node.online && node.shutdown && !node.isRemote) {
      const down = newNodeAction(ws, `do_shutdown-${node.name}`, "do_shutdown", node, false);
      orderStopsBefore(ws, node, down);
      down.meta.set("op_no_wait", "true");
      if (node.isDc) dcDown = down;
      else shutdowns.push(down);
    }
    if (!node.unclean || fenced) continue;
    unsafe = true;
    const text = `Node ${node.name} is unclean but cannot be fenced`;
    ws.messages.push({ level: "warning", text });
  }
  if (unsafe && !ws.config.fencingEnabled) {
    const text =
      "Resource functionality and data integrity cannot be guaranteed " +
      "(configure, enable, and test fencing to correct this)";
    ws.messages.push({ level: "warning", text });
  }
  if (dcDown === null) return;
  if (dcDown.task === "do_shutdown") {
    for (let i = shutdowns.length - 1; i >= 0; i--) linkActions(shutdowns[i]!, dcDown, O.ordered);
  }
  const before = ws.config.concurrentFencing ? fencing : fencing.slice(-1);
  for (let i = before.length - 1; i >= 0; i--) linkActions(before[i]!, dcDown, O.ordered);
}

/** While no node may run anything, nobody may connect, and nothing can start twice. The original fences it. */
function mayStayUnseen(ws: WorkingSet, node: Node): boolean {
  if (!ws.corrects.idleStartupFencing || !node.isBareRemote) return false;
  if (!node.unseen || node.reach !== "never-seen" || node.active.length > 0) return false;
  return ws.nodes.every((each) => !each.online || each.standby || each.maintenance);
}

/**
 * The original takes a driver's connections at once. If that still runs, it reports them as lost: their nodes are then
 * fenced, should its side win a split, or its own fencing fail once.
 */
function moveConnectionsAfter(nodes: readonly Node[], driver: Node, fence: Action): void {
  for (const { connection } of nodes) {
    if (!connection?.activeOn.includes(driver)) continue;
    for (const start of connection.actions)
      if (start.task === "start") linkActions(fence, start, O.ordered);
  }
}

/** Whether the node is fenced when it is unclean. */
export function wouldFence(ws: WorkingSet, node: Node): boolean {
  return ws.resources.some(anyManaged) && canFence(ws, node);
}

function anyManaged(resource: Resource): boolean {
  return resource.managed || resource.children.some(anyManaged);
}

function orderStopsBefore(ws: WorkingSet, node: Node, shutdown: Action): void {
  for (let i = ws.actions.length - 1; i >= 0; i--) {
    const stop = ws.actions[i]!;
    if (stop.task !== "stop" || stop.node !== node || stop.resource === null) continue;
    const resource = stop.resource;
    if (resource.maintenance || node.maintenance) continue;
    if (!resource.managed && !resource.blocked) continue;
    stop.flags &= ~A.optional;
    newOrdering(ws, {
      firstResource: resource,
      first: stop,
      then: shutdown,
      flags: O.ordered | O.unrunnableFirstBlocks,
    });
  }
}

/** A guest is fenced by stopping its container: a pseudo-action says so. */
function fenceGuest(ws: WorkingSet, node: Node): void {
  const connection = node.connection!;
  const container = connection.launcher!;
  let stop = findFirst(container.actions, null, "stop", null);
  const restarts = findFirst(container.actions, null, "start", null) !== null;
  const fence = fencingAction(
    ws,
    node,
    restarts ? "reboot" : "off",
    false,
    { kind: "guest-unclean" },
    false,
  );
  fence.flags |= A.pseudo | A.runnable;
  if (stop?.pseudo) {
    const host = fencingAction(ws, stop.node!, null, false, null, false);
    linkActions(host, fence, O.unrunnableFirstBlocks | O.firstImpliesThen);
  } else if (stop !== null) {
    linkActions(stop, fence, O.unrunnableFirstBlocks | O.firstImpliesThen);
  } else {
    stop = findFirst(connection.actions, null, "stop", null);
    if (stop !== null) linkActions(stop, fence, O.ordered);
    if (ws.corrects.probeBeforeFencing) fenceAfterProbes(ws, container, fence);
  }
  orderVsFencing(ws, fence);
}

/** Orders everything that matters against the fencing of a node. */
function orderVsFencing(ws: WorkingSet, fence: Action): void {
  const spared = sparedByReplica(ws, fence.node!);
  for (const resource of ws.resources)
    if (!spared.has(resource)) orderResource(ws, resource, fence);
}

/**
 * What the connections that have yet to be made are ordered after. It never runs in a replica, whose container may
 * stop only after something on their nodes. The original has it wait for that stop, and stands still.
 */
function sparedByReplica(ws: WorkingSet, fenced: Node): Set<Resource> {
  if (!ws.corrects.guestFencingSparesOthers || !fenced.isBundle) return new Set();
  const unreached = ws.nodes.filter(
    (node) => node.isBareRemote && node.connection !== null && !hasDriver(node),
  );
  if (unreached.length === 0) return new Set();
  const { needed } = needsOfNodes(ws, unreached);
  const own = fenced.connection!.launcher!.top(true);
  return new Set(ws.resources.filter((each) => needed.has(each) && each !== own));
}

function orderResource(ws: WorkingSet, resource: Resource, fence: Action): void {
  if (resource.children.length > 0) {
    for (const child of resource.children) orderResource(ws, child, fence);
    return;
  }
  if (!resource.managed) return;
  const node = fence.node!;
  // It never runs in a guest, and a container on its remote node can only be stopped once it has started.
  if (ws.corrects.guestFencingSparesOthers && node.isGuest && resource.connectionOf?.isBareRemote)
    return;
  for (let i = resource.actions.length - 1; i >= 0; i--) {
    const action = resource.actions[i]!;
    if (action.needs === Needs.fencing) {
      linkActions(fence, action, O.ordered);
    } else if (
      action.needs === Needs.quorum &&
      action.task === "start" &&
      resource.allowed.has(node) &&
      !isKnownOn(resource, node)
    ) {
      // Its state there is unknown, so it may be active until the node is shot.
      const spared = ws.corrects.guestFencingSparesOthers && isForeignToGuest(resource, node);
      linkActions(fence, action, O.ordered | (spared ? 0 : O.unrunnableFirstBlocks));
    }
  }
  orderImpliedStops(ws, resource, fence, node);
  stopAfterFencing(resource, fence);
}

/** Never probed there, since it cannot run there: it need not stop while the guest cannot be fenced. */
function isForeignToGuest(resource: Resource, node: Node): boolean {
  if (!node.isGuest || resource === node.connection) return false;
  if (resource.fenceDevice || resource.isConnection) return true;
  return resource.allowed.mode(node) === Discovery.never && !node.doubts.lostHistory(resource);
}

/** An instance of an anonymous clone is known where its clone is; a cloned group may be in part. */
function isKnownOn(resource: Resource, node: Node): boolean {
  if (resource.known.has(node)) return true;
  const parent = resource.parent;
  return parent?.variant === Variant.clone && !parent.unique && parent.known.has(node);
}

function orderImpliedStops(ws: WorkingSet, resource: Resource, fence: Action, node: Node): void {
  const implied = resource.needsFencing || node.isGuest;
  const inBundle = resource.bundle() !== null;
  const stops = taskActions(resource, node, "stop", false);
  const topStop =
    stops.length > 0 && implied ? findFirst(resource.top().actions, null, "stop", null) : null;
  for (const stop of stops) {
    stop.flags |= A.pseudo | A.runnable;
    if (implied) {
      if (!inBundle) linkActions(fence, stop, O.guestAllowed);
      if (topStop !== null) linkActions(fence, topStop, O.guestAllowed);
    }
    if (resource.notify) announceAfterFencing(ws, stop, resource, fence);
  }
  for (const demote of taskActions(resource, node, "demote", false)) {
    const gone = !demote.node!.online || demote.node!.unclean || resource.failed;
    if (!gone) continue;
    demote.flags |= A.pseudo | A.runnable;
    if (!inBundle && implied) linkActions(fence, demote, O.guestAllowed | O.ordered);
  }
}
