import type { WorkingSet } from "../../scheduler/mod.ts";
import { primitivesOf } from "./placement.ts";

/** What may run in a guest: nothing while its machine is off. */
export function servicesIn(
  { nodesByName, resources }: WorkingSet,
  guest: string,
  which: "all" | "unstoppable" = "all",
): string[] {
  const node = nodesByName.get(guest);
  const machine = node?.connection?.launcher;
  if (node === undefined || machine == null || machine.activeOn.length === 0) return [];
  // Nothing can be stopped in a lost guest whose machine may not be.
  const all = which === "all" || (!node.online && !machine.managed);
  return resources
    .flatMap(primitivesOf)
    .filter(({ activeOn, managed }) => (all || !managed) && activeOn.includes(node))
    .map(({ configId }) => configId);
}
