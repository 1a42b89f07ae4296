import type { Element } from "../xml/mod.ts";
import { holdersOf } from "./inheritance.ts";

/** Whether a primitive's agent, or that of its template, is the one that connects to a remote node. */
export function connectsToRemote(primitive: Element | null | undefined): boolean {
  if (primitive == null) return false;
  const [agent] = holdersOf(primitive);
  return agent.get("provider") === "pacemaker" && agent.get("type") === "remote";
}
