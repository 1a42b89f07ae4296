import { INFINITY_SCORE } from "../../../foundations/base/mod.ts";
import { findFirst } from "../actions/actions.ts";
import { withThisOf } from "../assign/colocations-of.ts";
import type { Action } from "../model/action.ts";
import { setReason } from "../model/action.ts";
import { A, Role } from "../model/constants.ts";
import type { Nested } from "../model/nested.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import type { Updating } from "./update-flags.ts";

/** Makes unrunnable the starts and promotions that must be with one that is not runnable. */
export function* blocking(ws: WorkingSet, updating: Updating, action: Action): Nested<void> {
  if (action.runnable) return;
  const isStart = action.task === "start";
  if (!isStart && action.task !== "promote") return;
  if (action.resource === null) return;
  let resource = action.resource.top();
  if (resource.parent !== null) resource = resource.parent;
  for (const child of resource.children) {
    const same = findFirst(child.actions, null, action.task, null);
    if (same === null || same.runnable) return;
  }
  for (const colocation of withThisOf(resource)) {
    if (colocation.score < INFINITY_SCORE) continue;
    if (!isStart && colocation.primaryRole !== Role.promoted) continue;
    const task = colocation.dependentRole === Role.promoted ? "promote" : "start";
    yield markBlocked(ws, updating, colocation.dependent, task, action.resource);
  }
}

function* markBlocked(
  ws: WorkingSet,
  updating: Updating,
  resource: Resource,
  task: string,
  because: Resource,
): Nested<void> {
  for (let i = resource.actions.length - 1; i >= 0; i--) {
    const action = resource.actions[i]!;
    if (!action.runnable || action.task !== task) continue;
    action.flags &= ~A.runnable;
    setReason(action, { kind: "colocation", with: because.id }, false);
    yield blocking(ws, updating, action);
    yield updating(ws, action);
  }
  for (const child of resource.children) yield markBlocked(ws, updating, child, task, because);
}
