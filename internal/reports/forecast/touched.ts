/**
 * With the property `independent-recovery`, a command waits only for the resources that it has touched, and for
 * those that are tied to them. Without it, every action waits for all earlier ones, and so does the command.
 */

import {
  primitivesOf,
  type Resource,
  schedule,
  Ties,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import type { LocalTime } from "../../foundations/base/mod.ts";
import { propertiesOf, sameElement, upgradeCib } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

function decided(stored: Element, time: LocalTime): WorkingSet | null {
  if (!propertiesOf({ cib: stored, nowMs: time.nowMs }).get("independent-recovery")) return null;
  const cib = upgradeCib(stored);
  return cib.ok ? schedule(cib.value, time).working : null;
}

/** Whether nothing is under way or planned for these resources, so that a command need not wait for the rest of the cluster. */
export function isAtRest(cib: Element, time: LocalTime, ids: readonly string[]): boolean {
  const working = decided(cib, time);
  if (working === null) return false;
  const ties = new Ties(working);
  const sets = new Set(resourcesNamed(working, ids).map((each) => ties.setOf(each)));
  return [...sets]
    .flat()
    .flatMap(primitivesOf)
    .every(({ pendingTask, actions }) => !pendingTask && !actions.some(({ isDue }) => isDue));
}

/**
 * The resources among `named`, those that have been edited since `before`, and those for which the cluster decides
 * otherwise than it would have. Null if the command has to wait for the whole cluster.
 */
export function touchedSince(
  before: Element,
  now: Element,
  time: LocalTime,
  named: readonly string[],
): string[] | null {
  if (!before.first("status")?.first("node_state")) return null;
  // Both decisions start from the earlier status, because the cluster may have done a part of the work by now.
  const changed = before.clone();
  changed.ensure("configuration").replaceWith(now.ensure("configuration").clone());
  const [otherwise, after] = [decided(before, time), decided(changed, time)];
  if (otherwise === null || after === null) return null;
  const [old, planned] = [dueIn(otherwise), dueIn(after)];
  const redecided = [...old.symmetricDifference(planned)].map((key) => key.split(" ")[0]!);
  const edited = after.resources.filter(({ id, xml }) => {
    const earlier = otherwise.resourcesById.get(id);
    return earlier === undefined || !sameElement(earlier.xml, xml);
  });
  const all = [...resourcesNamed(after, [...named, ...redecided]), ...edited];
  // Whoever repeats a command with --wait means the work that the first one has begun.
  const isRepeated = sameElement(before.ensure("configuration"), now.ensure("configuration"));
  return isRepeated && all.length === 0 ? null : [...new Set(all.map((each) => each.top().id))];
}

function resourcesNamed({ resourcesById }: WorkingSet, ids: readonly string[]): Resource[] {
  const wanted = new Set(ids);
  return [...resourcesById.values()].filter(({ id, xml }) => wanted.has(id) || wanted.has(xml.id));
}

function dueIn({ actions }: WorkingSet): Set<string> {
  return new Set(
    actions.flatMap(({ isDue, resource, task, node }) =>
      isDue && resource !== null ? `${resource.top().id} ${task} ${node?.name}` : [],
    ),
  );
}
