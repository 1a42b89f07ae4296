/** What somebody who asks about a resource may be after. */

import { type Resource, Role, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { liveNodes, primitivesNamed, resourceName } from "../forecast/mod.ts";
import type { Goal } from "./advice.ts";
import { candidatesFor, obstaclesOf } from "./candidates.ts";
import { causesOfWaiting, leftAlone } from "./hindrances.ts";
import { unpromoted } from "./promotion.ts";

/** The same resource in another state; of an anonymous clone, all instances. */
function twins(state: WorkingSet, resource: Resource): Resource[] {
  return primitivesNamed(state, resourceName(resource));
}

/** The nodes where it runs in that state. */
export function nodesIn(state: WorkingSet, resource: Resource): string[] {
  return twins(state, resource)
    .flatMap(liveNodes)
    .map(({ name }) => name)
    .sort();
}

/** An instance that is still to be placed has the reasons that matter. */
function idlest(state: WorkingSet, resource: Resource): Resource[] {
  return twins(state, resource)
    .sort((a, b) => liveNodes(a).length - liveNodes(b).length)
    .slice(0, 1);
}

/** It runs on more nodes than `count`. */
export function running(resource: Resource, count: number): Goal {
  return {
    reached: (state) => nodesIn(state, resource).length > count,
    candidates: (state) =>
      idlest(state, resource).flatMap((twin) => [...candidatesFor(state, twin, null)]),
  };
}

/** It runs on that node; with `orMay` it is enough that it runs, and is allowed there. */
export function runningOn(resource: Resource, name: string, orMay: boolean): Goal {
  const spots = (working: WorkingSet) => {
    const node = working.nodesByName.get(name);
    return node === undefined
      ? []
      : idlest(working, resource).map((twin) => ({ working, resource: twin, node }));
  };
  const may = (state: WorkingSet) =>
    spots(state).some(
      (spot) => liveNodes(spot.resource).length > 0 && obstaclesOf(spot).length === 0,
    );
  return {
    reached: (state) => nodesIn(state, resource).includes(name) || (orMay && may(state)),
    candidates: (state) =>
      spots(state).flatMap((spot) => [...candidatesFor(state, spot.resource, spot.node)]),
  };
}

/** It has left the nodes that it runs on. */
export function stopped(resource: Resource): Goal {
  const present = resource.activeOn.map(({ name }) => name);
  return {
    reached: (state) => !nodesIn(state, resource).some((name) => present.includes(name)),
    candidates: (state) =>
      twins(state, resource)
        .flatMap((twin) => causesOfWaiting(state, twin))
        .flatMap(({ remedies = [] }) => remedies),
  };
}

export function managed(resource: Resource): Goal {
  return {
    reached: (state) => twins(state, resource).every((twin) => twin.managed),
    candidates: (state) =>
      twins(state, resource)
        .flatMap((twin) => [...leftAlone(state, twin)])
        .flatMap(({ remedies = [] }) => remedies),
  };
}

export function promoted(resource: Resource): Goal {
  const isSame = ({ assignedTo }: Resource) => assignedTo?.name === resource.assignedTo?.name;
  return {
    reached: (state) => twins(state, resource).some((twin) => twin.currentRole === Role.promoted),
    candidates: (state) =>
      twins(state, resource)
        .filter(isSame)
        .flatMap((twin) => [...unpromoted(state, twin)])
        .flatMap(({ remedies = [], behind = [] }) => [
          ...remedies,
          ...behind.flatMap((other) => [...candidatesFor(state, other.resource, other.node)]),
        ]),
  };
}
