/**
 * Enforces one rule: a doubt counts as an instance until a probe, a stop or a fencing ends it. Starts and
 * promotions that would exceed a resource's limit wait for that proof. `plan` calls the exported steps in
 * the order in which they stand here; the slots of `promoted-max` are counted in assign/promotable.ts.
 */

import { findFirstByKey } from "../actions/actions.ts";
import { fenceNode } from "../actions/fence-node.ts";
import { newNodeAction } from "../actions/node-actions.ts";
import { isPointless } from "../actions/probes.ts";
import { singleNode } from "../assign/compatible.ts";
import { needsOfNodes } from "../assign/guest-prerequisites.ts";
import type { Action } from "../model/action.ts";
import { A, O, Role, Variant } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import { hasDriver, isProbe, isProbedFirst } from "../model/remote-state.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf, roleOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { linkActions } from "../orderings/links.ts";
import { orderBeforeTask, orderResourceActions } from "../orderings/orderings.ts";
import { formerClone, mayBePromoted } from "../unpack/dropped-replicas.ts";
import {
  hadLostHistory,
  isBeyondProbes,
  mayRunUnseen,
  mayStillRun,
  unprobedParts,
} from "./doubts.ts";

const START_AND_PROMOTE = ["start", "promote"];
const UNPROBED = { kind: "connection-lost", resources: "unprobed" } as const;

function waitFor(
  ws: WorkingSet,
  proof: Action,
  resource: Resource,
  tasks: string[],
  flags: number,
): void {
  for (const task of tasks) orderBeforeTask(ws, proof, resource, resource.key(task), flags);
}

function probesOf(resource: Resource): readonly Action[] {
  return resource.actionsByKey.get(resource.key("monitor")) ?? [];
}

/** A lost guest is restarted for what may run there, as for what is known to. Else its machine could migrate with it. */
export function restartGuestsInDoubt(ws: WorkingSet): void {
  for (const node of ws.nodes) {
    if (!node.isGuest || node.isBundle || node.maintenance) continue;
    const { failed, launcher } = node.connection!;
    if (!failed || launcher!.activeOn.length === 0) continue;
    if (ws.resources.some((each) => each.managed && mayStillRun(each, node)))
      fenceNode(ws, node, UNPROBED, false);
  }
}

/** What may run in a guest that cannot be probed ends with the guest's machine. A bundle orders its replicas itself. */
export function waitForMachineStops(ws: WorkingSet): void {
  if (ws.nodes.some(({ reach }) => reach === "never-seen")) ws.nodeNeeds = needsOfNodes(ws);
  for (const node of ws.nodes) {
    if (!node.isGuest || node.isBundle || (node.online && node.reach !== "never-seen")) continue;
    const machine = node.connection!.launcher!;
    for (const resource of machine.activeOn.length === 0 ? [] : ws.resources) {
      const unseen =
        mayRunUnseen(ws, resource, node) &&
        primitivesOf(resource).some((each) => !isPointless(ws, each, node));
      if (!hadLostHistory(resource, node) && !unseen) continue;
      // It would outlive a migration.
      if (mayStillRun(resource, node)) machine.allowMigrate = false;
      for (const task of START_AND_PROMOTE)
        orderResourceActions(ws, machine, "stop", resource, task, O.ordered);
    }
  }
}

/** Needs the probes made. Where none can come, the node is fenced instead. */
export function waitForProbes(ws: WorkingSet): void {
  for (const probe of ws.actions.filter(isProbe)) {
    const { resource, node } = probe;
    // To find nothing there is news too, and calls for another decision.
    if (probe.runnable && node!.doubts.ids("result-missing").has(resource!.probedId))
      ws.interim = true;
    if (ws.corrects.promoteAfterProbes) promoteAfter(ws, probe);
  }
  for (const node of ws.nodes) {
    if (isLostForProbes(ws, node) && ws.resources.some((each) => mayStillRun(each, node)))
      fenceNode(ws, node, UNPROBED, false);
    if (!node.isBundle && node.connection !== null)
      waitForConnectionProbes(ws, node, node.connection);
  }
}

/** The promoted instance may be the one that is not probed yet, or be in a container that is not. */
function promoteAfter(ws: WorkingSet, probe: Action): void {
  const [resource, node] = [probe.resource!, probe.node!];
  const bundle = resource.parent?.bundleData;
  const isContainer = bundle?.replicas.some(({ container }) => container === resource);
  const clone = isContainer ? bundle!.child : resource.top();
  if (!clone?.promotable) return;
  // A connection that has yet to start may itself wait for the promotion.
  const unseen =
    mayRunUnseen(ws, clone, node) ||
    (node.reach === "never-seen" && !ws.nodeNeeds.waiting.has(node));
  if (node.connection !== null && !hasDriver(node) && !unseen) return;
  const blocks = node.pending && roleOf(clone, true) !== Role.promoted;
  waitFor(ws, probe, clone, ["promote"], O.ordered | (blocks ? O.unrunnableFirstBlocks : O.none));
}

/** A remote node that was lost, and whose connection nobody will make again. */
function isLostForProbes(ws: WorkingSet, node: Node): boolean {
  if (!ws.config.fencingEnabled || node.online || !node.isBareRemote) return false;
  if (node.reach === "connected" || node.leftOrFenced) return false;
  return node.connection?.assignedTo === null || node.connection?.managed === false;
}

/**
 * After a refresh, a connection that is unmanaged or due to stop counts as stopped until its probe.
 * Its node is not probed meanwhile, and what runs there would be started a second time. So it is
 * with a guest's machine, also if the guest was never connected.
 */
function waitForConnectionProbes(ws: WorkingSet, node: Node, connection: Resource): void {
  const { launcher } = connection;
  const unseen = node.reach === "never-seen" && launcher?.activeOn.length === 0;
  if (!unseen && (node.online || node.reach !== "connected")) return;
  const proofs = unseen
    ? probesOf(launcher).filter((probe) => !probe.node!.isRemote)
    : [...probesOf(connection), ...(launcher === null ? [] : probesOf(launcher))];
  const waiting = ws.resources
    .filter((each) => launcher === null || unseen || hadLostHistory(each, node))
    .flatMap((each) => (each.variant === Variant.group ? [each, ...each.children] : [each]))
    .filter(({ fenceDevice, isConnection }) => !fenceDevice && !isConnection);
  for (const proof of proofs)
    for (const each of waiting) waitFor(ws, proof, each, START_AND_PROMOTE, O.ordered);
}

/** Blocks what would be one instance too many beside those on nodes that cannot be probed. Needs all actions made. */
export function waitForUnreachableNodes(ws: WorkingSet): void {
  const unreachable = ws.nodes.filter((node) => isBeyondProbes(ws, node));
  for (const resource of ws.resources) {
    waitForDroppedReplica(ws, resource);
    const nodes = unreachable.filter((node) => mayStillRun(resource, node));
    const surplus = surplusInstances(resource, nodes);
    for (const node of nodes) {
      for (const alike of Map.groupBy(
        unprobedParts(resource, node),
        ({ probedId }) => probedId,
      ).values()) {
        const guest = ws.nodes.find(({ connection }) => connection?.launcher === alike[0]) ?? null;
        const waiting = guest === null ? alike : [...alike, ...resourcesIn(ws, guest)];
        for (const proof of proofsOf(ws, alike, node))
          for (const each of waiting) blockUntil(ws, proof, each, guest ?? node, surplus);
      }
    }
  }
}

function waitForDroppedReplica(ws: WorkingSet, container: Resource): void {
  const clone = formerClone(ws, container.id);
  if (clone === null) return;
  orderResourceActions(ws, container, "stop", clone, "promote", O.ordered);
  if (!container.managed || !mayBePromoted(ws, container, clone)) return;
  // Its host may be out of reach.
  for (const instance of clone.children.filter(({ currentRole }) => currentRole !== Role.promoted))
    orderResourceActions(ws, container, "stop", instance, "promote", O.unrunnableFirstBlocks);
}

/** What runs on in a guest or replica whose machine is itself in doubt, and so counts as down. */
function resourcesIn(ws: WorkingSet, guest: Node): Resource[] {
  const active = new Set(guest.active.map(({ probedId }) => probedId));
  return ws.resources.flatMap((resource) => [
    ...unprobedParts(resource, guest),
    ...primitivesOf(resource).filter(({ probedId }) => active.has(probedId)),
  ]);
}

/** The actions after which the service is known not to run there, or the cluster decides anew. */
function proofsOf(ws: WorkingSet, instances: Resource[], node: Node): Action[] {
  const machine = node.connection!.launcher;
  const due = (task: string): Action[] =>
    machine?.actionsByKey.get(machine.key(task))?.filter(({ optional }) => !optional) ?? [];
  if (machine?.activeOn.length === 0) {
    // Recorded as a fencing, the machine's end clears the doubts. Else they would count against its next start.
    const certain = due("monitor").length === 0 && !ws.nodes.some(({ unclean }) => unclean);
    if (certain && node.reach === "left" && node.active.length === 0) node.remoteReset = true;
    return due("monitor").filter((probe) => probe.runnable && !probe.node!.isRemote);
  }
  // Its services outlive the stop that ends a migration.
  const stops = due("stop").filter(
    (stop) => !stop.has(A.migratable) && !stop.has(A.migrationAbort),
  );
  if (machine?.managed && stops.length > 0) {
    node.remoteReset = true;
    return stops;
  }
  const probes = instances.flatMap((each) => findFirstByKey(each, each.key("monitor"), node) ?? []);
  if (node.online && probes.length > 0) return probes;
  // No proof comes in this transition. A fencing brings a new decision.
  const never = newNodeAction(ws, `unprobed-${node.name}`, "unprobed", null, true);
  never.flags = (never.flags | A.pseudo) & ~A.runnable;
  return [never];
}

/** Blocks what must not be done while `resource` may run on `node`. */
function blockUntil(
  ws: WorkingSet,
  proof: Action,
  resource: Resource,
  node: Node,
  surplus: Resource[],
): void {
  const tasks = resource.activeOn.includes(node) ? ["demote", "stop"] : [];
  if (!runsElsewhere(resource, node) && isOneTooMany(resource, surplus)) tasks.push("start");
  waitFor(ws, proof, resource, tasks, O.unrunnableFirstBlocks);
  for (const each of surplusPromotions(resource, node))
    waitFor(ws, proof, each, ["promote"], O.unrunnableFirstBlocks);
}

/** A replica's service starts nowhere else. */
function isOneTooMany(resource: Resource, surplus: Resource[]): boolean {
  const top = resource.top();
  if (!top.isClone) return true;
  if (top.parent !== null) return false;
  return top.unique || surplus.includes(resource) || surplus.includes(resource.parent!);
}

/** The instances whose promotion would exceed `promoted-max` if `resource` is promoted on `node`. */
function surplusPromotions(resource: Resource, node: Node): Resource[] {
  const top = resource.top();
  if (!top.promotable) return [];
  const peers = primitivesOf(top).filter(({ configId }) => configId === resource.configId);
  const promoted = peers.filter(
    (each) => each.currentRole === Role.promoted && runsElsewhere(each, node),
  );
  if (promoted.length >= top.clone!.promotedMax) return [];
  // The instances of an anonymous clone share their doubts, so each comes here in its own turn.
  return (top.unique ? peers : [resource]).filter((each) => !promoted.includes(each));
}

/** A probe that has failed makes a service count as active too. */
function runsElsewhere({ activeOn, failed }: Resource, node: Node): boolean {
  return !failed && activeOn.some((on) => on !== node);
}

/** The instances whose start would exceed `clone-max` if one runs on each of these nodes. */
function surplusInstances({ clone, children }: Resource, nodes: Node[]): Resource[] {
  if (clone === null || nodes.length === 0) return [];
  const elsewhere = children.filter((each) => {
    const node = singleNode(each, false);
    return node !== null && !nodes.includes(node);
  });
  const excess = elsewhere.length + nodes.length - clone.max;
  const starting = elsewhere.filter((each) =>
    primitivesOf(each).some(({ activeOn, failed }) => failed || activeOn.length === 0),
  );
  return excess > 0 ? starting.slice(-excess) : [];
}

/** A container or connection whose history was erased only counts as stopped: its probes may call the fencing off. */
export function fenceAfterProbes(ws: WorkingSet, resource: Resource, fence: Action): void {
  // A connection that has yet to start may itself wait for the fencing.
  for (const probe of probesOf(resource))
    if (!probe.node?.isRemote || isProbedFirst(ws, probe)) linkActions(probe, fence, O.ordered);
}

/**
 * The lost end of a migration may return unfenced, with the service or still sending it. A stop at the
 * other end would by then be the newest record, and say that it runs nowhere. A shutdown cannot wait for that.
 */
export function stopAfterFencing(resource: Resource, fence: Action): void {
  if (
    resource.isConnection ||
    fence.pseudo ||
    !fence.node!.doubts.ids("migration-cut").has(resource.id)
  )
    return;
  for (const stop of resource.actions) {
    if (stop.task !== "stop" || stop.node === fence.node || stop.pseudo) continue;
    const hosts = stop.node?.connection?.launcher?.activeOn ?? [];
    if (![stop.node, ...hosts].some((node) => node?.shutdown)) linkActions(fence, stop, O.ordered);
  }
}
