/** What the schema lets pass although it can hardly be meant. None of it changes an exit code. */

import type { Element } from "../../xml/mod.ts";
import { misplacedCloneOptions } from "./clone-options.ts";
import { ordersAgainstGroups } from "./group-order.ts";
import { tooManyInstances } from "./instances.ts";
import { overriddenProperties } from "./overridden-properties.ts";
import { takenReplicaNames } from "./replica-names.ts";
import { settingMistakes } from "./settings.ts";

export { numberMistake, RESOURCE_META_NAMES, settingMistake } from "./settings.ts";
export { ordersAgainstGroups };

/** One sentence for each likely mistake in a CIB, or in a part of one. */
export function likelyMistakes(xml: Element): string[] {
  const part = xml.first("configuration") ?? xml;
  return [
    ...settingMistakes(part),
    ...overriddenProperties(part),
    ...misplacedCloneOptions(part),
    ...tooManyInstances(part),
    ...ordersAgainstGroups(part),
    ...takenReplicaNames(part),
  ];
}

/** Those that a change has brought in. */
export function newMistakes(before: Element, after: Element): string[] {
  const all = likelyMistakes(after);
  const old = new Set(all.length === 0 ? [] : likelyMistakes(before));
  return all.filter((text) => !old.has(text));
}
