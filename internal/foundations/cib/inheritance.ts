import { Element } from "../xml/mod.ts";
import { type RuleInput, unpackNvpairs, usualNvpairs } from "./rules/mod.ts";

/** Where a primitive's settings come from: itself with its template, then what it is in. */
export function holdersOf(primitive: Element): [Element, ...Element[]] {
  return [withTemplate(primitive), ...familyOf(primitive).slice(1)];
}

/** A primitive made from a template has its type and parameters from there unless it says so. */
function withTemplate(primitive: Element): Element {
  const id = primitive.get("template");
  const template = id === null ? null : primitive.ancestor("resources")?.child("template", id);
  if (template == null) return primitive;
  const merged = new Element(primitive.name, template.attributes.slice());
  // Of equal sets the last counts. They keep their parents, so that an id-ref finds the CIB.
  merged.children = [...template.children, ...primitive.children];
  return merged;
}

/** The first of the holders that gives a name decides. */
export function inherited(
  holders: Element[],
  setName: string,
  input: RuleInput,
): Map<string, string> {
  return new Map(holders.toReversed().flatMap((at) => [...unpackNvpairs(at, setName, input)]));
}

/** A primitive's parameters for a reader that cannot evaluate rules. */
export function usualParameters(primitive: Element): Record<string, string> {
  const holders = holdersOf(primitive).toReversed();
  return Object.fromEntries(holders.flatMap((at) => [...usualNvpairs(at, "instance_attributes")]));
}

/** The primitive and what it is in, from the inside out. */
export function familyOf(primitive: Element): Element[] {
  const family: Element[] = [];
  for (let at: Element | null = primitive; at !== null && at.name !== "resources"; at = at.parent) {
    family.push(at);
  }
  return family;
}

/** The ids by which a constraint may mean a primitive: those of its family, their tags, and its template. */
export function namesOf(primitive: Element): string[] {
  const ids = familyOf(primitive).map(({ id }) => id);
  const tags = primitive.ancestor("configuration")?.first("tags")?.elements("tag") ?? [];
  const own = tags.filter((tag) => tag.elements("obj_ref").some(({ id }) => ids.includes(id)));
  return ids.concat(
    own.map(({ id }) => id),
    primitive.get("template") ?? [],
  );
}
