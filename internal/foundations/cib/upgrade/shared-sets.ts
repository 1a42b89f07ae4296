import { Element, printXml } from "../../xml/mod.ts";

const SETS = ["cluster_property_set", "instance_attributes", "meta_attributes"];

/**
 * Runs `upgrade` with a copy in the place of each reference to a set: what becomes of a pair depends
 * on who uses it. Copies that are still like their source afterwards are references again.
 */
export function withOwnSets(cib: Element, upgrade: () => void): void {
  const sets = (): Element[] =>
    [...(cib.first("configuration")?.walk() ?? [])].filter(({ name }) => SETS.includes(name));
  const byId = (): Map<string, Element> => new Map(sets().map((set) => [set.id, set]));
  const written = byId();
  const sourceOf = new Map<Element, string>();
  const uses = new Map<string, number>();
  for (const reference of sets()) {
    const id = reference.get("id-ref");
    const source = id === null ? undefined : written.get(id);
    if (source?.name !== reference.name) continue;
    const earlier = uses.get(source.id) ?? 0;
    uses.set(source.id, earlier + 1);
    const copy = renamedCopy(source, earlier === 0 ? "" : `-${earlier}`);
    reference.replaceWith(copy);
    sourceOf.set(copy, source.id);
  }
  upgrade();
  const upgraded = byId();
  for (const [copy, id] of sourceOf) {
    const source = upgraded.get(id);
    if (!upgraded.has(copy.id) || source === undefined || content(source) !== content(copy))
      continue;
    copy.replaceWith(new Element(copy.name, { "id-ref": id }));
  }
}

/** With the ids that the original gives; `suffix` tells further copies apart. */
function renamedCopy(source: Element, suffix: string): Element {
  const copy = source.clone();
  const id = `_cibtr-2_${source.id}${suffix}`;
  for (const element of copy.walk()) {
    if (element.has("id")) element.set("id", element === copy ? id : `_${id}__${element.id}`);
  }
  return copy;
}

function content(set: Element): string {
  const bare = set.clone();
  for (const element of bare.walk()) element.unset("id");
  return printXml(bare);
}
