/**
 * An ordering can restart a promoted instance after its actions were made. The original then demotes
 * it under whatever needs it promoted, and starts its monitor without promoting it again.
 */
import type { Action } from "./action.ts";
import { A, Role } from "./constants.ts";
import type { Resource } from "./resource.ts";
import type { WorkingSet } from "./working-set.ts";

const ROLE_CHANGES = new Set(["demote", "demoted", "promote", "promoted"]);

/** Requires the promotions that must follow such restarts; false when there are none left. */
export function requireRestartedPromotions(ws: WorkingSet): boolean {
  const skipped = ws.actions.filter(isSkippedPromotion);
  for (const { resource } of skipped) {
    // Other resources are ordered with the role changes of its group, clone or bundle.
    for (let each: Resource | null = resource; each !== null; each = each.parent) {
      for (const action of each.actions)
        if (ROLE_CHANGES.has(action.task)) action.flags &= ~A.optional;
    }
  }
  return skipped.length > 0;
}

function isSkippedPromotion({ task, optional, runnable, resource }: Action): boolean {
  if (task !== "promote" || !optional || !runnable || resource?.isPrimitive !== true) return false;
  if (resource.currentRole !== Role.promoted || resource.nextRole !== Role.promoted) return false;
  return resource.actions.some((each) => each.task === "demote" && !each.optional && each.runnable);
}
