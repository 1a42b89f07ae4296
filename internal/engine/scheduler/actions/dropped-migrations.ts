/** Live migrations from or to a remote node that become plain moves because of its connection. */

import { graphHasLoop } from "../graph/inputs.ts";
import type { Action } from "../model/action.ts";
import { A, O } from "../model/constants.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { linkActions } from "../orderings/links.ts";

/**
 * A connection's stop waits for the migration away from its node, which may be ordered after the
 * connection's next start. True when such a migration was ruled out. A connection that migrates is
 * left to do so, which brings a new decision: it would wait for a plain stop, and so join the loop.
 */
export function dropCircularMigration(ws: WorkingSet): boolean {
  const circular = ws.actions.find(
    (to) =>
      to.task === "migrate_to" &&
      to.runnable &&
      to.node?.isBareRemote &&
      to.node.connection!.actions.some((start) => isDueStart(start) && !start.has(A.pseudo)) &&
      to.before.some((link) => graphHasLoop(to, to, link)),
  );
  if (circular !== undefined) circular.flags &= ~A.runnable;
  return circular !== undefined;
}

/**
 * The restart of the target's connection has ruled out the migration, and would wait in vain for its
 * migrate_from. The start that takes its place comes after that restart.
 */
export function startAfterReconnection(ws: WorkingSet): void {
  for (const from of ws.actions) {
    if (from.task !== "migrate_from" || from.runnable || !from.node?.isBareRemote) continue;
    const connection = from.node.connection!;
    const reconnect = connection.actions.find(isDueStart);
    const start = from.resource!.actions.find(isDueStart);
    if (reconnect === undefined || start === undefined) continue;
    for (const link of from.after)
      if (link.action.resource === connection) unlink(from, link.action);
    linkActions(reconnect, start, O.ordered);
  }
}

function isDueStart({ task, isDue }: Action): boolean {
  return task === "start" && isDue;
}

function unlink(first: Action, then: Action): void {
  for (const link of then.before) if (link.action === first) link.flags = O.none;
}
