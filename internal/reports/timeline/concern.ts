/** Which parts of a change can have to do with a service: one push may hold many that have not. */
import type { Change, ConfigurationHistory } from "./changes.ts";
import { type Edit, isLink, type Settings, type Ties } from "./settings.ts";

/** `ordered` has the nearest edits first; `suspects` are those that may be worth taking back. */
export function editsConcerning(
  { edits }: Change,
  ids: string[],
  { settings }: ConfigurationHistory,
): { ordered: Edit[]; suspects: Edit[] } {
  const all = [...settings.values(), ...edits].flatMap(({ ties }) => ties ?? []);
  const links = all.filter(({ on }) => on.length > 0);
  const touching = (reached: Set<string>): Edit[] =>
    edits.filter(({ ties }) => ties?.of.some((id) => reached.has(id)));
  const own = touching(reach(ids, links));
  // A dependent can draw along what it depends on.
  const tied = touching(reach(ids, [...links, ...links.map(({ of, on }) => ({ of: on, on: of }))]));
  const general = edits.filter(({ ties }) => ties === null);
  const suspects = [...own, ...general, ...(own.length === 0 ? tied : [])];
  const distance = (edit: Edit): number =>
    isLink(edit) ? 2 : Number(!edit.ties?.of.some((id) => ids.includes(id)));
  const restricting = suspects
    .filter(({ setting }) => setting?.undo)
    .sort((a, b) => distance(a) - distance(b));
  return { ordered: [...new Set([...restricting, ...suspects, ...tied, ...edits])], suspects };
}

/** These resources, and all that they depend on in this configuration. */
export function neededBy(ids: string[], settings: Settings): Set<string> {
  return reach(
    ids,
    [...settings.values()].flatMap(({ ties }) => ties ?? []),
  );
}

/** These, and all that they depend on. */
function reach(ids: string[], links: Ties[]): Set<string> {
  const needs = Map.groupBy(
    links.flatMap(({ of, on }) => of.map((id) => ({ id, on }))),
    ({ id }) => id,
  );
  const reached = new Set(ids);
  // The set grows while it is walked.
  for (const id of reached)
    for (const { on } of needs.get(id) ?? []) for (const other of on) reached.add(other);
  return reached;
}
