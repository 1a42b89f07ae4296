/** What following a piece of advice would do to the services that run. Each effect is a clause such as "web would stop". */

import { primitivesOf, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { english, type Message, say } from "../../foundations/messages/mod.ts";
import { type ForecastStep, placementOf, resourceName } from "../forecast/mod.ts";

const NAMED_MAX = 5;

function named(names: readonly string[]): Message | readonly string[] {
  const count = names.length - NAMED_MAX;
  return count > 0 ? say("more-names", { names: names.slice(0, NAMED_MAX), count }) : names;
}

/** Nobody notices the move of a fence device. */
function runningIn(working: WorkingSet): ReturnType<typeof placementOf> {
  const placement = placementOf(working);
  for (const each of working.resources.flatMap(primitivesOf))
    if (each.cls === "stonith") placement.delete(resourceName(each));
  return placement;
}

/** `steps` lead from one state to the other. */
export function interruptions(
  before: WorkingSet,
  after: WorkingSet,
  steps: readonly ForecastStep[],
): Message[] {
  const later = placementOf(after);
  const byResource = Map.groupBy(steps, ({ resource }) => resource);
  const fates = [...runningIn(before).values()].flatMap(({ resource, nodes }) => {
    const where = (...actions: string[]): string[] =>
      nodes.filter((node) =>
        byResource
          .get(resource)
          ?.some((step) => step.node === node && actions.includes(step.action)),
      );
    const [demoted, stopped] = [where("demote"), where("stop", "migrate_to")];
    if (demoted.length > 0)
      return { resource, fate: say("explain.be-demoted", { nodes: named(demoted) }) };
    if (stopped.length === 0) return [];
    const now = later.get(resource)?.nodes ?? [];
    const reached = now.filter((node) => !nodes.includes(node));
    if (reached.length > 0)
      return { resource, fate: say("explain.move", { nodes: named(reached) }) };
    return {
      resource,
      fate: say(now.length < nodes.length ? "explain.stop" : "explain.restart", {
        nodes: named(stopped),
      }),
    };
  });
  return [...Map.groupBy(fates, ({ fate }) => english(fate)).values()].map((all) =>
    say("explain.would", {
      resources: named(all.map(({ resource }) => resource)),
      fate: all[0]!.fate,
    }),
  );
}
