import type { WorkingSet } from "../../scheduler/mod.ts";
import { primitivesOf } from "./placement.ts";

/** What may run on a remote node or guest: nothing while a guest's machine is off. */
export function servicesOn(
  { nodesByName, resources }: WorkingSet,
  name: string,
  which: "all" | "unstoppable",
): string[] {
  const node = nodesByName.get(name);
  const machine = node?.connection?.launcher;
  if (node === undefined || machine?.activeOn.length === 0) return [];
  // Nothing can be stopped in a lost guest whose machine may not be.
  const all = which === "all" || (!node.online && machine?.managed === false);
  return resources
    .flatMap(primitivesOf)
    .filter(({ activeOn, managed }) => (all || !managed) && activeOn.includes(node))
    .map(({ configId }) => configId);
}
