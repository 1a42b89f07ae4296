/**
 * An ordering can restart a promoted instance after its actions were made. The original then demotes
 * it under whatever needs it promoted, and starts its monitor without promoting it again.
 */
import type { Action } from "../model/action.ts";
import { A, Role } from "../model/constants.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";

const ROLE_CHANGES = new Set(["demote", "demoted", "promote", "promoted"]);

/** Requires the role changes that go with such restarts; false when there are none left. */
export function requireRestartedPromotions(ws: WorkingSet): boolean {
  const skipped = ws.actions.filter(isRestartedPromotion).flatMap(optionalRoleChanges);
  for (const action of skipped) action.flags &= ~A.optional;
  return skipped.length > 0;
}

/** Other resources are ordered with those of its group, clone or bundle. */
function optionalRoleChanges({ resource }: Action): Action[] {
  const found: Action[] = [];
  for (let each: Resource | null = resource; each !== null; each = each.parent)
    found.push(...each.actions.filter(({ task, optional }) => optional && ROLE_CHANGES.has(task)));
  return found;
}

/** In a replica it is required already, by the start of the container, but those of its bundle are not. */
function isRestartedPromotion({ task, runnable, resource }: Action): boolean {
  if (task !== "promote" || !runnable || resource?.isPrimitive !== true) return false;
  if (resource.currentRole !== Role.promoted || resource.nextRole !== Role.promoted) return false;
  return resource.actions.some((each) => each.task === "demote" && each.isDue);
}
