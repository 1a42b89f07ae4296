/** `muster undo`: takes back exactly one change of the configuration. */
import { isSetting, takeBack, type Undoable, wordingOf } from "../../foundations/changes/mod.ts";
import { english } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { nodesOf, partsOf } from "../../reports/status/mod.ts";
import type { Snapshot } from "../work/mod.ts";
import { NotStarted, type Order, type Stage } from "./order.ts";

/** `later` are the changes that were made after `chosen`. With `force`, it also deletes what the cluster cannot stop. */
export function undoOrder(
  now: Snapshot,
  chosen: Undoable,
  later: readonly Undoable[],
  force: boolean,
): Order {
  const { number, first } = chosen;
  if (first < number)
    throw new NotStarted(
      `not started: this node has only the sum of changes ${first} to ${number}, as when it was out of the cluster; run 'muster undo' on another node`,
    );
  const change = (cib: Element): void => {
    const taken = takeBack(chosen, later, cib);
    if (!taken.ok)
      throw new NotStarted(
        `a later change has touched ${inWords(taken.error, [cib, chosen.after, chosen.before])} too, so change ${number} cannot be taken back alone; change it with pcs or 'muster apply'`,
      );
  };
  const undone = now.cib.clone();
  change(undone);
  // A group or a clone may go while its members run on, so only primitives and bundles count.
  const leaving = [...now.cib.ensure("configuration").ensure("resources").walk()].filter(
    ({ name, id }) => ["primitive", "bundle"].includes(name) && undone.byId(id, name) === null,
  );
  const deletes = leaving.map(({ id }) => id);
  // A fence device runs nothing, and a stop that fails needs it.
  const stopping = leaving.filter(
    (each) => each.get("class") !== "stonith" && !each.ancestor("bundle"),
  );
  const stops = stopFirst(
    now,
    stopping.map(({ id }) => id),
    force,
  );
  return {
    verb: "undo",
    pcs: [],
    stages: [...stops, { change, done: `Change ${number} is taken back.` }],
    names: [],
    deletes,
    givenUp: () => `Change ${number} has not been taken back.`,
  };
}

/** The setting with this id, as the list of changes names it. */
function inWords(id: string, versions: readonly Element[]): string {
  let element = versions.map((each) => each.first("configuration")?.byId(id)).find(Boolean);
  while (element && !isSetting(element)) element = element.parent;
  return element ? english(wordingOf(element).subject) : `'${id}'`;
}

/** What is deleted stops first, while its constraints still exist: orphans stop in no order. */
function stopFirst({ facts }: Snapshot, ids: string[], force: boolean): Stage[] {
  const isActive = (known: typeof facts, id: string): boolean =>
    nodesOf(partsOf(known, [id])).length > 0;
  const unmanaged = ids.filter(
    (id) => isActive(facts, id) && partsOf(facts, [id]).some(({ managed }) => !managed),
  );
  if (unmanaged.length > 0 && !force)
    throw new NotStarted(
      `not started: the cluster cannot stop ${unmanaged.join(", ")} before deleting, as in maintenance. To delete it while it runs, add --force`,
    );
  const lacks = (later: Snapshot): string | null => {
    const left = force ? [] : ids.filter((id) => isActive(later.facts, id));
    return left.length === 0 ? null : `${left.join(", ")} has not stopped`;
  };
  return ids.length === 0
    ? []
    : [{ bans: ids.map((resource) => ({ resource, except: [] })), lacks }];
}
