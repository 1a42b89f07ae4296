/** Warns of a change after which a restart of the switch would reset a node that would have lived on. */

import { unpackStatus } from "../../../engine/scheduler/mod.ts";
import type { LocalTime } from "../../../foundations/base/mod.ts";
import { upgradeCib } from "../../../foundations/cib/mod.ts";
import { english } from "../../../foundations/messages/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { switchRestartResets } from "../../../reports/forecast/mod.ts";
import { type Report, warning } from "../frame/report.ts";

/** Nodes times resources. Beyond this, a run of the scheduler for each node would make every command slow. */
const MOST_PLACES = 400;

export function newResets(before: Element, after: Element, time: LocalTime): Report[] {
  const resetsIn = (cib: Element): ReturnType<typeof switchRestartResets> => {
    const upgraded = upgradeCib(cib);
    if (!upgraded.ok) return [];
    const working = unpackStatus(upgraded.value, { ...time, rules: "muster" });
    const places = working.nodes.length * working.resources.length;
    return places > MOST_PLACES ? [] : switchRestartResets(working);
  };
  const resets = resetsIn(after);
  const known = resets.length === 0 ? [] : resetsIn(before).flatMap(({ nodes }) => nodes);
  return resets
    .filter(({ nodes }) => nodes.some((node) => !known.includes(node)))
    .map(({ text }) => warning(english(text)));
}
