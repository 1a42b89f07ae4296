import type { Action } from "../model/action.ts";
import { A, O } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { orderResourceActions } from "../orderings/orderings.ts";
import { action } from "./actions.ts";

/** Whether a resource may move from its current node to the new one while it runs. */
export function canMigrate(ws: WorkingSet, resource: Resource, current: Node): boolean {
  // A hypervisor takes a machine in though the cluster cannot connect, and nothing would stop it there.
  // A plain move waits for the connection instead, whose start ends the transition either way.
  const begins = resource.partialTarget === null;
  if (ws.corrects.moveOnlyToConnectedNode && begins && resource.assignedTo?.awaitsConnection)
    return false;
  if (ws.corrects.migrateAfterGuestRestart && begins && isRestartedElsewhere(resource.assignedTo))
    return false;
  if (begins && resource.stoppingOn === current) return false;
  if (ws.concessions.migrations.has(resource.id)) return false;
  return (
    resource.allowMigrate &&
    resource.managed &&
    !resource.failed &&
    !resource.startPending &&
    !current.unclean &&
    resource.assignedTo !== null &&
    !resource.assignedTo.unclean
  );
}

/** A guest that would take the service in, and be switched off with it. */
function isRestartedElsewhere(node: Node | null): boolean {
  const machine = node?.connection?.launcher;
  return machine != null && !machine.allowMigrate && machine.assignedTo !== machine.activeOn[0];
}

/** Turns the stop and start of a move into a live migration. */
export function createMigration(ws: WorkingSet, resource: Resource, current: Node): void {
  const target = resource.assignedTo!;
  const start = action(ws, resource, "start", target, true);
  const stop = action(ws, resource, "stop", current, true);
  const partial = resource.partialTarget !== null;
  const to = partial ? null : action(ws, resource, "migrate_to", current, true);
  const from = action(ws, resource, "migrate_from", target, true);
  start.flags |= A.migratable | A.pseudo;
  stop.flags |= A.migratable;
  from.flags |= A.migratable;
  const order = (first: string, then: string, flags: number) =>
    orderResourceActions(ws, resource, first, resource, then, flags);
  if (to === null) {
    from.needs = start.needs;
    order("monitor", "migrate_from", O.ordered);
  } else {
    to.flags |= A.migratable;
    to.needs = start.needs;
    order("monitor", "migrate_to", O.ordered);
    // The original may drop the migrate_to alone, as when the target's connection restarts.
    const needed = ws.corrects.migrationBecomesMove && !resource.isConnection;
    const blocks = O.unmigratableThenBlocks | (needed ? O.unrunnableFirstBlocks : O.none);
    order("migrate_to", "migrate_from", O.ordered | blocks);
  }
  order("migrate_from", "stop", O.ordered | O.unmigratableThenBlocks);
  order("migrate_from", "start", O.ordered | O.unmigratableThenBlocks | O.firstElseThen);
  if (to !== null) {
    addMeta(to, current, target);
    // The target may be changed by it too, so history has to know while it is under way.
    if (!resource.isConnection) to.meta.set("record-pending", "true");
  }
  addMeta(from, current, target);
}

function addMeta(migration: Action, source: Node, target: Node): void {
  migration.meta.set("migrate_source", source.name);
  migration.meta.set("migrate_target", target.name);
}
