/** Which top-level resources cannot run without which others, by the mandatory constraints. */
import { INFINITY_SCORE, parseBoolean, parseScore } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";

export interface Need {
  /** `with`: it must run on the same node. `after`: it only starts once the other has. */
  kind: "with" | "after";
  dependent: string;
  needed: string;
}

export function needsIn(configuration: Element): Need[] {
  const topsOf = topFinder(configuration);
  const constraints = configuration.first("constraints")?.elements() ?? [];
  return constraints.flatMap((constraint) => {
    const kind = constraint.name === "rsc_colocation" ? "with" : "after";
    return pairsIn(constraint).flatMap(([one, other]) =>
      topsOf(one).flatMap((dependent) =>
        topsOf(other).flatMap((needed): Need[] =>
          dependent === needed ? [] : [{ kind, dependent, needed }],
        ),
      ),
    );
  });
}

/** A constraint may name a part of a resource, a tag or a template. */
function topFinder(configuration: Element): (id: string) => string[] {
  const tops = new Map<string, string[]>();
  const note = (id: string, top: string): unknown => tops.set(id, [...(tops.get(id) ?? []), top]);
  for (const top of configuration.first("resources")?.elements() ?? [])
    for (const part of top.name === "template" ? [] : resourcesIn(top))
      for (const id of [part.id, part.get("template") ?? []].flat()) note(id, top.id);
  for (const tag of configuration.first("tags")?.elements("tag") ?? [])
    for (const top of tag.elements("obj_ref").flatMap(({ id }) => tops.get(id) ?? []))
      note(tag.id, top);
  return (id) => tops.get(id) ?? [];
}

/** A resource and all that are in it, from the outside in. */
export function resourcesIn(resource: Element): Element[] {
  const inner = resource.elements().filter(({ name }) => name === "primitive" || name === "group");
  return [resource, ...inner.flatMap(resourcesIn)];
}

type Pair = [dependent: string, needed: string];

function pairsIn(constraint: Element): Pair[] {
  const read = (name: string): string => constraint.get(name) ?? "";
  const sets = constraint.elements("resource_set");
  if (constraint.name === "rsc_colocation") {
    const isMandatory = (parseScore(read("score")) ?? 0) >= INFINITY_SCORE;
    if (!isMandatory || !["", "#uname"].includes(read("node-attribute"))) return [];
    // Unlike the members of one set, an earlier set depends on the later one.
    return sets.length > 0 ? pairsOfSets(sets.toReversed()) : [[read("rsc"), read("with-rsc")]];
  }
  const isOptional = /^(Optional|Serialize)$/i.test(read("kind")) || read("score") === "0";
  const actions = [read("first-action"), read("then-action"), ...sets.map((s) => s.get("action"))];
  if (constraint.name !== "rsc_order" || isOptional) return [];
  if (actions.some((action) => action === "stop" || action === "demote")) return [];
  return sets.length > 0 ? pairsOfSets(sets) : [[read("then"), read("first")]];
}

/** Each set depends on the one before it, and each member of a sequential set on the member before it. */
function pairsOfSets(sets: Element[]): Pair[] {
  const members = sets.map((set) => set.elements("resource_ref").map(({ id }) => id));
  return members.flatMap((ids, at) => {
    const isSequential = parseBoolean(sets[at]!.get("sequential") ?? "true") !== false;
    return ids.flatMap((id, place) => {
      const needed = isSequential && place > 0 ? [ids[place - 1]!] : (members[at - 1] ?? []);
      return needed.map((other): Pair => [id, other]);
    });
  });
}
