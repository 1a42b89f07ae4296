/** Gives an example's resources their ids: those of the service that exists, or else ones from its name. */
import { type Data, entriesOf, isMapping, type Mapping } from "../format/data.ts";
import { type Part, partsIn, tagsOf } from "./parts.ts";

/** What tells apart two resources of one agent. */
const IDENTIFYING = ["ip", "port", "directory"];

/** By the example's ids. `lead` is the one by which the example's service goes. */
export function idsFor(
  example: Mapping,
  { name, lead }: { name: string; lead: string },
  existing: { all: Mapping; parts: readonly Part[] },
): Map<string, string> {
  const parts = partsIn(example["resources"]);
  const ids = matchPrimitives(parts, existing.parts);
  const isFree = (id: string): boolean => !new Set(ids.values()).has(id);
  // From the inside out, since a group goes by its members. An address can leave its group, so the first member decides.
  for (const { id, type } of parts.toReversed().filter((each) => !ids.has(each.id))) {
    const members = parts.flatMap((each) => (each.parent === id && ids.get(each.id)) || []);
    const first = existing.parts.find((each) => each.id === members[0]);
    const wrapper = existing.parts.find((each) => each.id === first?.parent && each.type === type);
    const isIts = existing.parts.find(({ parent }) => parent === wrapper?.id) === first;
    if (wrapper !== undefined && isIts && isFree(wrapper.id)) ids.set(id, wrapper.id);
  }
  const tags = entriesOf(example["tags"]) as [string, string[]][];
  for (const [id, members] of tags) {
    const [found] =
      tagsOf(existing.all, existing.parts).find(
        ([tag, own]) => isFree(tag) && members.some((each) => own.includes(ids.get(each) ?? "")),
      ) ?? [];
    if (found !== undefined) ids.set(id, found);
  }
  const taken = new Set(existing.parts.map(({ id }) => id));
  for (const id of [...parts.map((each) => each.id), ...tags.map(([tag]) => tag)]) {
    if (ids.has(id)) continue;
    const stem =
      id === lead || id.startsWith(`${lead}-`) ? name + id.slice(lead.length) : `${name}-${id}`;
    let unused = stem;
    for (let count = 2; taken.has(unused) || !isFree(unused); count++) unused = `${stem}-${count}`;
    ids.set(id, unused);
  }
  return ids;
}

/** The same thing keeps its id wherever it stands in a list. What is left is matched in order, as a changed address is. */
function matchPrimitives(wanted: readonly Part[], present: readonly Part[]): Map<string, string> {
  const ids = new Map<string, string>();
  const isAlike = (a: Part, b: Part): boolean =>
    a.type === b.type || [a, b].every(({ type }) => type.startsWith("systemd:"));
  const isSame = (a: Part, b: Part): boolean =>
    a.type === b.type && IDENTIFYING.every((name) => a.parameters[name] === b.parameters[name]);
  const left = new Set(present);
  // PostgreSQL's first address is the primary's, so there the place in the list counts.
  const hasRoles = wanted.some(({ type }) => type === "ocf:muster:postgresql");
  for (const fits of hasRoles ? [isAlike] : [isSame, isAlike])
    for (const part of wanted.filter(({ id, type }) => type.includes(":") && !ids.has(id))) {
      const match = left.values().find((each) => fits(part, each));
      if (match !== undefined && left.delete(match)) ids.set(part.id, match.id);
    }
  return ids;
}

export function renamed(example: Mapping, ids: ReadonlyMap<string, string>, lead: string): Mapping {
  const idOf = (id: string): string => ids.get(id) ?? id;
  const resources = (all: Data | undefined): Mapping =>
    Object.fromEntries(
      entriesOf(all).map(([id, entry]) => {
        const own = { ...(entry as Mapping) };
        for (const key of ["group", "clone"]) if (key in own) own[key] = resources(own[key]);
        return [idOf(id), own];
      }),
    );
  const references = (data: Data, key = ""): Data => {
    if (Array.isArray(data)) return data.map((each) => references(each));
    if (isMapping(data))
      return Object.fromEntries(
        entriesOf(data).map(([name, each]) => [name, references(each, name)]),
      );
    // PostgreSQL's agent names an attribute after its resource.
    if (key === "rule") return data.replace(`${lead}-reader`, `${idOf(lead)}-reader`);
    return ["", "resource", "with", "first", "then"].includes(key) ? idOf(data) : data;
  };
  const { tags, constraints } = example;
  return {
    ...example,
    resources: resources(example["resources"]),
    tags:
      tags && Object.fromEntries(entriesOf(tags).map(([id, all]) => [idOf(id), references(all)])),
    constraints: constraints && references(constraints),
  };
}
