/** What a resource cannot run without, by its group and its mandatory constraints. */

import {
  O,
  type Ordering,
  primitivesOf,
  type Resource,
  Role,
  unpackConstraints,
  unpackStatus,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { lineage } from "../forecast/mod.ts";
import type { ResourceState } from "./model.ts";

/** Adds `waitsFor` to the resources that are out of service. */
export function withPrerequisites(status: WorkingSet, states: ResourceState[]): ResourceState[] {
  const idle = new Map(states.filter(({ serving }) => !serving).map((each) => [each.id, each]));
  if (idle.size < 2 || idle.values().every(({ disabled }) => disabled)) return states;
  // The caller's working set may or may not have its constraints unpacked.
  const working = unpackStatus(status.cib, status.options);
  unpackConstraints(working);
  const orders = Map.groupBy(
    working.orderings.flatMap(startOrderOf).filter(({ isMandatory }) => isMandatory),
    ({ later }) => later,
  );
  const primitives = new Map(
    working.resources.flatMap(primitivesOf).map((each) => [each.xml.id, each]),
  );
  return states.map((state) => {
    const resource = idle.has(state.id) ? primitives.get(state.id) : undefined;
    if (resource === undefined) return state;
    const firsts = lineage(resource)
      .flatMap((each) => orders.get(each) ?? [])
      .flatMap(({ first }) => primitivesOf(first));
    const waitsFor = [
      ...new Set([...primariesOf(resource), ...firsts].map(({ xml }) => xml.id)),
    ].filter((id) => idle.has(id));
    return waitsFor.length === 0 ? state : { ...state, waitsFor };
  });
}

/** The primitives that a resource must run with: by a colocation, or as the one before it in its group. */
export function primariesOf(resource: Resource): Resource[] {
  const { parent } = resource;
  const before = parent?.group?.colocated
    ? parent.children[parent.children.indexOf(resource) - 1]
    : null;
  const colocated = lineage(resource)
    .flatMap(({ thisWith }) => thisWith)
    .filter(({ score, nodeAttribute }) => score >= INFINITY_SCORE && nodeAttribute === "#uname")
    .filter(({ dependentRole, primary }) => dependentRole !== Role.promoted && !primary.isBundle)
    .flatMap(({ primary }) => primitivesOf(primary).at(-1) ?? []);
  return before ? [before, ...colocated] : colocated;
}

/** An order constraint that makes one resource's start or promotion wait for another's. */
export interface StartOrder {
  first: Resource;
  later: Resource;
  awaitsPromotion: boolean;
  isMandatory: boolean;
}

export function startOrderOf({
  firstResource,
  thenResource,
  firstTask,
  thenTask,
  flags,
}: Ordering): StartOrder[] {
  const begins = (task: string | null): boolean => /_(start|promote)_0$/.test(task ?? "");
  if (!firstResource || !thenResource || !begins(firstTask) || !begins(thenTask)) return [];
  const isMandatory = (flags & (O.firstImpliesThen | O.asymmetric)) !== 0;
  return [
    {
      first: firstResource,
      later: thenResource,
      awaitsPromotion: firstTask!.endsWith("_promote_0"),
      isMandatory,
    },
  ];
}
