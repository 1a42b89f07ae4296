import { primitivesOf, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { english } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { attributeDoubts } from "./agent-attributes.ts";
import { ClusterCopy } from "./cluster-copy.ts";
import { commitWarnings, withWaitingCommits } from "./commits.ts";
import { isLost, underWayDoubts, watchdogWarnings } from "./fencing.ts";
import { findOrderLoop } from "./order-loop.ts";
import { placementOf, resourceName } from "./placement.ts";
import { replicationWarnings } from "./replication.ts";
import {
  forgottenWarnings,
  minorityWarnings,
  returnDoubts,
  shutdownWarnings,
  unfencedWarnings,
} from "./shutdowns.ts";
import type { Forecast, ForecastOutage, ForecastStep } from "./types.ts";
import { type ForecastWarning, warning } from "./warnings.ts";

type Warner = (before: WorkingSet, atRest: WorkingSet) => Iterable<ForecastWarning>;

/**
 * Lets a copy come to rest, and tells what came of all that was done to it. Who makes many forecasts
 * for one cluster can pass a `control`: a copy that has come to rest without anything done to it.
 */
export function forecastOf(
  copy: ClusterCopy,
  moreWarnings: Warner = () => [],
  control?: ClusterCopy,
): Forecast {
  const atRest = copy.settle();
  const untouched = control ?? withoutCommand(copy);
  const dueSteps = new Set(untouched.journal.steps.map(stepKey));
  const dueOutages = new Set(untouched.journal.outages().map(outageKey));
  const steps = copy.journal.steps.map((step) => ({
    ...step,
    anyway: dueSteps.delete(stepKey(step)),
  }));
  // A restart or a move that was due anyway is no reason to overlook the loss of its node.
  const isCaused = (outage: ForecastOutage): boolean =>
    (copy.silenced.has(outage.from) && outage.to !== null) || !dueOutages.delete(outageKey(outage));
  const coded = [
    ...copy.warnings.values(),
    ...warnings(copy.original, atRest),
    ...forgottenWarnings(copy.original, atRest, steps),
    ...unfencedWarnings(copy, atRest, steps),
    ...minorityWarnings(copy.original, atRest, steps),
    ...replicationWarnings(copy.original, steps),
    ...fencingDoubts(copy),
    ...moreWarnings(copy.original, atRest),
  ];
  return {
    steps,
    outages: withWaitingCommits(
      copy.journal.outages().filter(isCaused),
      [copy.original, atRest],
      copy.silenced,
      copy.journal.fencedAt,
    ),
    placement: [...placementOf(atRest).values()],
    warnings: coded.map(({ text }) => text),
    coded,
    unknowns: [...new Set([...copy.unknowns, ...unknowns(copy, atRest, steps)])],
  };
}

/** At rest. Where the command takes the place of a lost node's fencing, that is not counted on. */
function withoutCommand({ original, options, journal }: ClusterCopy): ClusterCopy {
  const isFenced = (name: string): boolean =>
    journal.steps.some(({ action, node }) => action === "fence" && node === name);
  const canFence = (cib: Element, node: string): boolean =>
    (!isLost(original.nodesByName.get(node)) || isFenced(node)) &&
    options.canFence?.(cib, node) !== false;
  const untouched = new ClusterCopy(original.cib, { ...options, canFence }, original);
  untouched.settle();
  return untouched;
}

function stepKey({ action, resource, node }: ForecastStep): string {
  return `${action} ${resource} ${node}`;
}

function outageKey({ resource, part, from, to }: ForecastOutage): string {
  return `${resource} ${part} ${from} ${to === null}`;
}

function* warnings(before: WorkingSet, after: WorkingSet): Iterable<ForecastWarning> {
  const loop = findOrderLoop(after);
  if (loop !== null) yield warning("order-cycle", { cycle: english(loop.message) });
  yield* shutdownWarnings(before, after);
  yield* watchdogWarnings(before, after);
  yield* commitWarnings(before, after);
  if (!after.nodes.some((node) => node.online)) return;
  if (before.haveQuorum && !after.haveQuorum) yield warning("quorum-lost", {});
  if (after.config.fencingEnabled && !after.haveFencing) {
    yield warning("no-fence-device", {});
  }
}

function fencingDoubts({ original, journal }: ClusterCopy): ForecastWarning[] {
  if (!journal.steps.some(({ action }) => action === "fence")) return [];
  const failed = original.failedOps.flatMap(({ xml: { parent } }) =>
    parent?.get("class") === "stonith" ? parent.id : [],
  );
  return [...new Set(failed)].map((id) => warning("fence-device-failed", { resource: id }));
}

function* unknowns(
  copy: ClusterCopy,
  atRest: WorkingSet,
  steps: readonly ForecastStep[],
): Iterable<string> {
  yield* attributeDoubts(copy.original, atRest, steps);
  yield* returnDoubts(copy.original, atRest);
  yield* underWayDoubts(copy.original, atRest);
  const promotable = atRest.resources.flatMap(primitivesOf).filter((each) => each.top().promotable);
  const scored = new Set(promotable.map(resourceName));
  const failed = new Set(copy.original.failedOps.map(({ xml }) => xml.parent?.id));
  for (const { node } of steps.filter(({ action, anyway }) => anyway && action === "fence"))
    yield `Whether ${node} can be fenced: the recovery of its resources waits for that.`;
  for (const { action, resource, node } of steps.filter(({ anyway }) => !anyway)) {
    if (action === "fence") yield `Whether and when ${node} comes back, and what then moves to it.`;
    if (resource === null) continue;
    if (scored.has(resource) && (action === "start" || action === "promote")) {
      yield `Where ${resource} is promoted in the end, and where the resources that depend on it then run: its agent sets the promotion scores.`;
    }
    if (failed.has(resource))
      yield `Whether ${resource} fails again: this prediction assumes that it works now.`;
    if (action === "start" && (copy.cleared.get(resource) ?? 0) > 1) {
      yield `On which node ${resource} starts first: its failures are cleared on one node after the other.`;
    }
  }
  if (atRest.recheckBy > atRest.nowSeconds) {
    yield `What happens in ${atRest.recheckBy - atRest.nowSeconds} seconds, when a time-based rule takes effect or a failure expires.`;
  }
}
