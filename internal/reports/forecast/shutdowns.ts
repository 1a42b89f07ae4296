/** What comes of resources that a node does not stop when it shuts down or goes on standby. */

import { activeIn } from "../../engine/controller/mod.ts";
import type { Node, Resource, WorkingSet } from "../../engine/scheduler/mod.ts";
import { withoutInstance } from "../../foundations/base/mod.ts";
import { statesOf } from "../../foundations/cib/mod.ts";
import type { ClusterCopy } from "./cluster-copy.ts";
import { awaitsFencing, isLost } from "./fencing.ts";
import { primitivesNamed, resourceName } from "./placement.ts";
import type { ForecastStep } from "./types.ts";
import { type ForecastWarning, warning } from "./warnings.ts";

export function* shutdownWarnings(
  before: WorkingSet,
  atRest: WorkingSet,
): Iterable<ForecastWarning> {
  for (const node of atRest.nodes.filter(holdsResources)) {
    const { name, online, shutdown, isRemote } = node;
    if (online && shutdown && !isRemote) {
      yield warning("shutdown-blocked", { node: name, resources: activeNames(node) });
    }
    if (online && node.standby && !before.nodesByName.get(name)?.standby)
      yield warning("standby-blocked", { node: name, resources: activeNames(node) });
    if (hasLeft(node) && before.nodesByName.get(name)?.online) {
      yield warning("left-running", { node: name, resources: activeNames(node) });
    }
  }
}

/** A service that a node did not stop when it shut down, and that the scheduler takes for stopped. */
export interface Forgotten {
  service: string;
  node: string;
}

/** Without fencing, the scheduler does not read the history of a node that is offline. */
export function forgottenResources(working: WorkingSet): Forgotten[] {
  return working.nodes
    .filter(
      ({ historyUnpacked, isRemote, expectedUp }) => !historyUnpacked && !isRemote && !expectedUp,
    )
    .flatMap((node) => lastKnownOn(working, node));
}

function lastKnownOn(working: WorkingSet, { name: node }: Node): Forgotten[] {
  return statesOf(working.cib, node)
    .flatMap(activeIn)
    .filter((service) => mayRunOnlyOnce(working, service))
    .map((service) => ({ service, node }));
}

/** A fence device ends with its engine; of a clone, only the promoted role counts. */
function mayRunOnlyOnce(working: WorkingSet, service: string): boolean {
  const [id = "", role] = service.split(" ");
  const isSingle = (part: Resource) =>
    part.cls !== "stonith" && !part.isConnection && (role !== undefined || part.unique);
  return primitivesNamed(working, id).some(isSingle);
}

/** Those of them that these steps start, or promote, on another node. */
export function doubledBy(
  forgotten: readonly Forgotten[],
  steps: readonly ForecastStep[],
): Forgotten[] {
  return forgotten.filter(({ service, node }) =>
    steps.some((step) => step.node !== node && broughtBy(step) === service),
  );
}

function broughtBy({ action, resource }: ForecastStep): string | null {
  const id = withoutInstance(resource ?? "");
  if (action === "promote") return `${id} (promoted)`;
  return action === "start" ? id : null;
}

export function* forgottenWarnings(
  before: WorkingSet,
  atRest: WorkingSet,
  steps: readonly ForecastStep[],
): Iterable<ForecastWarning> {
  const forgotten = forgottenResources(atRest);
  const leaving = forgotten.filter(({ node }) => before.nodesByName.get(node)?.online);
  for (const [node, left] of Map.groupBy(leaving, (each) => each.node)) {
    const names = left.map(({ service }) => service);
    yield warning("left-running-unfenced", { node, resources: names });
  }
  for (const { service, node } of doubledBy(forgotten, steps))
    yield warning("twice-after-leaving", { resource: service, node });
}

/** Services of a lost node that are started elsewhere before its fencing, or without one. */
export function* unfencedWarnings(
  { original, abandoned, switchedOff }: ClusterCopy,
  atRest: WorkingSet,
  steps: readonly ForecastStep[],
): Iterable<ForecastWarning> {
  const unguarded = (name: string): readonly ForecastStep[] => {
    const fencing = steps.findIndex(({ action, node }) => action === "fence" && node === name);
    if (fencing >= 0) return notWaitingFor(fencing, steps);
    const later = atRest.nodesByName.get(name);
    const staysLost =
      later === undefined || (isLost(later) && (later.isRemote || later.expectedUp));
    return staysLost && !switchedOff.has(name) ? steps : [];
  };
  for (const lost of original.nodes.filter(({ name }) => awaitsFencing(original, name))) {
    const held = lastKnownOn(original, lost);
    // The copy connects to a remote node again. If that fails, only fencing holds its services back.
    const unheld = lost.isRemote && !atRest.config.fencingEnabled && !switchedOff.has(lost.name);
    // Of a removed node nothing is remembered, so no later start waits either.
    const doubled =
      unheld || abandoned.has(lost.name) ? held : doubledBy(held, unguarded(lost.name));
    for (const { service, node } of doubled)
      yield warning("twice-unfenced", { resource: service, node });
  }
}

/** The steps that are taken even if the one at this position fails. */
function notWaitingFor(position: number, steps: readonly ForecastStep[]): ForecastStep[] {
  const last = steps[position]?.transition ?? 0;
  const waiting = new Set([position]);
  for (const [index, { after }] of steps.entries())
    if (after.some((each) => waiting.has(each))) waiting.add(index);
  return steps.filter(({ transition }, index) => transition <= last && !waiting.has(index));
}

/** A partition goes on without quorum or fencing. The other side may have taken over any service. */
export function* minorityWarnings(
  before: WorkingSet,
  atRest: WorkingSet,
  steps: readonly ForecastStep[],
): Iterable<ForecastWarning> {
  const policy = before.properties.get("no-quorum-policy")?.toLowerCase();
  if (before.haveQuorum || policy === "ignore") return;
  const members = atRest.nodes.filter(({ isRemote }) => !isRemote);
  // With one more node it may be a true majority.
  if (members.some(({ name, online }) => online && !before.nodesByName.get(name)?.online)) return;
  const isDown = (name: string): boolean =>
    statesOf(atRest.cib, name).some((state) => state.get("expected") === "down");
  const absent = members.filter(({ name, online }) => !online && !isDown(name));
  if (absent.length === 0) return;
  const services = new Set(steps.flatMap((step) => broughtBy(step) ?? []));
  const single = [...services].filter((service) => mayRunOnlyOnce(before, service));
  if (single.length === 0) return;
  yield warning("twice-in-minority", { resources: single, nodes: absent.map(({ name }) => name) });
}

export function* returnDoubts(before: WorkingSet, atRest: WorkingSet): Iterable<string> {
  for (const node of before.nodes.filter(holdsResources).filter(hasLeft)) {
    if (!atRest.nodesByName.get(node.name)?.online) continue;
    yield `Whether ${node.name} still runs ${activeNames(node).join(", ")}: this prediction assumes that the node has rebooted.`;
  }
}

function holdsResources({ active, unclean, isGuest }: Node): boolean {
  return active.length > 0 && !unclean && !isGuest;
}

function hasLeft({ online, active }: Node): boolean {
  return !online && active.some(({ managed }) => !managed);
}

function activeNames({ active }: Node): string[] {
  return active.map(resourceName).sort();
}
