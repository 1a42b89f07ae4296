/**
 * Some faults of a plan show only when it is finished. The scheduler then plans again on the same input,
 * with a concession that avoids the fault. To add one: a field of `Concessions`, and a rule in `nextConcession`.
 */

import { instancesOf, singleNode } from "../assign/compatible.ts";
import type { Synapse } from "../graph/graph.ts";
import { causesOf, runOrder, stuckOf } from "../graph/progress.ts";
import type { Action } from "../model/action.ts";
import { A, O, Variant } from "../model/constants.ts";
import { remoteState } from "../model/remote-state.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf } from "../model/resource-state.ts";
import type { Concessions, WorkingSet } from "../model/working-set.ts";
import { linkActions } from "../orderings/links.ts";

/** Each costs a whole decision. */
const MOST_PLANS = 7;

export interface Plan {
  ws: WorkingSet;
  synapses: Synapse[];
}

export function replan(first: Plan, planWith: (concessions: Concessions) => Plan): Plan {
  let [latest, withAllOrders] = [first, first];
  for (let plans = 1; plans < MOST_PLANS; plans++) {
    const more = nextConcession(latest);
    if (more === null) break;
    latest = planWith({ ...latest.ws.concessions, ...more });
    if (!latest.ws.concessions.fewerOrders) withAllOrders = latest;
  }
  // Orders are given up only if that lets the cluster do all the rest.
  return latest === withAllOrders || !stuckOf(latest.synapses).some(changesService)
    ? latest
    : withAllOrders;
}

function nextConcession({ ws, synapses }: Plan): Partial<Concessions> | null {
  const more = (kind: "pinned" | "unstartable" | "migrations", resources: Resource[]) => {
    const ids = ws.concessions[kind].union(new Set(resources.map(({ id }) => id)));
    return ids.size > ws.concessions[kind].size ? { [kind]: ids } : null;
  };
  if (!ws.haveRemoteNodes && !ws.unfencingEnabled) return null;
  if (ws.concessions.fewerOrders) return more("migrations", migrationsInCycles(synapses));
  return (
    more("pinned", ws.corrects.blockedConnectionStays ? connectionsThatCannotStop(ws) : []) ??
    more(
      "unstartable",
      ws.corrects.unstartableInstances ? allInstances(ws).filter(cannotStart) : [],
    ) ??
    (ws.corrects.orderCycles && standsStill(synapses) ? { fewerOrders: true } : null)
  );
}

/** A pinned connection counts as blocked, which also blocks what it needs, and its driver's shutdown. */
export function applyConcessions(ws: WorkingSet): void {
  const { pinned, unstartable } = ws.concessions;
  for (const id of pinned)
    Object.assign(ws.resourcesById.get(id)!, { managed: false, blocked: true });
  if (unstartable.size > 0)
    for (const each of allInstances(ws)) each.cannotStart = unstartable.has(each.id);
}

/**
 * A blocked stop blocks only the pseudo-action of a group or clone that waits for it, and its members would go on.
 * Of a clone, the instance on the driver is the one that leads to the node.
 */
export function orderMembersAfterPinned(ws: WorkingSet): void {
  for (const id of ws.concessions.pinned)
    for (const stop of ws.resourcesById.get(id)!.actions.filter(({ task }) => task === "stop"))
      for (const { action: whole, flags } of stop.after.slice()) {
        if (!whole.resource?.children.length || (flags & O.thenImpliesFirst) === 0) continue;
        const anywhere = whole.resource.variant === Variant.group;
        for (const part of primitivesOf(whole.resource).flatMap(({ actions }) => actions))
          if (part.task === whole.task && !part.pseudo && (anywhere || part.node === stop.node))
            linkActions(stop, part, flags);
      }
}

/** What the log has to tell of the concessions. */
export function concessionNotices({ concessions }: WorkingSet): string[] {
  return [
    ...[...concessions.migrations].map(
      (id) =>
        `${id} is restarted instead of migrated: its migration is part of a cycle of order constraints`,
    ),
    ...[...concessions.pinned].map(
      (id) =>
        `The connection to ${id} can neither move nor restart, because a resource on that node is blocked: run 'pcs resource cleanup' for that resource`,
    ),
  ];
}

/** Working connections that are to restart or move without a migration, while a service on their node is blocked. */
function connectionsThatCannotStop(ws: WorkingSet): Resource[] {
  return ws.nodes.flatMap((node) => {
    const { connection, isBareRemote, active } = node;
    if (
      !isBareRemote ||
      connection === null ||
      connection.failed ||
      connection.abandonedSource !== null
    )
      return [];
    if (!node.online || node.unclean || remoteState(node) !== "alive") return [];
    const { actions } = connection;
    const stop = actions.find(
      (each) => each.task === "stop" && !each.optional && !each.has(A.migrationAbort),
    );
    if (
      stop === undefined ||
      actions.some(({ task, runnable }) => task === "migrate_from" && runnable)
    )
      return [];
    const cannotStop = (service: Resource): boolean =>
      service.blocked ||
      service.actions.some((each) => each.node === node && isDueInVain(each, "stop"));
    return !stop.runnable || active.some(cannotStop) ? [connection] : [];
  });
}

function allInstances(ws: WorkingSet): Resource[] {
  return ws.resources
    .filter((each) => each.isClone || each.isBundle)
    .flatMap((each) => (each.bundleData?.child ? [each, each.bundleData.child] : [each]))
    .flatMap(instancesOf);
}

/** It is placed on a remote node or guest that cannot start, as when its machine is ordered after something disabled. */
function cannotStart(instance: Resource): boolean {
  const connection = singleNode(instance, false)?.connection;
  if (connection == null || instance.activeOn.length > 0) return false;
  return connection.actions.some((each) => isDueInVain(each, "start"));
}

function isDueInVain(action: Action, task: string): boolean {
  return action.task === task && !action.optional && !action.runnable;
}

/** What can still be done comes first: it may break a cycle, and another decision follows it. */
export function standsStill(synapses: readonly Synapse[]): boolean {
  return !runOrder(synapses).some(isWork) && synapses.some(changesService);
}

/** Without its migration, a guest's machine or connection would take a whole node down. A remote node's does not. */
function migrationsInCycles(synapses: readonly Synapse[]): Resource[] {
  const stuck = stuckOf(synapses);
  return (stuck.some(changesService) ? causesOf(stuck, synapses) : [])
    .flatMap(({ task, resource }) => (task === "migrate_to" ? [resource!] : []))
    .filter(({ launcher, launched }) => launcher === null && launched.length === 0);
}

/** A notification is sent again with each decision. */
function isWork({ pseudo, task }: Action): boolean {
  return !pseudo && task !== "notify";
}

function changesService({ action }: Synapse): boolean {
  return isWork(action) && action.task !== "monitor";
}
