import type { Element } from "../../xml/mod.ts";

/** The element itself, or the one its id-ref names; null when there is none. */
export function resolveReference(element: Element): Element | null {
  const reference = element.get("id-ref");
  return reference === null ? element : element.root.byId(reference, element.name);
}
