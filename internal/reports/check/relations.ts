/** What the constraints and groups say of two services, and what their parameters say. */

import { primitivesOf, type Resource, type WorkingSet } from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE } from "../../foundations/base/mod.ts";
import { usualParameters } from "../../foundations/cib/mod.ts";
import { type StartOrder, startOrderOf } from "../status/mod.ts";
import { allPrimariesOf, type Primitive } from "./primitives.ts";

/** Links between primitives, by their ids. */
class Graph {
  readonly #next = new Map<string, Set<string>>();

  link(from: Resource, to: Resource): void {
    for (const first of idsIn(from))
      this.#next.set(first, idsIn(to).union(this.#next.get(first) ?? new Set()));
  }

  reaches(from: string, to: string): boolean {
    return reaches(this.#next, from, to);
  }
}

/** Whether the links in `next` lead from one to the other, directly or through others. */
export function reaches<T>(next: ReadonlyMap<T, Iterable<T>>, from: T, to: T): boolean {
  const reached = new Set([from]);
  // The set grows while it is walked.
  for (const each of reached) {
    if (each === to) return true;
    for (const one of next.get(each) ?? []) reached.add(one);
  }
  return false;
}

export function idsIn(resource: Resource): Set<string> {
  return new Set(primitivesOf(resource).map(({ xml }) => xml.id));
}

export class Relations {
  readonly orders: StartOrder[];
  readonly #before = new Graph();
  readonly #together = new Graph();

  /** `working` must have its constraints unpacked. */
  constructor(working: WorkingSet, primitives: readonly Primitive[]) {
    this.orders = working.orderings.flatMap(startOrderOf);
    for (const { first, later } of this.orders) this.#before.link(first, later);
    for (const { score, dependent, primary } of working.colocations)
      if (score >= INFINITY_SCORE) this.#join(dependent, primary);
    for (const { resource } of primitives) {
      const { parent } = resource;
      const previous = parent?.children[parent.children.indexOf(resource) - 1];
      if (previous && parent?.group?.ordered) this.#before.link(previous, resource);
      if (previous && parent?.group?.colocated) this.#join(previous, resource);
    }
  }

  /** Directly, or through others. */
  startsBefore(first: string, later: string): boolean {
    return this.#before.reaches(first, later);
  }

  startsAfterPromotion(promoted: string, id: string): boolean {
    return this.orders.some(
      ({ first, later, awaitsPromotion }) =>
        awaitsPromotion &&
        idsIn(first).has(promoted) &&
        [...idsIn(later)].some((each) => this.startsBefore(each, id)),
    );
  }

  /** A clone without roles is taken to run wherever it is needed. */
  canPart(needed: Primitive, user: Primitive): boolean {
    const { isClone, promotable } = needed.resource.top();
    if ((isClone && !promotable) || this.#together.reaches(needed.id, user.id)) return false;
    if (allPrimariesOf(user.resource).some(({ xml }) => xml.id === needed.id)) return false;
    return new Set([...needed.possible, ...user.possible]).size > 1;
  }

  /** Two resources that are each with some instance of a clone need not be with each other. */
  #join(one: Resource, other: Resource): void {
    const isEverywhere = (each: Resource): boolean => each.top().isClone && !each.top().promotable;
    if (isEverywhere(one) !== isEverywhere(other)) return;
    this.#together.link(one, other);
    this.#together.link(other, one);
  }
}

export function parametersOf({ resource }: Primitive): Record<string, string | undefined> {
  return usualParameters(resource.xml);
}

/** The beginnings of the paths that exist only while a resource runs. */
function providedBy(primitive: Primitive): string[] {
  const { directory, vgname, volgrpname, drbd_resource, raiddev, md_dev, crypt_dev } =
    parametersOf(primitive);
  const group = vgname ?? volgrpname;
  switch (primitive.resource.type) {
    case "Filesystem":
      return directory ? [`${directory.replace(/\/+$/, "")}/`] : [];
    case "LVM":
    case "LVM-activate":
      return group ? [`/dev/${group}/`, `/dev/mapper/${group.replaceAll("-", "--")}-`] : [];
    case "drbd":
      // Only DRBD's own configuration tells which resource has a number.
      return [
        `/dev/drbd/by-res/${drbd_resource}/`,
        ...[..."0123456789"].map((n) => `/dev/drbd${n}`),
      ];
    case "Raid1":
    case "mdraid":
      return [`${raiddev ?? md_dev}/`];
    case "crypt":
      return [`/dev/mapper/${crypt_dev}/`];
    default:
      return [];
  }
}

/** A path in a service's parameters. */
export interface PathUse {
  user: Primitive;
  parameter: string;
  path: string;
  /** The resources that make it appear. Of several, any one may be meant. */
  providers: Primitive[];
}

export function pathUses(primitives: readonly Primitive[]): PathUse[] {
  const provided = primitives.flatMap((primitive) =>
    providedBy(primitive).map((prefix) => ({ primitive, prefix })),
  );
  return primitives.flatMap((user) =>
    Object.entries(parametersOf(user)).flatMap(([parameter, path]) => {
      if (!path?.startsWith("/")) return [];
      const own = providedBy(user);
      const matches = provided.filter(
        ({ prefix }) => `${path}/`.startsWith(prefix) && !own.includes(prefix),
      );
      const longest = Math.max(...matches.map(({ prefix }) => prefix.length));
      const providers = matches
        .filter(({ prefix }) => prefix.length === longest)
        .map(({ primitive }) => primitive);
      return { user, parameter, path, providers };
    }),
  );
}
