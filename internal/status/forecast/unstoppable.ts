import type { WorkingSet } from "../../scheduler/mod.ts";
import { primitivesOf } from "./placement.ts";

/** The unmanaged services in a guest. They all are if its machine is. */
export function unstoppableIn({ nodesByName, resources }: WorkingSet, guest: string): string[] {
  const node = nodesByName.get(guest);
  if (!node?.connection?.launcher?.activeOn.length) return [];
  return resources
    .flatMap(primitivesOf)
    .filter(({ activeOn, managed }) => !managed && activeOn.includes(node))
    .map(({ configId }) => configId);
}
