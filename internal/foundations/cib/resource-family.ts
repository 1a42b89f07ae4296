/** The resources that pcs changes along with the one named. Advice is tried out by the same rules. */
import type { Element } from "../xml/mod.ts";

const REPLICATING = ["clone", "master", "bundle"];

function inner(resource: Element): Element[] {
  return resource.elements().filter(({ name }) => name === "primitive" || name === "group");
}

/** Everything that must be enabled for a resource to run. */
export function enabledTogether(resource: Element): Element[] {
  if (REPLICATING.includes(resource.name)) return [resource, ...inner(resource)];
  const { parent } = resource;
  return parent !== null && REPLICATING.includes(parent.name) ? [resource, parent] : [resource];
}

/** A resource, what it is in and what is in it: any of them may keep it unmanaged. */
export function managedTogether(resource: Element): Element[] {
  const around = ["group", ...REPLICATING].flatMap((name) => resource.ancestor(name) ?? []);
  const inside = inner(resource);
  return [resource, ...around, ...inside, ...inside.flatMap(inner)];
}

/** Whether its own meta attributes keep it stopped. Those of what holds it may do so too. */
export function isDisabledItself(resource: Element): boolean {
  return resource
    .elements("meta_attributes")
    .flatMap((set) => set.elements("nvpair"))
    .some(
      (pair) => pair.get("name") === "target-role" && /^stopped$/i.test(pair.get("value") ?? ""),
    );
}
