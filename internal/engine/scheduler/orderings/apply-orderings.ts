import { resourceAction } from "../actions/actions.ts";
import { dropCircularMigration, startAfterReconnection } from "../actions/dropped-migrations.ts";
import { requireRestartedPromotions } from "../actions/restarted-promotions.ts";
import { graphHasLoop } from "../graph/inputs.ts";
import type { Action } from "../model/action.ts";
import { opKey } from "../model/action.ts";
import { A, O, Role } from "../model/constants.ts";
import type { Ordering } from "../model/constraint.ts";
import type { Resource } from "../model/resource.ts";
import { roleOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { orderMembersAfterPinned } from "../safety/replan.ts";
import { linkActions } from "./links.ts";
import { orderProbes } from "./probe-orderings.ts";
import { blockDependents, updateAction } from "./update-flags.ts";

/** Turns orderings into links between actions and lets requirements and obstacles spread. */
export function applyOrderings(ws: WorkingSet): void {
  const keys = new Keys();
  for (const ordering of ws.orderings) applyOrdering(ws, keys, ordering);
  orderMembersAfterPinned(ws);
  const newestFirst = (visit: (action: Action) => void) => {
    for (let i = ws.actions.length - 1; i >= 0; i--) visit(ws.actions[i]!);
  };
  newestFirst((action) => blockDependents(ws, action));
  orderProbes(ws);
  do {
    do newestFirst((action) => updateAction(ws, action));
    while (ws.corrects.promoteAfterRestart && requireRestartedPromotions(ws));
    newestFirst((action) => disableInvalid(ws, action));
  } while (ws.corrects.migrationBecomesMove && dropCircularMigration(ws));
  if (ws.corrects.migrationBecomesMove) startAfterReconnection(ws);
}

function applyOrdering(ws: WorkingSet, keys: Keys, ordering: Ordering): void {
  if (ordering.firstResource !== null) orderFrom(ws, keys, ordering.firstResource, ordering);
  else if (ordering.thenResource !== null) {
    orderTo(ws, keys, ordering.first!, ordering.thenResource, ordering);
  } else {
    linkActions(ordering.first!, ordering.then!, ordering.flags);
  }
}

interface TaskOfKey {
  task: string;
  intervalMs: number;
  /** What stands before them in the key: the id of the resource that it is a key of, as a rule. */
  owner: string;
}

/** Keys of operations taken apart: the probes of a resource on all nodes name the same ones. */
class Keys {
  readonly #known = new Map<string, TaskOfKey>();

  parse(key: string): TaskOfKey {
    let parsed = this.#known.get(key);
    if (parsed === undefined) {
      parsed = parseKey(key);
      this.#known.set(key, parsed);
    }
    return parsed;
  }

  /** The resource's actions of a key, or of the same task under the resource's own name. */
  actions(resource: Resource, key: string): readonly Action[] {
    const direct = resource.actionsByKey.get(key);
    if (direct !== undefined) return direct;
    const { task, intervalMs, owner } = this.parse(key);
    if (owner === resource.id) return NO_ACTIONS;
    return resource.actionsByKey.get(opKey(resource.id, task, intervalMs)) ?? NO_ACTIONS;
  }
}

const NO_ACTIONS: readonly Action[] = [];

/** Splits RESOURCE_TASK_INTERVAL of a resource whose id is known to start the key. */
function parseKey(key: string): TaskOfKey {
  const match = /_([^_]+(?:_(?:to|from))?|clear_failcount)_(\d+)$/.exec(key);
  if (match === null) return { task: key, intervalMs: 0, owner: "" };
  let task = match[1]!;
  for (const long of ["migrate_to", "migrate_from", "clear_failcount"]) {
    if (key.endsWith(`_${long}_${match[2]}`)) task = long;
  }
  const intervalMs = Number(match[2]);
  const rest = opKey("", task, intervalMs);
  const owner = key.endsWith(rest) ? key.slice(0, -rest.length) : "";
  return { task, intervalMs, owner };
}

function orderFrom(ws: WorkingSet, keys: Keys, firstResource: Resource, ordering: Ordering): void {
  if (ordering.first !== null) {
    orderAfter(ws, keys, ordering.first, ordering);
    return;
  }
  const firsts = keys.actions(firstResource, ordering.firstTask ?? "");
  for (const first of firsts) orderAfter(ws, keys, first, ordering);
  if (firsts.length > 0 || firstResource === ordering.thenResource) return;
  const { task, intervalMs } = keys.parse(ordering.firstTask ?? "");
  const role = roleOf(firstResource, true);
  if (role === Role.stopped && task === "stop") return;
  if (role === Role.unpromoted && task === "demote") return;
  const key = opKey(firstResource.id, task, intervalMs);
  const first = resourceAction(ws, firstResource, key, task, null, true, intervalMs);
  orderAfter(ws, keys, first, ordering);
}

/** Orders what an ordering has after an action. */
function orderAfter(ws: WorkingSet, keys: Keys, first: Action, ordering: Ordering): void {
  const { then } = ordering;
  const thenResource = ordering.thenResource ?? then?.resource ?? null;
  if (thenResource !== null) orderTo(ws, keys, first, thenResource, ordering);
  else if (then !== null) linkActions(first, then, ordering.flags);
}

function orderTo(
  ws: WorkingSet,
  keys: Keys,
  first: Action,
  thenResource: Resource,
  ordering: Ordering,
): void {
  const thens =
    ordering.then !== null ? [ordering.then] : keys.actions(thenResource, ordering.thenTask ?? "");
  let flags = ordering.flags;
  // The stop on the source of a finished migration is no reason to start again.
  if (first.resource === thenResource && first.has(A.migrationAbort)) flags &= ~O.firstImpliesThen;
  for (const then of thens) {
    if (leavesGuestAlone(ws, first, then)) linkActions(first, then, O.ordered);
    else linkActions(first, then, sparingMigration(ws, first, then, flags));
  }
}

/**
 * A remote node's connection ends after what migrates away from the node. The original turns the
 * migration into a restart, and the connection waits in vain for the migrate_to that was dropped.
 * Its own migration leaves the node's services as they are, and need not wait for a stop that is blocked.
 */
function sparingMigration(ws: WorkingSet, first: Action, then: Action, flags: number): number {
  if (!ws.corrects.migrateFromLeavingRemote || then.task !== "stop") return flags;
  if (!first.node?.isBareRemote || first.node.connection !== then.resource) return flags;
  const handsOver =
    then.has(A.migratable) || then.has(A.migrationAbort) || then.resource!.abandonedSource !== null;
  if (!first.has(A.migratable)) return handsOver && first.task === "stop" ? O.ordered : flags;
  if (first.task === "migrate_to") return O.ordered;
  return first.task === "stop" ? O.ordered | O.unrunnableFirstBlocks : flags;
}

/** Nor does it end the guest, which has arrived. The original restarts the guest's connection. */
function leavesGuestAlone(ws: WorkingSet, first: Action, then: Action): boolean {
  if (!ws.corrects.guestConnectionMigrates || !then.has(A.migrationAbort)) return false;
  return first.resource?.isConnection === true && first.resource.launcher === then.resource;
}

function disableInvalid(ws: WorkingSet, action: Action): void {
  for (let i = action.before.length - 1; i >= 0; i--) {
    const link = action.before[i]!;
    const input = link.action;
    const guestNode = input.node;
    const ownGuest =
      (link.flags & O.guestAllowed) === 0 &&
      input.resource !== null &&
      action.resource !== null &&
      guestNode?.connection?.launcher != null &&
      guestNode.connection.launcher === action.resource;
    const loops =
      link.flags === O.ifOnSameNodeOrTarget &&
      action.resource !== null &&
      action.task === "migrate_to" &&
      graphHasLoop(action, action, link);
    if (ownGuest) {
      const text = `Invalid ordering constraint between ${input.resource!.id} and ${action.resource!.id}`;
      ws.messages.push({ level: "warning", text });
    }
    // An optional order's twin. The original waits for a start that is not in the graph.
    const vain =
      ws.corrects.optionalOrderBeforeMigration &&
      link.flags === (O.ordered | O.ifFirstUnmigratable) &&
      input.task === "start" &&
      !input.runnable;
    if (ownGuest || loops || vain) link.flags = O.none;
  }
}
