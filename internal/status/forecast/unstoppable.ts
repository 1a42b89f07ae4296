import type { WorkingSet } from "../../scheduler/mod.ts";
import { primitivesOf } from "./placement.ts";

/** The unmanaged services in a guest, or all if it is lost and its machine may not be stopped. */
export function unstoppableIn({ nodesByName, resources }: WorkingSet, guest: string): string[] {
  const node = nodesByName.get(guest);
  const machine = node?.connection?.launcher;
  if (node === undefined || machine == null || machine.activeOn.length === 0) return [];
  const beyondReach = !node.online && !machine.managed;
  return resources
    .flatMap(primitivesOf)
    .filter(({ activeOn, managed }) => (beyondReach || !managed) && activeOn.includes(node))
    .map(({ configId }) => configId);
}
