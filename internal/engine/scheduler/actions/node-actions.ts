import { Action } from "../model/action.ts";
import { A } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { WorkingSet } from "../model/working-set.ts";

export function register(ws: WorkingSet, action: Action): void {
  ws.actions.push(action);
  const resource = action.resource;
  if (resource === null) return;
  resource.actions.push(action);
  const same = resource.actionsByKey.get(action.key);
  if (same === undefined) resource.actionsByKey.set(action.key, [action]);
  else same.push(action);
}

/** An action of no resource: fencing, shutdown, load_stopped … Always a new one. */
export function newNodeAction(
  ws: WorkingSet,
  key: string,
  task: string,
  node: Node | null,
  optional: boolean,
): Action {
  const action = new Action(ws.nextActionId++, null, node, task, key);
  if (optional) action.flags |= A.optional;
  register(ws, action);
  return action;
}

/** A pseudo-action of no resource, one per name. */
export function pseudoAction(ws: WorkingSet, name: string): Action {
  let action = ws.singletons.get(name);
  if (action === undefined) {
    action = newNodeAction(ws, name, name, null, true);
    action.flags |= A.pseudo | A.runnable;
    ws.singletons.set(name, action);
  }
  return action;
}
