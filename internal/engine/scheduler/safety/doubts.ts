/** Which doubts are still open: what may be running or promoted although the status does not show it. */

import type { Action } from "../model/action.ts";
import { Role, Variant } from "../model/constants.ts";
import type { Doubt, DoubtReason } from "../model/doubt.ts";
import type { Node } from "../model/node.ts";
import { hasDriver, isProbe } from "../model/remote-state.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { formerClone, mayBePromoted } from "../unpack/dropped-replicas.ts";

/** Whether a part of the resource ran on the node when its history was erased, probed since or not. */
export function hadLostHistory(resource: Resource, node: Node): boolean {
  return (
    node.doubts.lostHistory() &&
    primitivesOf(resource).some((each) => node.doubts.lostHistory(each))
  );
}

/** Those parts that were not probed since. Of an anonymous clone, all instances stand for the one that ran there. */
export function unprobedParts(resource: Resource, node: Node): Resource[] {
  const ran = primitivesOf(resource).filter((each) => node.doubts.lostHistory(each));
  const known = new Set(ran.filter((each) => each.known.has(node)).map((each) => each.probedId));
  return ran.filter(({ probedId, orphan }) => !orphan && !known.has(probedId));
}

export function mayStillRun(resource: Resource, node: Node): boolean {
  return node.doubts.lostHistory() && unprobedParts(resource, node).length > 0;
}

/**
 * True if `resource` may run on a remote node that has not been connected since the cluster started.
 * False for resources that a connection is ordered after: they would wait for a probe that waits for them.
 */
export function mayRunUnseen(ws: WorkingSet, resource: Resource, node: Node): boolean {
  if (node.reach !== "never-seen") return false;
  const isFound = ({ activeOn, failed }: Resource): boolean => activeOn.length > 0 && !failed;
  if (resource.variant < Variant.clone && primitivesOf(resource).every(isFound)) return false;
  return !ws.nodeNeeds.needed.has(resource.top(true));
}

/** Something ran on this remote node or guest, and no member is connected to it to probe for that. */
export function isBeyondProbes(ws: WorkingSet, node: Node): boolean {
  if (node.connection === null || !node.doubts.lostHistory()) return false;
  if (node.online && !node.awaitsConnection && hasDriver(node)) return false;
  // Without fencing, a lost node counts as down.
  return node.isGuest || ws.config.fencingEnabled;
}

/** Such a guest or replica only seems to be down. To record it as fenced would erase what runs in it. */
export function mayHaveRunningMachine(ws: WorkingSet, guest: Node): boolean {
  const machine = guest.connection!.launcher!;
  if (machine.activeOn.length > 0) return false;
  return ws.nodes.some((host) => isBeyondProbes(ws, host) && mayStillRun(machine, host));
}

/** A guest or replica whose machine runs nowhere, with no probe left that could find it. */
function isSwitchedOff(ws: WorkingSet, node: Node): boolean {
  const machine = node.connection?.launcher;
  if (machine == null || machine.activeOn.length > 0) return false;
  const isDueProbe = (action: Action): boolean => isProbe(action) && !action.optional;
  return !machine.actions.some(isDueProbe) && !mayHaveRunningMachine(ws, node);
}

/** Why an instance that cannot be chosen for the role may have it, with nobody to demote or stop it. */
export function promotionDoubtOf(ws: WorkingSet, resource: Resource): Doubt | null {
  const { children, managed, roleDoubt, activeOn } = resource;
  if (!ws.corrects.promotionDoubts) return null;
  if (children.length > 0) {
    const own = children.map((member) => promotionDoubtOf(ws, member)).find(Boolean);
    // A blocked member prevents the stop of the members before it.
    const lastBlocked = children.findLastIndex(({ blocked }) => blocked);
    return (
      own ?? children.find((member, at) => member.roleDoubt && at < lastBlocked)?.roleDoubt ?? null
    );
  }
  if (managed) return null;
  if (resource.currentRole !== Role.promoted) return roleDoubt;
  if (!resource.orphan && !resource.unassigned) return null;
  return { resource, node: activeOn[0]!, about: "promoted", because: "not-demotable" };
}

/** Replicas that have left the bundle's configuration, may be promoted, and will not be stopped. */
export function droppedReplicaDoubts(ws: WorkingSet, clone: Resource): Doubt[] {
  if (clone.parent === null) return [];
  return ws.resources
    .filter(
      (each) =>
        !each.managed && formerClone(ws, each.id) === clone && mayBePromoted(ws, each, clone),
    )
    .map((resource) => ({
      resource,
      node: resource.activeOn[0]!,
      about: "promoted",
      because: "replica-dropped",
    }));
}

/** The open doubts about a primitive, and about the role in its clone, once the decision is made. */
export function doubtsAbout(ws: WorkingSet, resource: Resource): Doubt[] {
  const found = [...(resource.top().clone?.promotionDoubts ?? [])];
  for (const node of ws.nodes) {
    const add = (because: DoubtReason) => found.push({ resource, node, about: "running", because });
    if (node.doubts.ids("migration-cut").has(resource.id) && node.unclean) add("migration-cut");
    if (!node.doubts.needProbe(resource)) continue;
    const alike = primitivesOf(resource.top()).filter(
      (each) => each.probedId === resource.probedId,
    );
    if (alike.some((each) => each.known.has(node)) || isSwitchedOff(ws, node)) continue;
    if (node.online || node.unclean || isBeyondProbes(ws, node))
      add(node.doubts.lostHistory(resource) ? "history-lost" : "result-missing");
  }
  return found;
}
