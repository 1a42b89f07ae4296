/**
 * The record of a fencing erases the node's history, so no later decision would see that instances have
 * ended there. The DC names them in the scheduler's input until their peers have been notified.
 */

import { statesOf, UNANNOUNCED } from "../../cib/mod.ts";
import { A } from "../model/constants.ts";
import type { Resource } from "../model/resource.ts";
import { primitivesOf } from "../model/resource-state.ts";
import type { WorkingSet } from "../model/working-set.ts";
import type { Notice } from "./pseudo-actions.ts";

/** Adds those instances to the clone's notice of stops or of demotions. */
export function addUnannounced(ws: WorkingSet, clone: Resource, notice: Notice): void {
  const { task, lists, pre, preDone, post, postDone } = notice;
  if (task !== "stop" && task !== "demote") return;
  const hasOthers = lists[task] !== undefined;
  for (const state of statesOf(ws.cib)) {
    const name = state.get("uname") ?? "";
    for (const id of state.get(UNANNOUNCED[task])?.split(" ") ?? []) {
      const node = ws.findNode(name);
      const listed = new Set(lists[task]?.map(({ resource }) => resource));
      const instances = primitivesOf(clone).filter(
        (each) => each.probedId === id && !listed.has(each),
      );
      // The instances of an anonymous clone are alike, and one of those that do not run has taken its place.
      const resource = instances.find(({ activeOn }) => activeOn.length === 0) ?? instances[0];
      if (node === null || resource === undefined) continue;
      lists[task] = [...(lists[task] ?? []), { resource, node }];
    }
  }
  if (hasOthers || lists[task] === undefined) return;
  // A notice counts as blocked when no instance has an action of its task.
  for (const pseudo of [pre, preDone, post, postDone])
    if (pseudo !== null) pseudo.flags |= A.runnable;
}
