import { isZero } from "../../../engine/controller/mod.ts";
import { statesOf } from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";

/** A running cluster does not believe what a pushed CIB says of its nodes: they join again. */
export function rejoin(before: Element, pushed: Element): void {
  for (const name of ["have-quorum", "dc-uuid"]) {
    const value = before.get(name);
    if (value !== null) pushed.set(name, value);
  }
  const status = pushed.ensure("status");
  const [listed, nodes] = [before, pushed].map((cib) => cib.first("configuration")?.first("nodes"));
  for (const state of statesOf(before)) {
    const { id } = state;
    const saved = status.child("node_state", id);
    if (saved === null) status.append(state.clone());
    else saved.replaceWith(state.clone());
    const isMember = !state.has("remote_node") && !isZero(state.get("crmd"));
    const uname = listed?.child("node", id)?.get("uname");
    if (isMember && uname && nodes?.child("node", id) === null)
      nodes.append(new Element("node", { id, uname }));
  }
}
