import type { Element } from "../../../foundations/xml/mod.ts";
import type { Node } from "../model/node.ts";
import type { WorkingSet } from "../model/working-set.ts";

/** The node a state, operation or the like belongs to: by id, else by name. */
export function nodeOf(ws: WorkingSet, xml: Element): Node | null {
  const id = xml.get("id");
  if (id === null) return null;
  return ws.nodesById.get(id.toLowerCase()) ?? byName(ws, xml.get("uname"));
}

function byName(ws: WorkingSet, name: string | null): Node | null {
  return name === null ? null : (ws.nodesByName.get(name) ?? null);
}
