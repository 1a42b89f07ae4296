/** A remote node's request to shut down. While it stands, nobody connects to that node. */
import { historiesOf, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { showsRunning } from "./left-running.ts";

export function isLeaving(state: Element | null): boolean {
  const pairs = state?.descendants("nvpair") ?? [];
  return pairs.some((pair) => pair.get("name") === "shutdown" && pair.get("value") !== "0");
}

/** Nodes that are gone, and whose request was brought back by members that had missed that in a split. */
export function staleShutdowns(cib: Element): string[] {
  const states = statesOf(cib);
  return states
    .filter((state) => state.get("remote_node") === "true" && isGone(state) && isLeaving(state))
    .map(({ id }) => id)
    .filter((id) => !states.some((member) => historiesOf(member, id).some(showsRunning)));
}

function isGone(state: Element): boolean {
  const ended = state.get("node_left") === "1" || state.get("node_fenced") === "1";
  return ended && state.get("in_ccm") === "false";
}
