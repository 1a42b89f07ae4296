/**
 * Instances that a clone's notifications have to name, although the scheduler's input has no history of them.
 * The DC lists them on their node's state: those whose end has yet to be announced, and those that a side
 * without quorum has lost sight of.
 */

import { NOTICE_MARKS, statesOf } from "../../../foundations/cib/mod.ts";
import { A, O } from "../model/constants.ts";
import { isProbe } from "../model/remote-state.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { linkActions } from "../orderings/links.ts";
import type { Notice, NotifyEntry } from "./pseudo-actions.ts";

export function addErasedInstances(ws: WorkingSet, clone: Resource, notice: Notice): void {
  addLost(ws, clone, notice);
  addUnannounced(ws, clone, notice);
}

/** An agent that is told of no peers may take its own data for the newest. */
function addLost(ws: WorkingSet, clone: Resource, { lists }: Notice): void {
  for (const role of ["promoted", "running"] as const)
    for (const entry of marked(ws, clone, NOTICE_MARKS[role], lists["active"])) {
      const roles = clone.promotable ? [role === "promoted" ? role : "unpromoted"] : [];
      for (const list of ["active", ...roles]) lists[list] = [...(lists[list] ?? []), entry];
      lists["inactive"] =
        lists["inactive"]?.filter((each) => each.resource !== entry.resource) ?? [];
    }
}

function addUnannounced(ws: WorkingSet, clone: Resource, notice: Notice): void {
  const { task, lists, pre, preDone, post, postDone } = notice;
  if (task !== "stop" && task !== "demote") return;
  const before = lists[task === "stop" ? "active" : "promoted"] ?? [];
  const ended = marked(ws, clone, NOTICE_MARKS[task], lists[task], before);
  if (ended.length === 0) return;
  // A node whose engine has restarted may still run them. A probe that finds one ends the transition.
  for (const { node } of ended)
    for (const instance of primitivesOf(clone))
      for (const action of instance.actions)
        if (isProbe(action) && action.node === node && pre !== null)
          linkActions(action, pre, O.ordered);
  // A notice counts as blocked when no instance has an action of its task.
  for (const pseudo of lists[task] === undefined ? [pre, preDone, post, postDone] : [])
    if (pseudo !== null) pseudo.flags |= A.runnable;
  lists[task] = [...(lists[task] ?? []), ...ended];
}

/** An instance of the clone for each id that the nodes have under this mark, apart from those `listed` already and those that are `lasting`. */
function marked(
  ws: WorkingSet,
  clone: Resource,
  mark: string,
  listed: readonly NotifyEntry[] = [],
  lasting: readonly NotifyEntry[] = [],
): NotifyEntry[] {
  const entries: NotifyEntry[] = [];
  for (const state of statesOf(ws.cib))
    for (const id of state.get(mark)?.split(" ") ?? []) {
      const node = ws.findNode(state.get("uname") ?? "");
      if (lasting.some((each) => each.node === node && each.resource.probedId === id)) continue;
      const taken = new Set([...listed, ...entries].map(({ resource }) => resource));
      const free = primitivesOf(clone).filter((each) => each.probedId === id && !taken.has(each));
      // The instances of an anonymous clone are alike, and one of those that do not run has taken its place.
      const resource = free.find(({ activeOn }) => activeOn.length === 0) ?? free[0];
      if (node !== null && resource !== undefined) entries.push({ resource, node });
    }
  return entries;
}
