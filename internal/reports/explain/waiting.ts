import {
  type Action,
  O,
  primitivesOf,
  type Resource,
  Role,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { joined, type Message, say } from "../../foundations/messages/mod.ts";
import { lineage, ordersBetween } from "../forecast/mod.ts";
import type { Cause, Lead } from "./cause.ts";

/** Actions of other resources that must come before its own, and cannot be done. */
export function* waiting(
  working: WorkingSet,
  resource: Resource,
  tasks = ["start", "stop"],
): Iterable<Cause> {
  if (resource.assignedTo === null && resource.currentRole === Role.stopped) return;
  const family = lineage(resource);
  const stuck = family
    .flatMap(({ actions }) => actions)
    .filter(({ task, runnable }) => !runnable && tasks.includes(task));
  for (const action of stuck) {
    for (const { resource: other, task, node } of unrunnableBefore(action)) {
      if (task === "monitor" && node?.pending)
        yield {
          code: "node-joining",
          values: { node: node.name },
          why: say("explain.probe-first", { node: node.name }),
        };
      if (other === null || family.includes(other)) continue;
      const must = FIRST_TASKS[task];
      if (must === undefined) continue;
      const orders = ordersBetween(working, [resource], [other]).map((constraint) =>
        say("explain.constraint", { constraint }),
      );
      const detail =
        other.parent?.group && other.parent === resource.parent
          ? say("explain.its-group")
          : joined("comma", orders);
      const sourced = (what: Message): Message =>
        detail === null ? what : say("aside", { what, detail });
      const values = { resource: other.id, step: say(`explain.step.${must}`) };
      const need = sourced(say("explain.must-first", values));
      if (must === "promote" && !other.top().promotable && !other.top(true).isBundle) {
        const why = say("explain.first-not-promotable", { need });
        yield { code: "waits-for", values: { resource: other.id }, why };
        continue;
      }
      yield {
        code: "waits-for",
        values: { resource: other.id },
        why: say("explain.first-impossible", { need }),
        behind: leadsTo(other, must === "promote"),
        link: sourced(say("explain.waits-for", values)),
      };
    }
    if (action.reason?.kind === "colocation") {
      // The scheduler names one instance, but it is the whole clone that has none to offer.
      const other = working.resourcesById.get(action.reason.with)?.top(true);
      const id = other?.id ?? action.reason.with;
      const link = say("explain.with-resource", { resource: id });
      const promotable = other?.promotable === true;
      const why = promotable
        ? say("explain.partner-not-promoted", { resource: id })
        : say("explain.partner-not-started", { resource: id });
      yield {
        code: "waits-for",
        why,
        link,
        behind: other === undefined ? [] : leadsTo(other, promotable),
      };
    }
  }
}

function leadsTo(other: Resource, promoted: boolean): Lead[] {
  return primitivesOf(other).map((resource) => ({
    resource,
    node: null,
    ...(promoted && { as: "promoted" }),
  }));
}

const FIRST_TASKS: Record<string, "start" | "promote" | "stop"> = {
  start: "start",
  running: "start",
  promote: "promote",
  promoted: "promote",
  stop: "stop",
  stopped: "stop",
};

/** Looks through the actions of no resource, which stand for "some of these". */
function unrunnableBefore(action: Action): Action[] {
  const binding = O.unrunnableFirstBlocks | O.minRunnable | O.asymmetric;
  const firsts = (then: Action) =>
    then.before
      .filter(
        ({ action: first, flags }) =>
          !first.runnable &&
          ((flags & binding) !== 0 || (flags !== 0 && first.resource?.blocked === true)),
      )
      .map((link) => link.action);
  return firsts(action).flatMap((first) => (first.resource === null ? firsts(first) : [first]));
}

const GOING_DOWN = ["stop", "stopped", "demote", "demoted"];

/** Unmanaged resources that would have to stop before it does, however many others lie between. */
export function unmanagedBefore(resource: Resource): Resource[] {
  const stops = new Set(resource.actions.filter((each) => each.task === "stop" && !each.optional));
  // The set grows while it is walked.
  for (const { before } of stops) {
    for (const { action, flags } of before)
      if (flags !== 0 && !action.optional && GOING_DOWN.includes(action.task)) stops.add(action);
  }
  const stuck = [...stops].flatMap((each) => (each.runnable ? [] : (each.resource ?? [])));
  return [...new Set(stuck)].filter((each) => each.isPrimitive && !each.managed);
}
