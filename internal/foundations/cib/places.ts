import type { Element } from "../xml/mod.ts";

/**
 * Where an element is, in words that stay true while others come and go. From the root down, each
 * step has the name, the id, and how many siblings before it have the same two.
 */
export type Place = [name: string, id: string, twins: number][];

/** Places of elements below `root`, in document order. Reads downward only. */
export function placesOf(root: Element, wanted: ReadonlySet<Element>): Place[] {
  const places: Place[] = [];
  const here: Place = [];
  const visit = (element: Element): void => {
    if (wanted.has(element)) places.push([...here]);
    const seen = new Map<string, number>();
    for (const child of element.elements()) {
      const twins = seen.get(key(child)) ?? 0;
      seen.set(key(child), twins + 1);
      here.push([child.name, child.id, twins]);
      visit(child);
      here.pop();
    }
  };
  visit(root);
  return places;
}

/** Those of the elements that are still there. */
export function elementsAtPlaces(root: Element, places: readonly Place[]): Element[] {
  const indexes = new Map<Element, Map<string, Element[]>>();
  const step = (parent: Element | undefined, [name, id, twins]: Place[number]) => {
    if (parent === undefined) return undefined;
    if (!indexes.has(parent)) indexes.set(parent, Map.groupBy(parent.elements(), key));
    return indexes.get(parent)!.get(key({ name, id }))?.[twins];
  };
  return places.flatMap((place) => place.reduce(step, root) ?? []);
}

function key({ name, id }: { name: string; id: string }): string {
  return `${name} ${id}`;
}
