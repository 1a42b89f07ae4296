import { INFINITY_SCORE } from "../../../foundations/base/mod.ts";
import type { Action } from "../model/action.ts";
import { Discovery, O, Role, Variant } from "../model/constants.ts";
import type { Ordering } from "../model/constraint.ts";
import type { Node } from "../model/node.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";

/**
 * Keeps a service out of a guest whose machine cannot start before it: on its way there it would restart
 * that machine again and again. If it has to be on the machine's host, it is kept out of all guests. Nor is it
 * probed there: the stops after failed probes and those of the machines would wait for each other.
 * One that runs there already is left alone, and so are clones.
 */
export function keepPrerequisitesOutOfGuests(ws: WorkingSet): void {
  if (!ws.corrects.guestPrerequisites || !ws.haveGuests) return;
  const required = Map.groupBy(ws.orderings.filter(requiresStart), (each) => each.thenResource);
  const firsts = (then: Resource): Resource[] =>
    (required.get(then) ?? []).map(({ firstResource }) => firstResource!);
  const guests = ws.nodes.filter((node) => node.isGuest && !node.isBundle);
  for (const own of guests) {
    const machine = own.connection!.launcher!;
    const hosts = new Set(anchorsOf(machine));
    const reason = { kind: "own-guest", machine: machine.id } as const;
    for (const resource of reachedFrom(machine, "ordered", firsts).values().filter(isSingle))
      for (const guest of anchorsOf(resource).some((each) => hosts.has(each)) ? guests : [own]) {
        if (resource.top().activeOn.includes(guest)) continue;
        resource.allowed.insert(guest, -INFINITY_SCORE, Discovery.never);
        ws.recordScore(resource, guest, -INFINITY_SCORE, reason);
      }
  }
}

/** What a resource depends on, directly or not: by `primariesOf`, and in groups of that kind. */
function reachedFrom(
  start: Resource,
  kind: "ordered" | "colocated",
  primariesOf: (dependent: Resource) => Resource[],
): Set<Resource> {
  const reached = new Set([start]);
  // The set grows while it is walked.
  for (const resource of reached) {
    const { parent, children } = resource;
    const members = parent?.group?.[kind] ? parent.children : [];
    const next = [
      ...primariesOf(resource),
      ...(parent === null ? [] : primariesOf(parent)),
      ...(resource.variant === Variant.group ? children : []),
      ...members.slice(0, members.indexOf(resource)),
    ];
    for (const each of next) reached.add(each);
  }
  reached.delete(start);
  return reached;
}

/** Itself, and the single services that it has to run with. Two that share one of them share their node. */
function anchorsOf(resource: Resource): Resource[] {
  return [resource, ...reachedFrom(resource, "colocated", hostMates)].filter(isSingle);
}

/** A colocation of a role does not bind all instances. */
function hostMates({ thisWith }: Resource): Resource[] {
  return thisWith
    .filter(({ dependentRole }) => dependentRole === Role.unknown)
    .filter(({ score, nodeAttribute }) => score >= INFINITY_SCORE && nodeAttribute === "#uname")
    .map(({ primary }) => primary);
}

/** The nodes whose connection or machine is ordered after something, and the top-level resources that nodes need. */
export function needsOfNodes(
  ws: WorkingSet,
  nodes: readonly Node[] = ws.nodes,
): WorkingSet["nodeNeeds"] {
  const rising = ws.orderings.filter(
    ({ firstTask }) => !/_(stop|stopped|demote|demoted|monitor)_0$/.test(firstTask ?? ""),
  );
  // Some sets are ordered by way of an action that belongs to no resource.
  const before = Map.groupBy(rising, (each) => each.thenResource?.top(true) ?? each.then);
  const [needed, waiting] = [new Set<Resource | Action>(), new Set<Node>()];
  for (const node of nodes) {
    const { connection } = node;
    if (connection === null || node.isBundle) continue;
    const own = [connection.top(true), (connection.launcher ?? connection).top(true)];
    const reached = new Set<Resource | Action>(own);
    for (const then of reached)
      for (const each of before.get(then) ?? [])
        reached.add(each.firstResource?.top(true) ?? each.first!);
    if (reached.size > new Set(own).size) waiting.add(node);
    for (const each of reached) needed.add(each);
  }
  return { needed, waiting };
}

function requiresStart({
  firstResource,
  firstTask,
  thenResource,
  thenTask,
  flags,
}: Ordering): boolean {
  if (firstResource === null || thenResource === null || !(flags & O.firstImpliesThen))
    return false;
  return firstTask === firstResource.key("start") && thenTask === thenResource.key("start");
}

function isSingle(resource: Resource): boolean {
  return resource.variant === Variant.primitive && resource.top(true).variant < Variant.clone;
}
