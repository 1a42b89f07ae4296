import type { Element } from "../xml/mod.ts";
import { holdersOf } from "./inheritance.ts";
import { usualNvpairs } from "./rules/mod.ts";

/** Whether a primitive's agent, or that of its template, is the one that connects to a remote node. */
export function connectsToRemote(primitive: Element | null | undefined): boolean {
  if (primitive == null) return false;
  const [agent] = holdersOf(primitive);
  return agent.get("provider") === "pacemaker" && agent.get("type") === "remote";
}

/** Whether that connection leads to a guest or replica: it comes with a machine or bundle, or names one. */
export function isGuest(cib: Element, name: string): boolean {
  const primitive = cib.first("configuration")?.byId(name, "primitive");
  if (primitive == null) return true;
  const machine = usualNvpairs(holdersOf(primitive)[0], "meta_attributes").get("container");
  return machine !== undefined && primitive.ancestor("resources")?.byId(machine) != null;
}
