import { Ocf, withoutInstance } from "../../foundations/base/mod.ts";
import { callIdOf, lastOperation, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { showsStopped } from "./left-running.ts";

/** What runs on this node and on no other, by the history: `web`, or `db (promoted)` for that role. */
export function soleResources(cib: Element, node: string): string[] {
  const states = statesOf(cib);
  const own = states.filter((state) => state.get("uname") === node);
  const elsewhere = new Set(states.filter((state) => !own.includes(state)).flatMap(activeIn));
  return [...new Set(own.flatMap(activeIn)).difference(elsewhere)];
}

/** What runs on a node by its history, named in the same way. */
export function activeIn(state: Element): string[] {
  return (state.first("lrm")?.descendants("lrm_resource") ?? []).flatMap((history) => {
    const last = lastOperation(history);
    if (last === undefined || showsStopped(last)) return [];
    const id = withoutInstance(history.id);
    const since = history.elements().filter((op) => callIdOf(op) >= callIdOf(last));
    const promoted =
      last.get("operation") === "promote" ||
      since.some((op) => Number(op.get("rc-code")) === Ocf.promoted);
    return promoted ? [id, `${id} (promoted)`] : [id];
  });
}
