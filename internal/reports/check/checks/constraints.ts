/** Constraints that work today, because everything happens to run in the right place and order. */

import {
  type Colocation,
  primitivesOf,
  type Resource,
  Role,
  type WorkingSet,
} from "../../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../../foundations/base/mod.ts";
import { say } from "../../../foundations/messages/mod.ts";
import { ClusterCopy } from "../../forecast/mod.ts";
import type { Cluster } from "../cluster.ts";
import { isAddress, isStorage } from "../primitives.ts";
import { reaches } from "../relations.ts";
import type { Check, Found } from "../types.ts";

export const CONSTRAINT_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "address-alone",
    title: "a floating address that nothing ties to a service",
    basis: "guessed",
    severity: "notice",
    *find({ primitives, working }) {
      const tied = new Set(
        working.colocations.flatMap(({ dependent, primary }) => [
          dependent.top(true),
          primary.top(true),
        ]),
      );
      const candidates = primitives.filter(
        ({ wanted, resource }) =>
          wanted &&
          !isAddress(resource) &&
          !resource.fenceDevice &&
          resource.provider !== "pacemaker",
      );
      // The address for a database's readers is tied by an attribute that the agent publishes.
      const isForReaders = (id: string): boolean =>
        [...working.cib.descendants("rsc_location")].some(
          (location) =>
            location.get("rsc") === id &&
            [...location.descendants("expression")].some((each) =>
              candidates.some((primitive) => each.get("attribute") === `${primitive.id}-reader`),
            ),
        );
      for (const { id, wanted, resource } of candidates.length === 0 ? [] : primitives) {
        if (!wanted || !isAddress(resource) || resource.parent !== null || tied.has(resource))
          continue;
        if (isForReaders(id)) continue;
        yield {
          subject: id,
          resources: [id],
          text: say("address-alone.text", { id }),
        };
      }
    },
  },
  {
    id: "colocation-without-order",
    title: "a resource that must run with an address or storage, and may start before it",
    basis: "guessed",
    severity: "notice",
    *find({ working }) {
      const successors = successorsIn(working);
      for (const { dependent, primary } of mandatory(working)) {
        const provides = primitivesOf(primary).some((each) => isAddress(each) || isStorage(each));
        const [first, then] = [primary.top(true), dependent.top(true)];
        if (!provides || first === then || primitivesOf(dependent).every(isAddress)) continue;
        if (reaches(successors, first, then) || reaches(successors, then, first)) continue;
        yield {
          subject: dependent.id,
          resources: [dependent.id, primary.id],
          text: say("colocation-without-order.text", {
            dependent: dependent.id,
            primary: primary.id,
          }),
        };
      }
    },
  },
  {
    id: "clone-follows-one",
    title: "a clone that is colocated with a single resource",
    basis: "computed",
    severity: "warning",
    find: ({ working }) =>
      mandatory(working)
        .filter(({ dependent, dependentRole, primary }) => {
          const isSingle = !primary.top().isClone && !primary.top(true).isBundle;
          return (
            dependent.isClone &&
            dependent.clone!.max > 1 &&
            dependentRole !== Role.promoted &&
            isSingle
          );
        })
        .map((each) => ({
          ...about(each),
          text: say("clone-follows-one.text", {
            dependent: each.dependent.id,
            primary: each.primary.id,
          }),
        })),
  },
  {
    id: "colocation-misses-role",
    title: "a colocation with a promotable clone that does not name its promoted role",
    basis: "guessed",
    severity: "notice",
    find: ({ working }) =>
      working.colocations
        .filter(({ explicit, score, dependent, dependentRole, primary }) => {
          if (!explicit || score <= 0 || dependent.top().isClone || !primary.promotable)
            return false;
          const needsRole = primitivesOf(dependent).some(
            (each) => isAddress(each) || isStorage(each),
          );
          // A second colocation may name the role, as for an address that prefers a standby.
          const namesRole = working.colocations.some(
            (other) =>
              other.dependent.top() === dependent.top() &&
              other.primary === primary &&
              other.dependentRole !== Role.promoted &&
              (other.primaryRole === Role.promoted || other.primaryRole === Role.unpromoted),
          );
          return !namesRole && (dependentRole === Role.promoted || needsRole);
        })
        .map((each) => ({
          ...about(each),
          text: say("colocation-misses-role.text", {
            dependent: each.dependent.id,
            primary: each.primary.id,
          }),
        })),
  },
  {
    id: "role-never-settles",
    title: "a resource beside a replica whose stickiness draws the promoted role after it",
    basis: "computed",
    severity: "critical",
    *find({ working, options }) {
      const suspects = working.colocations.filter(
        ({ score, dependent, primaryRole }) =>
          score > 0 && primaryRole === Role.unpromoted && dependent.stickiness > 0,
      );
      if (suspects.length === 0) return;
      const copy = new ClusterCopy(working.cib, options);
      copy.settle();
      const demotions = Map.groupBy(
        copy.journal.steps.filter(({ action }) => action === "demote"),
        ({ resource }) => resource,
      );
      for (const { dependent, primary } of suspects) {
        if (primitivesOf(primary).every(({ xml }) => (demotions.get(xml.id)?.length ?? 0) < 2))
          continue;
        yield {
          subject: dependent.id,
          resources: [dependent.id, primary.id],
          text: say("role-never-settles.text", { primary: primary.id, dependent: dependent.id }),
          command: ["resource", "meta", dependent.id, "resource-stickiness=0"],
        };
      }
    },
  },
];

function mandatory({ colocations }: WorkingSet): Colocation[] {
  return colocations.filter(({ explicit, score }) => explicit && score >= INFINITY_SCORE);
}

function about({ id, dependent, primary }: Colocation): Omit<Found, "text"> {
  return { subject: id, resources: [dependent.id, primary.id] };
}

/** For each outermost resource, those that an order constraint puts after it. */
function successorsIn({ orderings }: WorkingSet): Map<Resource, Resource[]> {
  const pairs = orderings.flatMap(({ firstResource, thenResource }) =>
    firstResource && thenResource
      ? { first: firstResource.top(true), after: thenResource.top(true) }
      : [],
  );
  return new Map(
    [...Map.groupBy(pairs, ({ first }) => first)].map(([first, all]) => [
      first,
      all.map(({ after }) => after),
    ]),
  );
}
